package io.synod.internal.replicate.snapshot;

import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Decides whether this copy is the one to take a snapshot of a large state. Calls wait while their copy walks through
 * its state. So a copy that is being called offers the snapshot to the other copies, and takes it only if none does.
 * The more a copy is called, the longer it holds back.
 */
@Deterministic
public final class SnapshotElection {

    /** Calls are remembered for 64 slots of this length. */
    private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long WAIT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long WAIT_NANOS_A_SLOT = TimeUnit.MILLISECONDS.toNanos(30);

    /** What the copy is to do about a snapshot that is due. */
    public enum Step {
        TAKE, OFFER, WAIT
    }

    private final RandomGenerator random;
    private volatile boolean wasCalled;

    /** Has a bit for each recent slot in which this copy was called. The lowest bit is that of the present slot. */
    private long calledSlots;

    private long slotNanos;
    private boolean isOffered;
    private boolean isWaiting;
    private long untilNanos;

    public SnapshotElection(RandomGenerator random, long nowNanos) {
        this.random = random;
        this.slotNanos = nowNanos;
    }

    /** Says that the application has called this copy. Any thread may call it. */
    public void onCall() {
        if (!wasCalled) {
            wasCalled = true;
        }
    }

    public void tick(long nowNanos) {
        long passed = (nowNanos - slotNanos) / SLOT_NANOS;
        slotNanos += passed * SLOT_NANOS;
        calledSlots = passed < Long.SIZE ? calledSlots << passed : 0;
        if (wasCalled) {
            wasCalled = false;
            calledSlots |= 1;
        }
    }

    /** Returns whether the application has called this copy within the last seconds. */
    public boolean isCalled() {
        return calledSlots != 0 || wasCalled;
    }

    /** Says that all copies know of the snapshot that is due, so that it need not be offered to them. */
    public void onKnownToAll() {
        isOffered = true;
    }

    /** @param mayOtherBeBusy whether a copy may be slow to take the offer, because it has just taken a snapshot */
    public Step next(boolean mayOtherBeBusy, long nowNanos) {
        if (!isCalled()) {
            return Step.TAKE;
        }
        if (!isWaiting) {
            isWaiting = true;
            untilNanos = nowNanos + WAIT_NANOS_MIN + Long.bitCount(calledSlots) * WAIT_NANOS_A_SLOT
                    + random.nextLong(SLOT_NANOS);
        }
        if (!isOffered) {
            isOffered = true;
            return Step.OFFER;
        }
        return nowNanos - untilNanos >= 0 && !mayOtherBeBusy ? Step.TAKE : Step.WAIT;
    }

    /** Says that some copy takes a snapshot now. */
    public void onTaken() {
        isWaiting = false;
        isOffered = false;
    }
}
