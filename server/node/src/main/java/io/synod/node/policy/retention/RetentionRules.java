package io.synod.node.policy.retention;

import io.synod.protocol.ChosenLimits.Kind;

/**
 * Holds the decisions that keep retention from dropping too much. Each decision is a method of its own, so that a test
 * can override the method and break the rule on purpose.
 */
class RetentionRules {

    /**
     * Returns the instance up to which the log may be dropped (rule O1).
     *
     * @param checkpoint the instance of a checkpoint whose object still needs the log after it
     */
    long allowedCut(long wanted, long checkpoint) {
        return Math.min(wanted, checkpoint);
    }

    /** Returns the value of a limit that nobody has chosen (rule K2). */
    long unchosen(Kind kind) {
        return Long.MAX_VALUE;
    }

    /** Returns whether a limit of the configuration replaces the one that a learner has kept so far (rule K3). */
    boolean takesConfigured(long configured, long kept) {
        return configured >= kept;
    }
}
