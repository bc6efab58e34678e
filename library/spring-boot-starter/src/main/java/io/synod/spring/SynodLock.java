package io.synod.spring;

import io.synod.SynodException;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A reentrant lock that only one thread among all processes can hold at a time. When the holding thread locks again,
 * the call checks that the lock has not been lost meanwhile. If the lock was lost and is free, the call acquires the
 * lock again.
 */
public final class SynodLock implements DistributedLock {

    private static final Duration WITHOUT_END = Duration.ofNanos(Long.MAX_VALUE);

    /** {@link #isStillHeld} may renew a lease early, during the last {@code 1 / SOON_PARTS} of its length. */
    private static final int SOON_PARTS = 10;

    /**
     * How often one call may renew a lease. A lease counts from when its renewal was sent, so it may have run out by
     * the time a late answer arrives. The call then renews the lease again.
     */
    private static final int RENEWALS_MAX = 3;

    private final Locks locks;
    private final String key;
    private final Duration lease;
    private final Set<SynodLock> held;
    private final ReentrantLock here = new ReentrantLock();

    /**
     * The hold count that each thread had when it learned that the lock was lost. The thread may still call
     * {@link #unlock} that many times.
     */
    private final Map<Thread, Integer> lostHolds = Collections.synchronizedMap(new WeakHashMap<>());

    private @Nullable Lease current;

    SynodLock(Locks locks, String key, Duration lease, Set<SynodLock> held) {
        this.locks = locks;
        this.key = key;
        this.lease = lease;
        this.held = held;
    }

    @Override
    public void lock() {
        lockUninterruptibly(lease, true);
    }

    /**
     * Acquires the lock as {@link #lock()} does, but without automatic renewal. The lock is lost after the time to
     * live, unless {@link SynodLockRegistry#renewLock} is called.
     */
    @Override
    public void lock(Duration timeToLive) {
        lockUninterruptibly(timeToLive, false);
    }

