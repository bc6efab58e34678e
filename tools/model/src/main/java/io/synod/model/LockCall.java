package io.synod.model;

import java.util.function.BooleanSupplier;

/** One attempt to acquire a lock, and the time for which its caller then believes that it holds it. Thread-safe. */
public final class LockCall extends Attempt {

    long granted = Clock.NEVER;
    long fence;
    /** The caller believed that it held the lock at some moment after this tick. */
    long heldAfter;

    LockCall(Clock clock, String caller) {
        super(clock, caller);
    }

    /**
     * The caller was given the lock. Record this after the answer has arrived.
     *
     * @throws IllegalStateException if this attempt was granted before
     */
    public void granted(long fencingNumber) {
        synchronized (clock) {
            if (granted != Clock.NEVER) {
                throw new IllegalStateException(this + " was granted twice");
            }
            granted = clock.tick();
            fence = fencingNumber;
        }
    }

    /**
     * Asks the lease whether it still holds the lock, and records a yes. The more often a holder asks, the shorter is
     * the overlap with another holder that the model can see.
     *
     * @return the answer of {@code isHeld}, which runs on the calling thread
     */
    public boolean confirm(BooleanSupplier isHeld) {
        long before = clock.tick();
        boolean held = isHeld.getAsBoolean();
        if (held) {
            synchronized (clock) {
                heldAfter = Math.max(heldAfter, before);
            }
        }
        return held;
    }

    @Override
    public String toString() {
        return caller + " with the fencing number " + fence;
    }
}
