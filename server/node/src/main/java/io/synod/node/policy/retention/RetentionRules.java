package io.synod.node.policy.retention;

import io.synod.learner.state.LogRetention;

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

    /** Returns whether the default limits apply to a log (rule K2). */
    boolean defaultsApply(LogRetention.Streams streams) {
        return streams != LogRetention.Streams.SPARED;
    }

    /** Returns whether a limit of the configuration replaces the one that a learner has kept so far (rule K3). */
    boolean takesConfigured(long configured, long kept) {
        return configured >= kept;
    }
}
