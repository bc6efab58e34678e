package io.synod.retention;

/**
 * Holds the decisions that keep replicated objects whole. Each decision is a method of its own, so that a test can
 * override the method and break the rule on purpose.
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
}
