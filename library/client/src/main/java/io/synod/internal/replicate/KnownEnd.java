package io.synod.internal.replicate;

import io.synod.learner.ReadPoint;
import io.synod.protocol.LogId;
import io.synod.role.Deterministic;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds what a copy knows of the log's end without its learner, which may be stale. */
@Deterministic
final class KnownEnd {

    private volatile long decided;

    /** The copy has gone on from these logs to another log. That log may never have their later instances. */
    private final Set<LogId> left = new LinkedHashSet<>();

    /** Says that an entry of this copy was decided at an instance. The client's loop calls it without a lock. */
    void onDecided(long instance) {
        if (instance > decided) {
            decided = instance;
        }
    }

    /** Says that the copy goes on from one log, which may be unknown, to another log. */
    void onOtherLog(LogId former, LogId next) {
        if (former.isKnown()) {
            left.add(former);
            decided = 0;
        }
        left.remove(next);
    }

    /** Returns whether the cluster has more than a copy has applied of a log; see {@link CopyMachine#isBehind}. */
    boolean isAfter(LogId log, long applied, LogId clientLog, @Nullable ReadPoint newest) {
        return decided > applied || newest != null && newest.instance() > applied && !left.contains(newest.logId())
                || log.isKnown() && clientLog.isKnown() && !clientLog.equals(log) && !left.contains(clientLog);
    }
}
