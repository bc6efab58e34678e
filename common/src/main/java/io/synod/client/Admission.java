package io.synod.client;

import org.jspecify.annotations.Nullable;

/**
 * Says whether the client took the values of a submit call. It takes all of them or none.
 *
 * @param refusal why the values were not taken, {@link RefusalReason#QUEUE_FULL} or {@link RefusalReason#TOO_LARGE}; null if they were taken
 * @param firstSerial the serial of the first value, which the others follow; 0 if the values were not taken
 */
public record Admission(@Nullable RefusalReason refusal, long firstSerial) {

    public boolean isTaken() {
        return refusal == null;
    }
}
