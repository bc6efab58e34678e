package io.synod.node.learner;

import io.synod.logging.Logger;
import io.synod.node.learner.call.ErasureCalls;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.storage.KeptErasures;
import io.synod.protocol.entry.LogEntry;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repeats in a new log the erasures that a former log made after the part that was taken over (rule E11). Readers get
 * none of their values meanwhile. The thread ends when the log has them all.
 */
final class InheritedErasures {

    private static final Logger logger = Logger.of(InheritedErasures.class);

    /** This leaves most of a learner's places for waiting erasures to its callers. */
    private static final int REQUESTS_MAX = 64;

    private static final Duration ROUND = Duration.ofSeconds(1);

    private final KeptErasures record;
    private final DeliveredLog log;
    private final ErasureCalls calls;
    private final Scheduler scheduler;
    private final int count;
    private volatile @Nullable ScheduledThread thread;

    /** Hides the values. The loop must not run yet, and the log must have no reader yet. */
    InheritedErasures(KeptErasures record, DeliveredLog log, ErasureCalls calls, Scheduler scheduler) {
        this.record = record;
        this.log = log;
        this.calls = calls;
        this.scheduler = scheduler;
        List<LogEntry.Erasure> all = record.inherited(Integer.MAX_VALUE);
        this.count = all.size();
        log.erasures().hide(all);
    }

    void start() {
        if (count > 0) {
            logger.info("A former log has erased {} streams after the part that this log took over. Their values are"
                    + " hidden here, and are erased again as soon as this log runs at protocol level 4", count);
            thread = scheduler.start("paxos-inherited-erasures", this::run);
        }
    }

    private void run() {
        try {
            for (List<LogEntry.Erasure> next = next(); !next.isEmpty(); next = next()) {
                calls.request(next, ROUND);
                List<LogEntry.Erasure> asked = next;
                var unused = log.await(() -> Collections.disjoint(next(), asked), ROUND.toNanos(), scheduler);
            }
            logger.info("This log has repeated the erasures of the former log");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<LogEntry.Erasure> next() {
        return record.inherited(REQUESTS_MAX);
    }

    void stop() {
        ScheduledThread running = thread;
        if (running != null) {
            running.interrupt();
            running.awaitEnd();
        }
    }
}
