package io.synod.learner;

import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.PrefixHash;
import io.synod.protocol.message.Report;
import io.synod.role.Effects;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reports to acceptors and other learners up to where the log is durable here, and compares rolling hashes with theirs (rule S13).
 * A learner that stops because its log may be wrong takes back for a while what it reported.
 */
final class Reports {

    private static final long NOTHING_YET = -1;
    /** For how many leases a learner takes back what it reported: some of these reports may be lost. */
    private static final int TAKING_BACK_LEASES = 3;

    /** What is reported. */
    private enum Mode {
        /** Up to where the log is durable. */
        DURABLE,
        /** That nothing is durable any more. */
        TAKING_BACK,
        /** Nothing at all. */
        ENDED
    }

    private LearnerSettings settings;
    private final RandomGenerator random;
    private StorageId storageId;
    private HashComparison comparison;

    private boolean compareDue;
    private boolean atOnce;
    private long reported = NOTHING_YET;
    private long reportedNanos;
    private long dueNanos = Long.MIN_VALUE;
    private Mode mode = Mode.DURABLE;
    private boolean withHashes;
    private long endNanos = Long.MAX_VALUE;

    /** @param random draws for the storage id under which a learner takes back what it reported */
    Reports(LearnerSettings settings, StorageId storageId, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
        this.storageId = storageId;
        this.comparison = new HashComparison(settings.id(), settings.layout().learnerIds(), settings.leaseNanos());
    }

    /** Reports to other members from now on, and compares with other learners. */
    void use(LearnerSettings members) {
        settings = members;
        comparison = new HashComparison(members.id(), members.layout().learnerIds(), members.leaseNanos());
        atOnce = true;
    }

    void delivered(long instance) {
        compareDue |= instance % ProtocolLimits.HASH_INTERVAL_INSTANCES == 0;
    }

    void onReport(int learner, Report report) {
        comparison.onReport(learner, report);
        compareDue = true;
    }

    /** Another log was joined: what others reported of the former does not count any more. */
    void forgetOthers() {
        comparison.forget();
    }

    /** Returns why this learner must stop, or null. */
    @Nullable
    String compare(LogState state, long nowNanos) {
        if (!compareDue && nowNanos < comparison.nextDeadlineNanos()) {
            return null;
        }
        compareDue = false;
        return comparison.compare(state.hashes(), nowNanos);
    }

    /**
     * What was reported is not durable any more: a report under a storage id of a higher generation voids those under the former, also
     * those that it overtakes.
     *
     * @param drawn drawn at random, for that storage id
     */
    void renew(long drawn) {
        storageId = new StorageId(storageId.generation() + 1, drawn);
        atOnce = true;
    }

    /** The storage id that reports name. */
    StorageId storageId() {
        return storageId;
    }

    /** The next report is sent in the next round, changed or not. */
    void reportAtOnce() {
        atOnce = true;
    }

    /** Tells a leader what is durable here, so that it lets no learner go that has the only copy (rule M22). */
    void answerProbe(NodeId leader, LogId logId, long durable, Effects effects) {
        effects.send(leader, new Report(storageId, logId, durable, List.of()));
    }

    /** The learner stopped, and reports nothing more. */
    void end() {
        mode = Mode.ENDED;
    }

    /**
     * The learner stopped because its log may be wrong. For a while it reports that it holds nothing, so that nobody trims by what it
     * reported before. It reports its hashes too: others may not have had them before it stopped, and could not find out otherwise that
     * they differ.
     *
     * @param hashes whether to report them; not if an earlier run did, since the others may have been repaired since
     */
    void takeBack(boolean hashes) {
        mode = Mode.TAKING_BACK;
        withHashes = hashes;
    }

    /**
     * Reports when it is time.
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
            case DURABLE -> Math.min(dueNanos, comparison.nextDeadlineNanos());
            case TAKING_BACK -> dueNanos;
            case ENDED -> Long.MAX_VALUE;
        };
    }
}
