package io.synod.runtime;

import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Memberships;

/**
 * The decisions that the safety of a node depends on. Each decision is a method, so that a test can override it to
 * break the rule on purpose.
 */
class NodeRules {

    /**
     * Returns whether a node acts on a sender's messages. The node ignores them while the sender knows a newer
     * membership, because the messages may depend on that membership (rule M3).
     *
     * @param senders the number of the newest membership that the sender knows
     * @param own the number of the newest membership that this node knows
     */
    boolean actsOn(int senders, int own) {
        return senders <= own;
    }

    /**
     * Returns whether a node sends its own memberships in reply to a datagram. It does so whenever its membership
     * number differs from the sender's, so that whichever node has missed a change learns of it (rule M3).
     */
    boolean tellsMemberships(int senders, int own) {
        return senders != own;
    }

    /**
     * Returns whether a node may take part in a log. The node's configuration and the log must agree on how many
     * instances the log inherited from its predecessor. Otherwise a learner could keep too many of the predecessor's
     * instances, whose values would be wrong in the new log (rule M16).
     */
    boolean fits(Memberships log, Continuation configured) {
        return log.continuesAs(configured);
    }
}
