package io.synod.runtime;

import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Memberships;

/** The decisions that the safety of a node rests on, one method each, so that a test can break each on purpose. */
class NodeRules {

    /**
     * Returns whether a node acts on a sender's messages. It does not while the sender knows a newer membership, because the messages
     * may depend on that membership (rule M3).
     *
     * @param senders the number of the newest membership that the sender knows
     * @param own the number of the newest membership that this node knows
     */
    boolean actsOn(int senders, int own) {
        return senders <= own;
    }

    /**
     * Returns whether a node sends its memberships to the sender. It does when the two numbers differ, so that the node that has
     * missed a change learns of it (rule M3).
     */
    boolean tellsMemberships(int senders, int own) {
        return senders != own;
    }

    /**
     * Returns whether a node may take part in a log, given what the node is configured to take over from a former log. A learner that
     * takes over more instances than the log does would keep values that differ from the log's values in those instances (rule M16).
     */
    boolean fits(Memberships log, Continuation configured) {
        return log.continuesAs(configured);
    }
}
