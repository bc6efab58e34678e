package io.synod.lock;

import io.synod.SynodException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;

/**
 * A lock that this process has acquired with {@link Locks#acquire}. Closing the lease releases the lock to the next
 * waiting caller. Thread-safe.
 */
public final class Lease implements AutoCloseable {

    /**
     * The holder treats a lease as shorter by this fraction of its length. The margin allows for clocks that run at
     * different speeds in different processes.
     */
    private static final double MARGIN = 0.1;
    /**
     * How many renewals {@link #confirm} tries. Without a limit, it would never return for a lease that is shorter than
     * a round trip.
     */
    private static final int CONFIRMATIONS_MAX = 3;

    private final Locks locks;
    private final String key;
    private final long fencingNumber;
    private final boolean renewed;
    /** Held while a renewal is sent, so that renewals reach the log in the order in which this process made them. */
    private final ReentrantLock sending = new ReentrantLock();
    /**
     * Counts the changes of the lease's length, so that outdated renewals can be recognized. A renewal extends the
     * lease only if this count is the same at its answer as when it was sent.
     */
    private final AtomicLong term = new AtomicLong();
    private volatile long leaseMillis;
    private volatile long endNanos;
    private volatile long renewalNanos;
    private volatile boolean over;

    Lease(Locks locks, String key, long fencingNumber, long sentNanos, long leaseMillis, boolean renewed) {
        this.locks = locks;
        this.key = key;
        this.fencingNumber = fencingNumber;
        this.renewed = renewed;
        extend(sentNanos, leaseMillis);
    }

    /** Returns the length of a lease in whole milliseconds, and refuses a length below one millisecond. */
    static long millisOf(Duration length) {
        long millis = length.toMillis();
        if (millis < 1) {
            throw new IllegalArgumentException("a lease must last at least a millisecond, not " + length);
        }
        return millis;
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

    /** Returns the key of the lock. */
    public String key() {
        return key;
    }

    /**
     * Returns the fencing number, which is higher than every earlier fencing number of any lock in the same set of
     * locks. Send the number with each request to the resource that the lock protects. The resource should refuse a
     * request if the resource has already seen a higher number. Then a holder that was paused for longer than its lease
     * can do no harm.
     */
    public long fencingNumber() {
        return fencingNumber;
    }

    /**
     * Returns whether the lease is known to be over: either the lease was closed, or the cluster reported the lock as
     * lost.
     */
    public boolean isOver() {
        return over;
    }

    /** Returns whether this process certainly holds the lock at this moment. */
    public boolean isHeld() {
        return !over && System.nanoTime() - endNanos < 0;
    }

    /**
     * Returns how much longer this process is certain to hold the lock without another renewal, or zero if it does not
     * hold the lock.
     */
    public Duration remaining() {
        return Duration.ofNanos(over ? 0 : Math.max(0, endNanos - System.nanoTime()));
    }

    /**
     * Returns whether a newly acquired lock is still held. This process counts the lease from its request, because it
     * cannot tell when the lock was granted. After a long wait for the lock, little or nothing of that lease is left.
     * So this method first renews the lease if a renewal is due.
     */
    boolean confirm() {
        boolean isOld = System.nanoTime() - renewalNanos >= 0;
        for (int i = 0; isOld && i < CONFIRMATIONS_MAX; i++) {
            isOld = renew(Duration.ofMillis(leaseMillis)) && !isHeld();
        }
        if (isOld) {
            throw new SynodException(
                    "the lease of '" + key + "', " + leaseMillis
                            + " ms, ran out before the cluster confirmed it; use a longer lease");
        }
        return !over;
    }

    /**
     * Sends a renewal if this lease is renewed automatically and a renewal is due.
     *
     * @param renewal sends a renewal for the given number of milliseconds, and returns a future that says whether the
     *     lock was still held
     */
    void renewIfDue(LongFunction<CompletableFuture<Boolean>> renewal) {
        long now = System.nanoTime();
        if (!renewed || over || now - renewalNanos < 0 || !sending.tryLock()) {
            return;
        }
        try {
            long sentIn = term.get();
            renewalNanos = now + TimeUnit.MILLISECONDS.toNanos(leaseMillis) / 6;
            var unused = renewal.apply(leaseMillis).thenAccept(held -> renewed(held, now, sentIn));
        } finally {
            sending.unlock();
        }
    }

    /**
     * Renews the lease so that it lasts for {@code time} from now, and waits for the cluster's answer.
     *
     * @return whether the lock was still held
     * @throws IllegalArgumentException if {@code time} is less than a millisecond; the lease is then unchanged
     * @throws SynodException if the cluster did not answer
     */
    public boolean renew(Duration time) {
        long millis = millisOf(time);
        if (over) {
            return false;
        }
        sending.lock();
        try {
            long sentNanos = System.nanoTime();
            long sentIn = beginTerm(sentNanos, millis);
            renewed(locks.table().renew(key, fencingNumber, millis), sentNanos, sentIn);
        } finally {
            sending.unlock();
        }
        return !over;
    }

    /**
     * Renews the lease so that it lasts for {@code time} from now, and waits no longer than {@code wait} for the
     * cluster's answer. If the answer comes later, the renewal takes effect when the answer arrives.
     *
     * @return whether this process certainly holds the lock when the call returns
     * @throws IllegalArgumentException if {@code time} is less than a millisecond; the lease is then unchanged
     */
    public boolean renew(Duration time, Duration wait) throws InterruptedException {
        long millis = millisOf(time);
        if (over) {
            return false;
        }
        // Sending blocks while too many commands are pending, so another thread sends the renewal.
        CompletableFuture<Void> answered = CompletableFuture.completedFuture(millis)
                .thenComposeAsync(this::send, Thread::startVirtualThread);
        try {
            answered.get(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException ignored) {
            // Without an answer, the lease is not extended. The result says whether the old lease still lasts.
        }
        return isHeld();
    }

    private CompletableFuture<Void> send(long millis) {
        sending.lock();
        try {
            long sentNanos = System.nanoTime();
            long sentIn = beginTerm(sentNanos, millis);
            return locks.renew(this, millis).thenAccept(held -> renewed(held, sentNanos, sentIn));
        } finally {
            sending.unlock();
        }
    }

    /**
     * Records the length of a renewal that is about to be sent, and returns the renewal's {@link #term}. A renewal that
     * shortens the lease takes effect here at once, because other processes may act on it even if this process never
     * gets the answer.
     */
    private synchronized long beginTerm(long sentNanos, long millis) {
        if (millis == leaseMillis) {
            return term.get();
        }
        leaseMillis = millis;
        if (endOf(sentNanos, millis) - endNanos < 0) {
            extend(sentNanos, millis);
        }
        return term.incrementAndGet();
    }

    private synchronized void renewed(boolean held, long sentNanos, long sentIn) {
        if (!held) {
            over = true;
            locks.forget(this);
        } else if (sentIn == term.get() && endOf(sentNanos, leaseMillis) - endNanos > 0) {
            extend(sentNanos, leaseMillis);
        }
    }

    /** Releases the lock, without waiting until the release is in the log. A second call does nothing. */
    @Override
    public void close() {
        if (!over) {
            over = true;
            locks.release(this);
        }
    }
}
