package io.synod.lock.internal;

import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a process certainly holds a lock, and when it renews the lease. Renewals must reach the log in the
 * order in which this class has returned them. All times are of one monotonic clock.
 */
@Deterministic
public final class LeaseTerm {

    /**
     * The holder treats a lease as shorter by this fraction of its length. The margin allows for clocks that run at
     * different speeds in different processes.
     */
    private static final double MARGIN = 0.1;

    /**
     * A renewal to send. {@link #onRenewed} takes its answer.
     *
     * @param term how often the lease's length had changed. A renewal extends the lease only if the length has not
     *     changed again before the answer
     */
    public record Renewal(long leaseMillis, long sentNanos, long term) {}

    private long term;
    private long leaseMillis;
    private long endNanos;
    private long renewalNanos;
    private boolean isOver;

    /** @param sentNanos when the request for the lock was sent */
    public LeaseTerm(long sentNanos, long leaseMillis) {
        extend(sentNanos, leaseMillis);
    }

    /**
     * Makes the lease last for {@code millis} minus the margin, counted from when the request or renewal was sent. That
     * is safe because other processes start counting later, when they see it in the log.
     */
    private void extend(long sentNanos, long millis) {
        leaseMillis = millis;
        renewalNanos = sentNanos + TimeUnit.MILLISECONDS.toNanos(millis) / 3;
        endNanos = endOf(sentNanos, millis);
    }

    private static long endOf(long sentNanos, long millis) {
        return sentNanos + (long) (TimeUnit.MILLISECONDS.toNanos(millis) * (1 - MARGIN));
    }

    /** Returns whether the lease was ended, or the lock is known to be lost. */
    public boolean isOver() {
        return isOver;
    }

    /** Returns how much longer the lock is certainly held without another renewal; 0 if it may be lost. */
    public long remainingNanos(long nowNanos) {
        return isOver ? 0 : Math.max(0, endNanos - nowNanos);
    }

    /** Returns whether a renewal is due, which it is after a third of the lease. */
    boolean isRenewalDue(long nowNanos) {
        return !isOver && nowNanos - renewalNanos >= 0;
    }

    /** Returns the automatic renewal that is due; null if none is. Without an answer, another follows a sixth later. */
    public @Nullable Renewal renewIfDue(long nowNanos) {
        if (!isRenewalDue(nowNanos)) {
            return null;
        }
        renewalNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(leaseMillis) / 6;
        return new Renewal(leaseMillis, nowNanos, term);
    }

    /**
     * Returns a renewal for a length from now on. A renewal that shortens the lease takes effect here at once, because
     * other processes may act on it even if this process never gets the answer.
     */
    public Renewal renew(long millis, long nowNanos) {
        if (millis != leaseMillis) {
            leaseMillis = millis;
            term++;
            if (endOf(nowNanos, millis) - endNanos < 0) {
                extend(nowNanos, millis);
            }
        }
        return new Renewal(millis, nowNanos, term);
    }

    /** Takes the answer to a renewal, which says whether the lock was still held. */
    public void onRenewed(Renewal renewal, boolean wasHeld) {
        if (!wasHeld) {
            isOver = true;
        } else if (renewal.term == term && endOf(renewal.sentNanos, leaseMillis) - endNanos > 0) {
            extend(renewal.sentNanos, leaseMillis);
        }
    }

    /** Ends the lease, and returns whether the lock must be released. */
    public boolean end() {
        boolean wasOpen = !isOver;
        isOver = true;
        return wasOpen;
    }
}
