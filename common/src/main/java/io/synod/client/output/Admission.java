package io.synod.client.output;

import org.jspecify.annotations.Nullable;

/**
 * Says whether the client took the values of a submit call. The client takes either all values or none.
 *
 * @param refusal why the values were not taken, {@link RefusalReason#QUEUE_FULL} or {@link RefusalReason#TOO_LARGE};
 *     null if they were taken
 * @param firstSerial the serial number of the call's first value; 0 if the values were not taken. The call's other
 *     values are numbered consecutively after it. In each producer of a {@link io.synod.client.Client}, serial numbers
 *     start at 1
 */
public record Admission(@Nullable RefusalReason refusal, long firstSerial) {

    public boolean isTaken() {
        return refusal == null;
    }
}
