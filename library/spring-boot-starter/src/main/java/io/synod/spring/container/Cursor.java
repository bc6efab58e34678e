package io.synod.spring.container;

import io.synod.Position;
import io.synod.SynodException;
import org.jspecify.annotations.Nullable;

/** An endpoint's position during one claim. After any exception, {@link #load} comes next. For one thread. */
public interface Cursor {

    /** Says that a claim is of no use, and that only another claim can help. */
    final class UselessClaimException extends SynodException {

        private static final long serialVersionUID = 1;

        public UselessClaimException(String message) {
            super(message);
        }
    }

    /** Carries out a pending reset, and returns where to read on; null for the earliest value. */
    @Nullable
    Position load() throws InterruptedException;

    /** Runs a handler and moves to a position, atomically if this cursor can. */
    void advance(Position next, Runnable handler);

    /** Runs the handler of a parked value. The caller unparks the value afterwards. */
    void retry(Position parked, Runnable handler);

    /**
     * Stores what is due, between two calls of the handler.
     *
     * @param searched how far the log has no further value; null if more values may be waiting
     */
    void keepUp(@Nullable Position searched) throws InterruptedException;

    /** Stores all that is not stored yet. */
    void flush() throws InterruptedException;
}
