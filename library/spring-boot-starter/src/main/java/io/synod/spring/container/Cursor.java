package io.synod.spring.container;

import io.synod.Position;
import io.synod.SynodException;
import io.synod.consumer.ConsumerCursor;
import org.jspecify.annotations.Nullable;

/** An endpoint's position during one claim. After any exception, {@link #load} comes next. For one thread. */
public interface Cursor extends ConsumerCursor<Position> {

    /** Says that a claim is of no use, and that only another claim can help. */
    final class UselessClaimException extends SynodException {

        public UselessClaimException(String message) {
            super(message);
        }
    }

    /** Ends a claim without a failure. The message continues the sentence "The listener ...". */
    final class HandoverException extends SynodException {

        public HandoverException(String message) {
            super(message);
        }
    }

    /** Carries out a pending reset, and returns where to read on; null for the earliest value. */
    @Nullable
    Position load() throws InterruptedException;

    /** Runs the handler of a parked value. The caller unparks the value afterwards. */
    void retry(Position parked, Runnable handler);

    /** Returns whether a value is in a stream that another release of the endpoint has read. */
    default boolean isOfOtherRelease(Position value) throws InterruptedException {
        return false;
    }

    /** Returns the position from whose instance on erasures have yet to be handled; null for all erasures. */
    @Nullable
    Position erasuresFrom();

    /**
     * Runs the handler of erasures.
     *
     * @param next where the cursor moves to, unless it is further already
     * @param erasuresFrom the new value of {@link #erasuresFrom}
     */
    void erase(Position next, Position erasuresFrom, Runnable handler);
}
