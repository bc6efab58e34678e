package io.synod.acceptor;

import io.synod.protocol.Ballot;

/**
 * Remembers which leader an acceptor heard from last, and when. This is a hint for proposers, and safety does not
 * depend on it.
 */
final class LeaderContact {

    /** The stages through which the newest promise passes until it is durable. */
    private enum Promise {
        NONE, WRITTEN, IN_COMMIT, DURABLE
    }

    private Promise promise = Promise.NONE;
    private Ballot ballot = Ballot.NONE;
    private long heardNanos;

    /** Records that a leader was heard. */
    void heardFrom(Ballot leader, long nowNanos) {
        ballot = leader.equals(ballot) ? ballot : leader;
        heardNanos = nowNanos;
    }

    /**
     * Records a promise to a candidate. The acceptor starts measuring the candidate's silence only once the promise is
     * durable, because the candidate cannot lead any earlier. Otherwise, if a sync took longer than the leader timeout,
     * rivals would preempt every candidate.
     */
    void promised(Ballot candidate, long nowNanos) {
        heardFrom(candidate, nowNanos);
        promise = Promise.WRITTEN;
    }

    void onCommitBegun() {
        promise = promise == Promise.WRITTEN ? Promise.IN_COMMIT : promise;
    }

    void onCommitted() {
        promise = promise == Promise.IN_COMMIT ? Promise.DURABLE : promise;
    }

    void onRound(long nowNanos) {
        if (promise == Promise.DURABLE) {
            promise = Promise.NONE;
            heardNanos = nowNanos;
        }
    }

    /** The leader's ballot, or {@link Ballot#NONE}. */
    Ballot ballot() {
        return ballot;
    }

    /** For how long the leader has been silent, in microseconds; {@link Long#MAX_VALUE} if no leader was ever heard. */
    long silentMicros(long nowNanos) {
        if (promise != Promise.NONE) {
            return 0;
        }
        return ballot.equals(Ballot.NONE) ? Long.MAX_VALUE : (nowNanos - heardNanos) / 1_000;
    }
}
