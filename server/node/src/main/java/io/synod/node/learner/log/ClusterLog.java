package io.synod.node.learner.log;

import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.policy.retention.KeptBeginning;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamFilter;
import org.jspecify.annotations.Nullable;

/**
 * Keeps readers from taking this learner's part of the log for all that the cluster has. Every interface asks here, and
 * no answer waits for a peer. Thread-safe.
 */
public record ClusterLog(DeliveredLog log) {

    /** Returns the kept instances that no learner has, and whose loss an operator has accepted. */
    public InstanceRanges givenUp() {
        return log.sources().givenUp();
    }

    /** Returns whether no learner has a kept instance, or an operator has given it up. */
    public boolean isLost(long instance) {
        return givenUp().contains(instance) || log.sources().lost().contains(instance);
    }

    /** Returns the first instance that the cluster keeps, or {@link KeptBeginning#UNKNOWN}. */
    public long first() {
        return Math.min(log.sources().keptFrom(), log.first());
    }

    /** Returns whether the cluster may keep a value of some streams, or any value for null, before an instance. */
    public boolean mayKeepBefore(@Nullable StreamFilter streams, long instance) {
        return log.origins().mayBeginBefore(streams, instance) && first() < instance;
    }

    /**
     * Returns where a read continues after a page that was read backwards. A reader stops at the first instance that
     * a page names, so the page must not get there if the cluster keeps more.
     *
     * @param heldFrom the first instance that the page names
     * @param reached how far the log was searched
     * @param oldest the position of the page's oldest value; null if it has none
     * @throws ProblemException if the read can only go on at another learner
     */
    public LogPosition continueBackwards(@Nullable StreamFilter streams, long heldFrom, LogPosition reached,
            @Nullable LogPosition oldest) {
        LogPosition end = LogPosition.atStartOf(heldFrom);
        if (end.isBefore(reached) || !mayKeepBefore(streams, heldFrom)) {
            return reached;
        }
        if (oldest == null || !end.isBefore(oldest)) {
            throw refusal(heldFrom);
        }
        return oldest;
    }

    /**
     * Lets a read take an instance for the beginning of some streams, or of the whole log for null.
     *
     * @return false if retention may have dropped earlier values
     * @throws ProblemException if the cluster may keep earlier values
     */
    public boolean admitBeginning(@Nullable StreamFilter streams, long instance) {
        boolean isComplete = !log.origins().mayBeginBefore(streams, instance);
        if (!isComplete && first() < instance) {
            throw refusal(instance);
        }
        return isComplete;
    }

    /**
     * Returns where a reset puts a consumer, which may then read at another learner.
     *
     * @param wanted {@link LogPosition#NOWHERE} for the earliest position
     * @throws ProblemException if the cluster does not keep the position, or this learner cannot tell
     */
    public LogPosition keptPosition(LogPosition wanted) {
        if (wanted.instance() >= log.first()) {
            return wanted;
        }
        long first = first();
        if (first == KeptBeginning.UNKNOWN) {
            throw refusal(log.first());
        }
        if (wanted.isNowhere()) {
            return LogPosition.atStartOf(first);
        }
        if (wanted.instance() < first) {
            throw ProblemException.gone(wanted + " is no longer retained; the log begins at " + first + ":0")
                    .with("firstInstance", first);
        }
        return wanted;
    }

    private ProblemException refusal(long heldFrom) {
        long first = first();
        return ProblemException.unavailable("this learner holds the log only from instance " + heldFrom + ", and "
                + (first == KeptBeginning.UNKNOWN ? "a member that has not answered may keep more"
                        : "the cluster keeps it from " + first)
                + "; ask another learner")
                .with("firstInstance", heldFrom).elsewhere();
    }

    /** Returns the damage as a reader is to be told of it. */
    RecordDamagedException judged(RecordDamagedException damage) {
        InstanceRanges everywhere = log.sources().lost();
        return everywhere.contains(damage.instance()) ? damage.asLost(everywhere.around(damage.instance())) : damage;
    }
}
