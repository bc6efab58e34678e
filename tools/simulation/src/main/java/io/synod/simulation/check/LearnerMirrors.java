package io.synod.simulation.check;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerRestored;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.LearnerStopped;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.message.PrefixHash;
import io.synod.protocol.message.Report;
import io.synod.role.Output;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.reference.LogMirror;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Checks the reports and outputs of all configured learners, against the decided log and against each other. */
final class LearnerMirrors {

    private final List<LearnerMirror> mirrors;
    private final LogMirror log;
    private final Checks checks;
    private final Map<Integer, LeftBehindLearner> leftBehind = new HashMap<>();
    private final Map<Long, Long> hashes = new TreeMap<>();

    /** @param count how many learners there are, members or not */
    LearnerMirrors(int count, LogMirror log, Checks checks) {
        this.mirrors = IntStream.range(0, count).mapToObj(id -> new LearnerMirror(id, checks)).toList();
        this.log = log;
        this.checks = checks;
    }

    LearnerMirror get(int learner) {
        return mirrors.get(learner);
    }

    /** Returns the mirror of a learner that starts again, and so runs in no former log any more. */
    LearnerMirror restarting(int learner) {
        leftBehind.remove(learner);
        return get(learner);
    }

    boolean isLeftBehind(int learner) {
        return leftBehind.containsKey(learner);
    }

    /** At how many learners an instance has ever been durable. */
    long everHolding(long instance) {
        return mirrors.stream().filter(mirror -> mirror.durableEver() >= instance).count();
    }

    boolean wasEverOnADisk(long instance) {
        return mirrors.stream().anyMatch(mirror -> mirror.hasStore() && mirror.durableEver() >= instance);
    }

    /** A beacon says that an acceptor has trimmed up to an instance. */
    void trimmed(long through) {
        mirrors.forEach(mirror -> mirror.passHoles(through));
    }

    /** All acceptors have lost the log. */
    void loseLog() {
        hashes.clear();
        mirrors.forEach(LearnerMirror::loseLog);
    }

    /** Another log continues after an instance. Call this while the decided log is still the former one. */
    void continueAfter(long last, IntPredicate runsOn) {
        IntStream.range(0, mirrors.size()).filter(runsOn).forEach(learner -> leftBehind.computeIfAbsent(learner,
                _ -> new LeftBehindLearner(learner, get(learner).delivered(), log.decided(), log.erasures(), checks)));
        hashes.keySet().removeIf(instance -> instance > last);
        mirrors.forEach(mirror -> mirror.continueAfter(last));
    }

    /** A report leaves a learner while the cluster has the given log. */
    void sent(NodeId from, Report report, LogId present) {
        if (!report.logId().isKnown()) {
            // It answers a probe before it knows the log, so it claims nothing of it.
            return;
        }
        if (!report.logId().equals(present)) {
            checks.that(get(from.id()).isElsewhere() || isLeftBehind(from.id()), "S9", "%s reports on log %s", from,
                    report.logId());
            return;
        }
        checks.that(
                report.held() <= get(from.id()).highestDurable(),
                "S9",
                "%s reports %d as durable, but it never was beyond %d",
                from,
                report.held(),
                get(from.id()).highestDurable());
        for (PrefixHash hash : report.hashes()) {
            Long known = hashes.putIfAbsent(hash.instance(), hash.hash());
            checks.that(
                    known == null || known == hash.hash(),
                    "S13",
                    "%s has the hash %x at instance %d, another learner %x",
                    from,
                    hash.hash(),
                    hash.instance(),
                    known);
        }
    }

    /** A learner has recorded a report, which leaves later. */
    void recorded(int learner, Report report) {
        checks.that(report.held() <= get(learner).durable() || isLeftBehind(learner), "S9",
                "learner %d reports %d as durable, but it is only up to %d", learner, report.held(),
                get(learner).durable());
    }

    /** @param trimmed the highest instance that an acceptor has dropped */
    void output(int learner, Output output, LongSupplier trimmed) {
        LearnerMirror mirror = get(learner);
        if (output instanceof LearnerStopped) {
            mirror.stop();
        }
        LeftBehindLearner former = leftBehind.get(learner);
        if (former != null) {
            former.output(output);
            return;
        }
        switch (output) {
            case Delivered delivered -> mirror.deliver(delivered, log);
            case LearnerRestored restored -> mirror.restore(restored.snapshot().instance(), log.decided().watermark());
            case LearnerSnapshot snapshot -> mirror.snapshot(snapshot, log);
            case LearnerStopped stopped -> checks.that(mustStop(mirror, stopped.reason(), trimmed.getAsLong()), "S12",
                    "learner %d stops at instance %d without need: %s", learner, mirror.delivered(), stopped.detail());
            default -> checks.passed();
        }
    }

    /**
     * A learner may stop only where an instance that it lacks is trimmed, its store has failed or is of another log.
     */
    private static boolean mustStop(LearnerMirror mirror, LearnerStopped.Reason reason, long trimmed) {
        return switch (reason) {
            case BELOW_TRIM -> trimmed > mirror.delivered();
            case STORE_FAILED -> mirror.hasFailed();
            case OTHER_LOG -> mirror.isElsewhere();
            case HASH_DIFFERS, TWO_VALUES -> false;
        };
    }
}
