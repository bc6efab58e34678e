package io.synod.client;

import org.jspecify.annotations.Nullable;

/** The decisions that the outcomes of a client rest on, one method each, so that a test can break each on purpose. */
class ClientRules {

    /**
     * Returns why undelivered values are refused; null if their outcome is unknown. Values are refused only if it is
     * certain that they are never delivered, because any other value may still be decided (rule S8).
     *
     * @param certain why they are certainly never delivered; null if they may be
     */
    @Nullable
    RefusalReason refusal(@Nullable RefusalReason certain) {
        return certain;
    }

    /**
     * Returns the instance to report for a value with an idempotency key. It is the instance in which the key's value
     * was first delivered, which may be much earlier (rule S9).
     *
     * @param turn the instance in which the newly submitted value had its turn in its session
     */
    long instanceOfKey(long deliveredAt, long turn) {
        return deliveredAt;
    }
}
