package io.synod.spring;

import io.synod.SynodException;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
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
 * A reentrant lock that only one thread among all processes can hold at a time. When the holding thread locks it again,
 * the call checks that the thread still holds the lock. If the lock was lost and is free, the call acquires it again.
 */
public final class SynodLock implements DistributedLock {

    private static final Duration WITHOUT_END = Duration.ofNanos(Long.MAX_VALUE);

    /** A lease ends soon when no more than one part in so many of its time is left. */
    private static final int SOON_PARTS = 10;

    private final Locks locks;
    private final String key;
    private final Duration lease;
    private final Set<SynodLock> held;
    private final ReentrantLock here = new ReentrantLock();

    /** How often threads held the lock when they were told that it is lost, since they may still unlock that often. */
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
        try {
            return acquire(Duration.ZERO, lease, true);
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
            return false;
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
        if (!here.tryLock(wait.toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        boolean acquired = false;
        try {
            Lease before = current;
            acquired = before != null && isStillHeld(before, wait, timeToLive);
            // One that was not renewed in time may be free still; to ask for it anew would be to wait for oneself.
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
     * Ends the earlier holds of this thread if their lease is over. A leader that is told so does not unlock, and would otherwise
     * keep the lock for ever once it has been elected again.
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
        // The release may have to wait for room, which a process that is cut off does not get.
        Thread.startVirtualThread(() -> {
            try {
                lapsed.close();
            } catch (SynodException ignored) {
                // The locks are closed or have stopped, so nothing renews the lease.
            }
        });
    }

    /**
     * Asks the cluster, for no longer than the wait, if the lease is over or would end soon. A leader that locks again at each
     * heartbeat so finds out that it is cut off before another process can have the lock.
     */
    private static boolean isStillHeld(Lease before, Duration wait, Duration timeToLive) throws InterruptedException {
        Duration soon = timeToLive.dividedBy(SOON_PARTS);
        if (before.remaining().compareTo(wait.compareTo(soon) < 0 ? wait : soon) > 0 && before.isHeld()) {
            return true;
        }
        if (!wait.equals(WITHOUT_END)) {
            // A call without a wait still needs the time for one answer.
            return before.renew(timeToLive, wait.isPositive() ? wait : soon);
        }
        return before.renew(timeToLive);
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
     * Returns the fencing number, which is higher than that of every earlier holder. The resource that the lock
     * protects should refuse a request whose number is lower than one that it has already seen.
     *
     * @throws IllegalMonitorStateException if this thread does not hold the lock
     */
    public long fencingNumber() {
        return owned().fencingNumber();
    }

    void renew(Duration timeToLive) {
        if (!owned().renew(timeToLive)) {
            throw new ConcurrentModificationException("the lock '" + key + "' was lost before it was renewed");
        }
    }

    /** Always throws {@link UnsupportedOperationException}, because conditions do not work across processes. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock across processes has no conditions");
    }
}
