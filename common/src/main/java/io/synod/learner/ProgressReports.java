package io.synod.learner;

import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.LogState;
import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.PrefixHash;
import io.synod.protocol.message.Report;
import io.synod.role.Effects;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tells acceptors and other learners how far this learner's log is durable, and compares rolling hashes with the other
 * learners (rule S13). If a learner stops because its log may be wrong, it retracts its earlier reports. It does so by
 * reporting for a while that it holds nothing.
 */
final class ProgressReports {

    private static final long NOTHING_YET = -1;
    /** Within this time, each service asks each peer for its recent hashes several times. */
    private static final long RECENT_SETTLE_NANOS = TimeUnit.SECONDS.toNanos(15);
    /**
     * How long a learner keeps reporting that it holds nothing, as a multiple of a registration's lease. It repeats
     * this report because some copies may be lost.
     */
    private static final int TAKING_BACK_LEASES = 3;

    /** What the learner's reports say. */
    private enum Mode {
        /** The reports say how far the log is durable. */
        DURABLE,
        /** The reports say that the learner holds nothing, which retracts its earlier reports. */
        TAKING_BACK,
        /** No reports are sent. */
        ENDED
    }

    private LearnerSettings settings;
    private final RandomGenerator random;
    private StorageId storageId;
    private HashComparison comparison;

    /** Compares the hashes that the service fetches from peers. Reports cover only every 1,024th instance. */
    private HashComparison recent;
    private boolean compareDue;
    private boolean atOnce;
    private long reported = NOTHING_YET;
    private long reportedNanos;
    private long dueNanos = Long.MIN_VALUE;
    private Mode mode = Mode.DURABLE;
    private boolean withHashes;
    private long endNanos = Long.MAX_VALUE;

    /**
     * @param random supplies a new storage id when the learner retracts its reports. A report with the new id cancels
     *     all reports with the former id
     */
    ProgressReports(LearnerSettings settings, StorageId storageId, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
        this.storageId = storageId;
        beginComparisons();
    }

    /**
     * Switches to a new membership. From now on, reports go to its nodes, and hashes are compared with its learners.
     */
    void use(LearnerSettings members) {
        settings = members;
        beginComparisons();
        atOnce = true;
    }

    private void beginComparisons() {
        Ids learners = settings.layout().learnerIds();
        comparison = new HashComparison(settings.id(), learners, settings.leaseNanos(), true);
        recent = new HashComparison(settings.id(), learners, RECENT_SETTLE_NANOS + settings.leaseNanos(), false);
    }

    void delivered(long instance) {
        compareDue |= instance % ProtocolLimits.HASH_INTERVAL_INSTANCES == 0;
    }

    void onReport(int learner, Report report) {
        comparison.onReport(learner, report.hashes());
        compareDue = true;
    }

    void onRecentHashes(int learner, List<PrefixHash> hashes) {
        if (settings.layout().learnerIds().contains(learner)) {
            recent.onReport(learner, hashes);
            compareDue = true;
        }
    }

    /** Forgets what other learners reported, because this learner has joined another log. */
    void forgetOthers() {
        beginComparisons();
    }

    /** Compares the hashes if a comparison is due. Returns why this learner must stop; null if it may continue. */
    @Nullable
    String compare(LogState state, long nowNanos) {
        if (!compareDue && nowNanos < settledNanos()) {
            return null;
        }
        compareDue = false;
        String differs = comparison.compare(state.hashes(), nowNanos);
        return differs != null ? differs : recent.compare(state.recentHashes(), nowNanos);
    }

    private long settledNanos() {
        return Math.min(comparison.nextDeadlineNanos(), recent.nextDeadlineNanos());
    }

    /**
     * Retracts the earlier reports, because some of the reported instances are no longer durable. A report under a
     * storage id of a higher generation cancels all reports under the former id, even reports that arrive later.
     *
     * @param drawn a random number for the new storage id
     */
    void renew(long drawn) {
        storageId = new StorageId(storageId.generation() + 1, drawn);
        atOnce = true;
    }

    /** The storage id under which this learner reports. */
    StorageId storageId() {
        return storageId;
    }

    /** Sends a report in the next round, even if nothing has changed. */
    void reportAtOnce() {
        atOnce = true;
    }

    /**
     * Tells a leader how far this learner's log is durable. The leader needs this to avoid removing a learner that has
     * the only copy of trimmed instances (rule M22).
     */
    void answerProbe(NodeId leader, LogId logId, long durable, Effects effects) {
        effects.send(leader, new Report(storageId, logId, durable, List.of()));
    }

    /** Ends all reporting, because the learner has stopped. */
    void end() {
        mode = Mode.ENDED;
    }

    /**
     * Starts retracting the reports, because the learner has stopped and its log may be wrong. For a while the learner
     * reports that it holds nothing, so that no acceptor relies on an earlier report when it trims. It also keeps
     * reporting its hashes. The other learners need them to detect that the logs differ, and may not have received them
     * yet.
     *
     * @param hashes whether to report the hashes. Pass false if the learner already stopped in an earlier run. That run
     *     reported the hashes, and the other learners may have been repaired since then
     */
    void takeBack(boolean hashes) {
        mode = Mode.TAKING_BACK;
        withHashes = hashes;
    }

    /**
     * Sends a report if one is due.
     *
     * @param durable the instance up to which the log is durable
     */
    void onRound(LogId logId, long durable, LogState state, long nowNanos, Effects effects) {
        switch (mode) {
            case DURABLE -> report(logId, durable, state, nowNanos, effects);
            case TAKING_BACK -> reportNothing(logId, state, nowNanos, effects);
            case ENDED -> {}
        }
    }

    private void report(LogId logId, long durable, LogState state, long nowNanos, Effects effects) {
        if (!atOnce && nowNanos < dueNanos) {
            return;
        }
        dueNanos = nowNanos + settings.reportNanos();
        boolean repeat = nowNanos - reportedNanos >= settings.leaseNanos() / 3;
        if (logId.isKnown() && (atOnce || repeat || durable != reported)) {
            atOnce = false;
            reported = durable;
            reportedNanos = nowNanos;
            effects.send(settings.reportTargets(), new Report(storageId, logId, durable, state.hashes()));
        }
    }

    private void reportNothing(LogId logId, LogState state, long nowNanos, Effects effects) {
        if (endNanos == Long.MAX_VALUE) {
            endNanos = nowNanos + TAKING_BACK_LEASES * settings.leaseNanos();
            dueNanos = nowNanos;
            renew(random.nextLong());
        }
        if (nowNanos >= endNanos) {
            end();
        } else if (nowNanos >= dueNanos) {
            dueNanos = nowNanos + settings.leaseNanos() / 3;
            if (logId.isKnown()) {
                List<PrefixHash> hashes = withHashes ? state.hashes() : List.of();
                effects.send(settings.reportTargets(), new Report(storageId, logId, 0, hashes));
            }
        }
    }

    long nextDeadlineNanos() {
        return switch (mode) {
            case DURABLE -> Math.min(dueNanos, settledNanos());
            case TAKING_BACK -> dueNanos;
            case ENDED -> Long.MAX_VALUE;
        };
    }
}
