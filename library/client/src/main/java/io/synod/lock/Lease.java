package io.synod.lock;

import io.synod.SynodException;
import io.synod.lock.internal.LeaseTerm;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock that this process has acquired with {@link Locks#acquire}. Closing the lease releases the lock to the next
 * waiting caller. Thread-safe.
 */
public final class Lease implements AutoCloseable {

    private final Locks locks;
    private final String key;
    private final long fencingNumber;
    private final boolean renewed;
    /** Held while a renewal is sent, so that renewals reach the log in the order in which this process made them. */
    private final ReentrantLock sending = new ReentrantLock();
    /** Its monitor guards it, and is never held while a renewal is sent. Whoever may shorten it notifies. */
    private final LeaseTerm term;

    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final AtomicBoolean isWatched = new AtomicBoolean();

    Lease(Locks locks, String key, long fencingNumber, LeaseTerm term, boolean renewed) {
        this.locks = locks;
        this.key = key;
        this.fencingNumber = fencingNumber;
        this.term = term;
        this.renewed = renewed;
    }

    /** Returns the length of a lease in whole milliseconds, and refuses a length below one millisecond. */
    static long millisOf(Duration length) {
        long millis = length.toMillis();
        if (millis < 1) {
            throw new IllegalArgumentException("a lease must last at least a millisecond, not " + length);
        }
        return millis;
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
        synchronized (term) {
            return term.isOver();
        }
    }

    /** Returns whether this process certainly holds the lock at this moment. */
    public boolean isHeld() {
        return remainingNanos() > 0;
    }

    /**
     * Returns how much longer this process is certain to hold the lock without another renewal, or zero if it does not
     * hold the lock.
     */
    public Duration remaining() {
        return Duration.ofNanos(remainingNanos());
    }

    /**
     * Returns a future that completes as soon as {@link #isHeld} is false: when no renewal was confirmed in time, when
     * the cluster reports the lock as lost, or when the lease or its {@link Locks} are closed. If renewals fail, the
     * future completes a tenth of the lease before another process can get the lock. Close the lease then, since a late
     * renewal could still extend it. Callbacks run on a thread of their own, and may block.
     */
    public CompletableFuture<Void> onLoss() {
        if (isWatched.compareAndSet(false, true)) {
            watch();
        }
        return lost.copy();
    }

    private void watch() {
        var unused = Scheduler.SYSTEM.start("synod-lease-watch", () -> {
            try {
                awaitLoss();
                lost.complete(null);
            } catch (InterruptedException e) {
                lost.completeExceptionally(e);
            }
        });
    }

    private void awaitLoss() throws InterruptedException {
        synchronized (term) {
            for (long left = remainingNanos(); left > 0; left = remainingNanos()) {
                TimeUnit.NANOSECONDS.timedWait(term, left);
            }
        }
    }

    private long remainingNanos() {
        synchronized (term) {
            return term.remainingNanos(System.nanoTime());
        }
    }

    /** Sends a renewal if this lease is renewed automatically and a renewal is due. */
    void renewIfDue() {
        if (!renewed || !sending.tryLock()) {
            return;
        }
        try {
            LeaseTerm.Renewal renewal;
            synchronized (term) {
                renewal = term.renewIfDue(System.nanoTime());
            }
            if (renewal != null) {
                var unused = send(renewal);
            }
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
        if (isOver()) {
            return false;
        }
        sending.lock();
        try {
            LeaseTerm.Renewal renewal = begin(millis);
            answered(renewal, locks.table().renew(key, fencingNumber, millis));
        } finally {
            sending.unlock();
        }
        return !isOver();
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
        if (isOver()) {
            return false;
        }
        // Sending blocks while too many commands are pending, so another thread sends the renewal.
        CompletableFuture<Void> answered = CompletableFuture.completedFuture(millis)
                .thenComposeAsync(this::sendRenewal, task -> Scheduler.SYSTEM.start("synod-renewal", task));
        try {
            answered.get(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException ignored) {
            // Without an answer, the lease is not extended. The result says whether the old lease still lasts.
        }
        return isHeld();
    }

    private CompletableFuture<Void> sendRenewal(long millis) {
        sending.lock();
        try {
            return send(begin(millis));
        } finally {
            sending.unlock();
        }
    }

    private LeaseTerm.Renewal begin(long millis) {
        synchronized (term) {
            term.notifyAll();
            return term.renew(millis, System.nanoTime());
        }
    }

    private CompletableFuture<Void> send(LeaseTerm.Renewal renewal) {
        return locks.renew(this, renewal.leaseMillis()).thenAccept(held -> answered(renewal, held));
    }

    private void answered(LeaseTerm.Renewal renewal, boolean held) {
        synchronized (term) {
            term.onRenewed(renewal, held);
            term.notifyAll();
        }
        if (!held) {
            locks.forget(this);
        }
    }

    /** Releases the lock, without waiting until the release is in the log. A second call does nothing. */
    @Override
    public void close() {
        boolean releases;
        synchronized (term) {
            releases = term.end();
            term.notifyAll();
        }
        if (releases) {
            locks.release(this);
        }
    }
}
