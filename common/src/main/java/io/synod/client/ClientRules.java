package io.synod.client;

import org.jspecify.annotations.Nullable;

/**
 * Holds the decisions that a client's outcomes depend on. Each decision is a method of its own, so that a test can
 * override the method and break the rule on purpose.
 */
class ClientRules {

    /**
     * Returns why undelivered values are refused; null if their outcome is unknown. Values are refused only if it is
     * certain that they are never delivered, because any other value may still be decided (rule S8).
     *
     * @param certain why the values will certainly never be delivered; null if they may still be delivered
     */
    @Nullable
    RefusalReason refusal(@Nullable RefusalReason certain) {
        return certain;
    }

    /**
     * Returns the instance to report for a value with an idempotency key. It is the instance in which the key's value
     * was first delivered, which may be much earlier (rule S9).
     *
     * @param turn the instance in which the session reached the number of the newly submitted value
     */
    long instanceOfKey(long deliveredAt, long turn) {
        return deliveredAt;
    }
}
