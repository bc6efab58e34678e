package io.synod.simulation.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.retention.Retention;
import io.synod.simulation.option.Options;
import io.synod.simulation.reference.DecidedLog;
import io.synod.simulation.world.Host;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Gives learners wrong wall clocks while a limit of age applies, and checks that none drops what is young (C3). */
final class AgeCheck {

    private AgeCheck() {}

    /** Returns how far a learner's wall clock jumps: a minute ahead at learner 0, and a minute back at learner 1. */
    static long clockJumpMillis(Options options, Host host) {
        return options.cluster().keeping().retention().ageMillisMax() == Long.MAX_VALUE || host.id() > 1 ? 0
                : TimeUnit.MINUTES.toMillis(host.id() == 0 ? 1 : -1);
    }

    /**
     * Retention has moved a learner's first instance. The log's time may have been set back, so the check only demands
     * that more than the limit lies between two timestamps from the last dropped instance on.
     *
     * @param last the last instance that the learner has delivered
     */
    static void cut(Surroundings around, Host host, LogId log, long before, long first, long last) {
        Retention limits = around.options().cluster().keeping().retention();
        boolean isByAge = limits.ageMillisMax() != Long.MAX_VALUE && limits.bytesMax() == Long.MAX_VALUE
                && last + 1 - before <= limits.instancesMax() && !around.copiesCheck().isSmall(host.id());
        if (!isByAge || !log.equals(around.checker().logId())) {
            return;
        }
        DecidedLog decided = around.checker().log().decided();
        LongSummaryStatistics times = LongStream.rangeClosed(first - 1, last).filter(decided::isDecided)
                .map(instance -> LogEntry.Timestamp.of(decided.decided(instance)))
                .filter(millis -> millis != LogEntry.Timestamp.NONE).summaryStatistics();
        long ageMillis = times.getCount() == 0 ? 0 : times.getMax() - times.getMin();
        around.checks().that(ageMillis > limits.ageMillisMax(), "C3",
                "%s drops instance %d at an age of at most %d ms, and the limit is %d ms", host, first - 1, ageMillis,
                limits.ageMillisMax());
    }
}
