package io.synod.runtime;

import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Memberships;

/** The decisions that the safety of a node rests on, one method each, so that a test can break each on purpose. */
class NodeRules {

    /**
     * Returns whether a node acts on what another one says: not while that knows a newer membership, on which it may rest (rule M3).
     *
     * @param senders the number of the newest membership that the sender knows
     * @param own the number of the newest one known here
     */
    boolean actsOn(int senders, int own) {
        return senders <= own;
    }

    /** Returns whether a node says which memberships it knows, so that whoever missed some is told: where the two differ (rule M3). */
    boolean tellsMemberships(int senders, int own) {
        return senders != own;
    }

    /**
     * Returns whether a node may take part in a log, given what it is configured to take over from a former one. A learner
     * that takes over more than the log does would keep other values than the log has there (rule M16).
     */
    boolean fits(Memberships log, Continuation configured) {
        return log.continuesAs(configured);
    }
}
