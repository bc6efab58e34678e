package io.synod.lock;

import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.lock.LockTable.Holder;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Named locks, each of which is held by at most one process at a time. Waiting callers get a lock in the order in which
 * they asked for it. Thread-safe.
 *
 * <p>Each lock is a lease, so a process that ends or hangs loses its locks. When a waiting process has seen no renewal
 * for the length of the lease, it takes the lock from the holder. The waiting process measures that time with its own
 * clock. If the last renewal came before the waiting process started, that process uses the timestamps in the log
 * instead.
 *
 * <pre>{@code
 * Locks locks = new Locks(synod, "locks");
 * try (Lease lease = locks.acquire("orders")) {
 *     store.write(order, lease.fencingNumber());
 * }
 * }</pre>
 */
public final class Locks implements AutoCloseable {

    /** The default length of a lease, which is how long a process keeps a lock after its last renewal. */
    public static final Duration LEASE = Duration.ofSeconds(10);

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RENEWAL_MILLIS = 100;

    /**
     * This process's last observation of a lock: the holder's fencing number, the holder's count of renewals, and the
     * time at which this process first saw those two numbers.
     */
    private record Seen(long fence, long renewals, long sinceNanos) {}

    private final Replicated<LockTable> replicated;
    private final long process = new SecureRandom().nextLong();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<Holder>> waiting = new ConcurrentHashMap<>();
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final Set<Lease> held = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("synod-leases").daemon().factory());

    /**
     * Opens a set of locks for use in this process.
     *
     * @param name the name of the set of locks in the log. All processes that share the locks must use the same name
     */
    public Locks(Synod synod, String name) {
        replicated =
                synod.replicate(name, LockTable.class, new LocksInMemory(this::granted, new LocksInMemory.Clocks() {}));
        var unused =
                renewals.scheduleWithFixedDelay(this::renewAll, RENEWAL_MILLIS, RENEWAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    LockTable table() {
        return replicated.call();
    }

    /**
     * Waits for a lock, and holds it until the returned lease is closed. The lease is renewed automatically while this
     * process runs.
     *
     * @throws SynodException if the cluster did not answer
     */
    public Lease acquire(String key) throws InterruptedException {
        Lease lease = tryAcquire(key, Duration.ofNanos(Long.MAX_VALUE));
        if (lease == null) {
            throw new IllegalStateException("a wait without an end has ended");
        }
        return lease;
    }

    /**
     * Acquires a lock as {@link #acquire} does, but waits no longer than {@code wait}. With a wait of zero, the call
     * takes the lock only if it is free, or if this process has seen the holder's lease run out.
     *
     * @return the lease, or null if the lock did not become free in time
     * @throws SynodException if the cluster did not answer
     */
    public @Nullable Lease tryAcquire(String key, Duration wait) throws InterruptedException {
        return tryAcquire(key, wait, LEASE, true);
    }

    /**
     * Acquires a lock with a lease of the given length, and waits no longer than {@code wait}.
     *
     * @param lease how long this process keeps the lock without a renewal
     * @param renewed whether the lease is renewed automatically. If false, call {@link Lease#renew} to keep the lock
     * @return the lease, or null if the lock did not become free in time
     * @throws IllegalArgumentException if {@code lease} is less than a millisecond
     * @throws SynodException if the cluster did not answer, or if three attempts to confirm the lease each took longer
     *     than the lease lasts
     */
    public @Nullable Lease tryAcquire(String key, Duration wait, Duration lease, boolean renewed)
            throws InterruptedException {
        long leaseMillis = Lease.millisOf(lease);
        long deadlineNanos = System.nanoTime() + Math.clamp(TimeUnit.NANOSECONDS.convert(wait), 0, Long.MAX_VALUE / 2);
        while (true) {
            long number = numbers.incrementAndGet();
            try {
                long sentNanos = System.nanoTime();
                long fence = ask(key, number, leaseMillis, wait.isPositive(), deadlineNanos);
                Lease granted = new Lease(this, key, fence, sentNanos, leaseMillis, renewed);
                if (fence != 0 && granted.confirm()) {
                    return hold(granted);
                }
            } catch (InterruptedException | RuntimeException e) {
                boolean interrupted = Thread.interrupted();
                withdraw(key, number);
                if (interrupted) {
                    throw (InterruptedException) new InterruptedException(e.getMessage()).initCause(e);
                }
                throw e;
            }
            // The lock was not granted, or was granted and lost again before this process learned of the grant.
            if (System.nanoTime() - deadlineNanos >= 0) {
                return null;
            }
        }
    }

    /** Returns the fencing number, or 0 if the lock was not granted. */
    private long ask(String key, long number, long leaseMillis, boolean waits, long deadlineNanos)
            throws InterruptedException {
        CompletableFuture<Holder> turn = new CompletableFuture<>();
        waiting.put(number, turn);
        try {
            long fence = table().acquire(key, process, number, leaseMillis, waits);
            if (fence != 0) {
                return fence;
            }
            if (waits) {
                return await(key, number, turn, deadlineNanos);
            }
            return expireIfSilent(key) > 0 ? 0 : table().acquire(key, process, number, leaseMillis, false);
        } finally {
            waiting.remove(number);
        }
    }

    /**
     * Withdraws a request for which the caller no longer waits. An abandoned request that has reached the log could
     * still get the lock, and block other processes until its lease runs out.
     */
    private void withdraw(String key, long number) {
        try {
            var unused = replicated.async(table -> table.leave(key, process, number)).thenAccept(fence -> {
                if (fence != 0) {
                    var unusedToo = replicated.async(table -> table.release(key, fence));
                }
            });
        } catch (SynodException ignored) {
            // The copy has stopped, and the caller gets an exception anyway. The lease will run out by itself.
        }
    }

    private Lease hold(Lease lease) {
        held.add(lease);
        seen.remove(lease.key());
        return lease;
    }

    private void granted(Holder holder) {
        CompletableFuture<Holder> turn = holder.process() == process ? waiting.get(holder.number()) : null;
        if (turn != null) {
            turn.complete(holder);
        }
    }

    /**
     * Waits until the request is granted the lock. Returns the fencing number, or 0 if the lock was not granted in
     * time.
     */
    private long await(String key, long number, CompletableFuture<Holder> turn, long deadlineNanos)
            throws InterruptedException {
        while (true) {
            long silentNanos = expireIfSilent(key);
            long leftNanos = deadlineNanos - System.nanoTime();
            if (leftNanos <= 0) {
                return table().leave(key, process, number);
            }
            Holder holder =
                    awaitTurn(turn, Math.min(leftNanos, Math.clamp(silentNanos, LOOK_NANOS / 1_000, LOOK_NANOS)));
            if (holder != null) {
                return holder.fence();
            }
            if (!replicated.local().isWaiting(key, process, number)) {
                // The request has left the queue, but no grant was reported. This copy may have skipped the grant by
                // loading a snapshot. If so, leave() returns the fencing number.
                return table().leave(key, process, number);
            }
        }
    }

    private static @Nullable Holder awaitTurn(CompletableFuture<Holder> turn, long nanos) throws InterruptedException {
        try {
            return turn.get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException ignored) {
            return null;
        } catch (ExecutionException e) {
            throw new SynodException(String.valueOf(e.getCause()), e);
        }
    }

    /**
     * Takes a lock from its holder if the holder has not renewed it for the length of the lease. Returns the
     * nanoseconds that are left of the holder's lease, or 0 if the lease has run out or the lock is free.
     */
    private long expireIfSilent(String key) {
        Holder holder = replicated.local().holder(key);
        if (holder == null) {
            seen.remove(key);
            return 0;
        }
        long silentMillis = replicated.local().silentMillis(key, holder.fence(), holder.renewals());
        long now = System.nanoTime();
        Seen last = seen.compute(key, (name, before) -> before != null && before.fence == holder.fence()
                && before.renewals == holder.renewals() ? before : new Seen(holder.fence(), holder.renewals(), now));
        long silentNanos = Math.max(now - last.sinceNanos, TimeUnit.MILLISECONDS.toNanos(silentMillis));
        long left = TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()) - silentNanos;
        if (left > 0) {
            return left;
        }
        table().expire(key, holder.fence(), holder.renewals());
        return 0;
    }

    /** Sends the automatic renewals that are due. A renewal is due after a third of the lease's length. */
    private void renewAll() {
        for (Lease lease : held) {
            lease.renewIfDue(millis -> renew(lease, millis));
        }
    }

    /** Sends a renewal without waiting for the answer. The future says whether the lock was still held. */
    CompletableFuture<Boolean> renew(Lease lease, long millis) {
        return replicated.async(table -> table.renew(lease.key(), lease.fencingNumber(), millis));
    }

    /** Stops tracking a lost lease, which needs neither a renewal nor a release. */
    void forget(Lease lease) {
        held.remove(lease);
    }

    void release(Lease lease) {
        held.remove(lease);
        var unused = replicated.asyncWithNext(table -> table.release(lease.key(), lease.fencingNumber()));
    }

    /** Releases all locks that were acquired through this {@code Locks} object, and closes the object. */
    @Override
    public void close() {
        renewals.shutdownNow();
        held.forEach(Lease::close);
        replicated.close();
    }
}