    private void lockUninterruptibly(Duration timeToLive, boolean renewed) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    acquire(WITHOUT_END, timeToLive, renewed);
                    return;
                } catch (InterruptedException ignored) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquire(WITHOUT_END, lease, true);
    }

    @Override
    public boolean tryLock() {
        // Lock.tryLock() must ignore a pending interrupt, so the flag is cleared here and restored afterwards.
        // Otherwise acquire() would throw, and this method would return false even for a free lock.
        boolean interrupted = Thread.interrupted();
        try {
            return acquire(Duration.ZERO, lease, true);
        } catch (InterruptedException ignored) {
            interrupted = true;
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return acquire(Duration.ofNanos(unit.toNanos(time)), lease, true);
    }

    @Override
    public boolean tryLock(Duration wait, Duration timeToLive) throws InterruptedException {
        return acquire(wait, timeToLive, false);
    }

    private boolean acquire(Duration wait, Duration timeToLive, boolean renewed) throws InterruptedException {
        long begun = System.nanoTime();
        if (!here.tryLock(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS)) {
            return false;
        }
        boolean acquired = false;
        try {
            Lease before = current;
            acquired = before != null && isStillHeld(before, wait, timeToLive);
            // Replace an earlier lease only if it is known to be over. A lease that merely ran out here may still hold
            // the lock in the log, and a new request would wait behind it.
            if (before == null || !acquired && before.isOver()) {
                Duration left = wait.minusNanos(System.nanoTime() - begun);
                Lease lease = locks.tryAcquire(key, left.isNegative() ? Duration.ZERO : left, timeToLive, renewed);
                acquired = lease != null;
                if (lease != null) {
                    current = lease;
                    held.add(this);
                }
            }
            return acquired;
        } finally {
            if (!acquired) {
                here.unlock();
                giveUpIfLost();
            }
        }
    }

    /**
     * If the lease has run out, releases all of this thread's reentrant holds on the lock. Spring Integration's leader
     * initiator needs this: it locks again at each heartbeat, and does not unlock when that fails. The leftover holds
     * would keep it from ever releasing the lock after its next election.
     */
    private void giveUpIfLost() {
        if (!here.isHeldByCurrentThread()) {
            return;
        }
        Lease lapsed = current;
        if (lapsed == null || lapsed.isHeld()) {
            return;
        }
        current = null;
        held.remove(this);
        lostHolds.put(Thread.currentThread(), here.getHoldCount());
        while (here.isHeldByCurrentThread()) {
            here.unlock();
        }
        // Release on another thread, because the call may block while this process is cut off from the cluster.
        Scheduler.SYSTEM.start("synod-release", () -> {
            try {
                lapsed.close();
            } catch (SynodException ignored) {
                // The Locks object is closed or has stopped, so nothing renews the lease, and it runs out.
            }
        });
    }

    /**
     * Returns whether this process still holds the lock, and first renews a lease that has run out or is about to. A
     * lease is about to run out when the time left is within both {@code wait} and a tenth of its length. {@code wait}
     * also limits the wait for the cluster's answer.
     *
     * <p>Spring Integration's leader initiator runs this check when it locks again at each heartbeat. So a leader that
     * is cut off notices the loss of the lock before another process can get it.
     */
    private static boolean isStillHeld(Lease before, Duration wait, Duration timeToLive) throws InterruptedException {
        Duration soon = timeToLive.dividedBy(SOON_PARTS);
        if (before.remaining().compareTo(wait.compareTo(soon) < 0 ? wait : soon) > 0 && before.isHeld()) {
            return true;
        }
        if (wait.equals(WITHOUT_END)) {
            return renewUntilHeld(before, timeToLive);
        }
        // Even a call with a wait of zero must allow time for the cluster to answer once.
        return renewWithin(wait.isPositive() ? wait : soon, before, timeToLive);
    }

    /** Renews a lease, and returns false if the lock was lost. */
    private static boolean renewUntilHeld(Lease lease, Duration timeToLive) {
        for (int i = 0; i < RENEWALS_MAX; i++) {
            if (!lease.renew(timeToLive)) {
                return false;
            }
            if (lease.isHeld()) {
                return true;
            }
        }
        throw new SynodException("the lease of '" + lease.key() + "', " + timeToLive.toMillis()
                + " ms, ran out before the cluster confirmed its renewal; use a longer lease");
    }

    /** Renews a lease, and returns false if the lock was lost or the cluster did not confirm the lease in time. */
    private static boolean renewWithin(Duration wait, Lease lease, Duration timeToLive) throws InterruptedException {
        long begun = System.nanoTime();
        Duration left = wait;
        for (int i = 0; i < RENEWALS_MAX && !left.isNegative(); i++) {
            if (lease.renew(timeToLive, left)) {
                return true;
            }
            left = wait.minusNanos(System.nanoTime() - begun);
        }
        return false;
    }

    /**
     * Releases the lock.
     *
     * @throws IllegalMonitorStateException if this thread does not hold the lock
     * @throws ConcurrentModificationException if the lock was not renewed in time, so that another process may have
     *     held it in the meantime
     */
    @Override
    public void unlock() {
        Integer lost = here.isHeldByCurrentThread() ? null : lostHolds.remove(Thread.currentThread());
        if (lost != null) {
            if (lost == 1) {
                throw notRenewedInTime();
            }
            lostHolds.put(Thread.currentThread(), lost - 1);
            return;
        }
        Lease lease = owned();
        if (here.getHoldCount() > 1) {
            here.unlock();
            return;
        }
        boolean wasHeld = lease.isHeld();
        try {
            lease.close();
        } finally {
            current = null;
            held.remove(this);
            here.unlock();
        }
        if (!wasHeld) {
            throw notRenewedInTime();
        }
    }

    private ConcurrentModificationException notRenewedInTime() {
        return new ConcurrentModificationException("the lock '" + key
                + "' was not renewed in time; another process may have held it before it was unlocked here");
    }

    private Lease owned() {
        Lease lease = current;
        if (!here.isHeldByCurrentThread() || lease == null) {
            throw new IllegalMonitorStateException("this thread does not hold the lock '" + key + "'");
        }
        return lease;
    }

    /**
     * Returns the fencing number, which is higher than the fencing numbers of all earlier holders. The resource that
     * the lock protects should refuse a request if the resource has already seen a higher number.
     *
     * @throws IllegalMonitorStateException if this thread does not hold the lock
     */
    public long fencingNumber() {
        return owned().fencingNumber();
    }

    void renew(Duration timeToLive) {
        if (!renewUntilHeld(owned(), timeToLive)) {
            throw new ConcurrentModificationException("the lock '" + key + "' was lost before it was renewed");
        }
    }

    /** Always throws {@link UnsupportedOperationException}, because conditions do not work across processes. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock across processes has no conditions");
    }
}
