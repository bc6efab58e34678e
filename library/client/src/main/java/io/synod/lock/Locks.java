package io.synod.lock;

import io.synod.RefusedException;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.lock.internal.Acquisition;
import io.synod.lock.internal.Acquisition.Step;
import io.synod.lock.internal.LeaseTerm;
import io.synod.lock.internal.LockTable;
import io.synod.lock.internal.LockTable.Holder;
import io.synod.lock.internal.LocksInMemory;
import io.synod.lock.internal.OpenWork;
import io.synod.lock.internal.Pollers;
import io.synod.lock.internal.SilenceTimers;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.runtime.thread.ThisProcess;
import io.synod.runtime.thread.Threads;
import io.synod.submission.concurrent.Workers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Named locks, each of which is held by at most one process at a time. Waiting callers get a lock in the order in which
 * they asked for it. Thread-safe.
 *
 * <p>Each lock is a lease, so a process that ends or hangs loses its locks. When a waiting process has seen no renewal
 * for the length of the lease, it takes the lock from the holder. The waiting process measures that time with its own
 * clock. If the last renewal came before the waiting process started, that process uses the timestamps in the log
 * instead. Waiting processes that have died delay the next holder by one lease together.
 *
 * <p>Waiting writes nothing to the log, even if a caller polls. A process that waits for a lock again within ten
 * seconds after a wait in vain stays in the queue between its further calls.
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

    private static final Duration BETWEEN_RENEWALS = Duration.ofMillis(100);

    /** Without a quorum, the requests cannot be withdrawn, and closing must still end. */
    private static final Duration WITHDRAWAL_MAX = Duration.ofSeconds(2);

    private record LockId(Synod synod, String name, String key) {}

    /**
     * Counts the releases that have no outcome yet. A query could overtake such a release and find the lock held, while
     * a command of the same connection runs after the release, even if another {@code Locks} object sends it.
     */
    private static final Map<LockId, Integer> RELEASES_UNDER_WAY = new ConcurrentHashMap<>();

    private final Synod synod;
    private final String name;
    private final Replicated<LockTable> replicated;
    private final long process = new SecureRandom().nextLong();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<Holder>> waiting = new ConcurrentHashMap<>();
    private final SilenceTimers silenceTimers = new SilenceTimers();
    private final Pollers pollers = new Pollers();
    private final Set<Lease> held = ConcurrentHashMap.newKeySet();
    private final PeriodicTask renewals = new PeriodicTask("synod-leases");

    /** Releases the locks that were granted to callers who no longer wait. Sending a release may block. */
    private final Workers releasing = new Workers("synod-release", 1);

    private final OpenWork work = new OpenWork();
    private final OwnName ownName;
    private volatile boolean isEnded;

    /**
     * Opens a set of locks for use in this process, which others see by its process id and its host's name.
     *
     * @param name the name of the set of locks in the log. All processes that share the locks must use the same name
     */
    public Locks(Synod synod, String name) {
        this(synod, name, ThisProcess.name());
    }

    /**
     * Opens a set of locks for use in this process.
     *
     * @param name the name of the set of locks in the log. All processes that share the locks must use the same name
     * @param processName what {@link #status} calls this process, such as the address at which it serves. It need not
     *     be unique
     */
    public Locks(Synod synod, String name, String processName) {
        Objects.requireNonNull(processName, "processName");
        this.synod = synod;
        this.name = name;
        replicated = replicate(synod, name, new LocksInMemory(this::granted, new LocksInMemory.Clocks() {}), this::end);
        ownName = new OwnName(replicated, process, processName, this::holdName, work);
        renewals.start(this::tick, BETWEEN_RENEWALS, BETWEEN_RENEWALS);
    }

    /**
     * Replicates the table so that its futures complete on the copy's own thread, where code must not wait. On the
     * thread of the application's callbacks, one blocked callback would keep back the answers to all renewals.
     */
    @SuppressWarnings("unchecked") // the method returns a copy of the type that it is given
    private static Replicated<LockTable> replicate(Synod synod, String name, LockTable table, Runnable onClose) {
        try {
            return (Replicated<LockTable>) MethodHandles.privateLookupIn(Synod.class, MethodHandles.lookup())
                    .findVirtual(Synod.class, "replicate", MethodType.methodType(Replicated.class, String.class,
                            Class.class, Object.class, Executor.class, Runnable.class))
                    .invoke(synod, name, LockTable.class, table, (Executor) Runnable::run, onClose);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Locks cannot call Synod; keep its private methods when you shrink it", e);
        }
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
        long waitNanos = Math.clamp(TimeUnit.NANOSECONDS.convert(wait), 0, Long.MAX_VALUE / 2);
        Acquisition call = new Acquisition(key, leaseMillis, waitNanos, silenceTimers, pollers,
                numbers::incrementAndGet, System.nanoTime());
        work.begin();
        try {
            requireOpen();
            ownName.publish();
            Step.Granted granted = follow(call, key, leaseMillis);
            if (granted == null) {
                return null;
            }
            Lease acquired = new Lease(this, key, granted.fence(), granted.term(), renewed);
            held.add(acquired);
            if (isEnded) {
                // Nothing would renew this lease.
                acquired.close();
                throw closed();
            }
            return acquired;
        } catch (InterruptedException | RuntimeException e) {
            boolean interrupted = Thread.interrupted();
            if (call.number() != 0) {
                withdraw(key, call.number());
            }
            if (interrupted) {
                throw (InterruptedException) new InterruptedException(e.getMessage()).initCause(e);
            }
            throw e;
        } finally {
            work.end();
        }
    }

    /**
     * Returns who holds a lock and who waits for it; nothing if the lock is free. The result reflects every change that
     * was complete before the call, and the call writes nothing to the log.
     *
     * @throws SynodException if the cluster did not answer
     */
    public Optional<LockStatus> status(String key) {
        return statuses(Objects.requireNonNull(key, "key")).findFirst();
    }

    /**
     * Returns the {@link #status} of every lock that is held, in the order of the keys.
     *
     * @throws SynodException if the cluster did not answer
     */
    public List<LockStatus> list() {
        return statuses(null).toList();
    }

    private Stream<LockStatus> statuses(@Nullable String key) {
        return replicated.read().list(key).stream()
                .map(lock -> new LockStatus(lock.key(), lock.holder(), lock.fence(), lock.waiters()));
    }

    /** Runs on the copy's thread, where code must not wait. */
    private Lease holdName(String key, long fence, LeaseTerm term) {
        Lease lease = new Lease(this, key, fence, term, true);
        held.add(lease);
        inBackground(ownName::removeLapsed);
        return lease;
    }

    /** Takes the steps of a call. Returns null if the lock did not become free in time. */
    private Step.@Nullable Granted follow(Acquisition call, String key, long leaseMillis) throws InterruptedException {
        Step step = decide(call::begin);
        long registered = 0;
        CompletableFuture<Holder> turn = new CompletableFuture<>();
        try {
            while (!(step instanceof Step.Granted || step instanceof Step.TimedOut)) {
                if (registered != call.number()) {
                    waiting.remove(registered);
                    registered = call.number();
                    turn = new CompletableFuture<>();
                    waiting.put(registered, turn);
                }
                // A turn that was registered after the end of these locks would never be failed.
                requireOpen();
                step = take(step, call, key, leaseMillis);
            }
        } finally {
            // Another thread's call may already have taken the request over.
            waiting.remove(registered, turn);
        }
        if (step instanceof Step.TimedOut && turn.isDone()) {
            withdraw(decide(now -> pollers.takeGranted(call.number())));
        }
        return step instanceof Step.Granted granted ? granted : null;
    }

    private Step take(Step step, Acquisition call, String key, long leaseMillis) throws InterruptedException {
        return switch (step) {
            case Step.Acquire(long number, long requestedMillis, boolean waits) -> {
                long fence = table().acquire(key, process, number, requestedMillis, waits);
                yield decide(now -> call.onFence(fence, now));
            }
            case Step.Look(boolean isLinearizable) -> {
                SilenceTimers.Holding holder = holding(key, isLinearizable);
                yield decide(now -> call.onHolder(holder, now));
            }
            case Step.AskAhead(long number) -> {
                List<LockTable.Waiter> ahead = replicated.local().ahead(key, process, number);
                yield decide(now -> call.onAhead(ahead, now));
            }
            case Step.Expire(long fence, long renewalCount, List<LockTable.Waiter> silent) -> {
                for (LockTable.Waiter waiter : silent) {
                    var unused = replicated.asyncWithNext(table -> table.leave(key, waiter.process(), waiter.number()));
                }
                table().expire(key, fence, renewalCount);
                yield decide(call::onExpired);
            }
            case Step.Await(long nanos) -> {
                long fence = awaitTurn(call.number(), nanos);
                yield decide(now -> call.onAwaited(fence, now));
            }
            case Step.AskPlace(long number) -> call.onQueued(replicated.read().mayKeepPlace(key, process, number));
            case Step.AskQueued(long number) -> call.onQueued(replicated.local().isWaiting(key, process, number));
            case Step.Leave(long number) -> {
                long fence = table().leave(key, process, number);
                yield decide(now -> call.onFence(fence, now));
            }
            case Step.Renew(long fence, LeaseTerm.Renewal renewal) -> {
                boolean wasHeld = table().renew(key, fence, renewal.leaseMillis());
                yield decide(now -> call.onRenewed(renewal, wasHeld, now));
            }
            case Step.Unconfirmed unused -> throw new SynodException("the lease of '" + key + "', " + leaseMillis
                    + " ms, ran out before the cluster confirmed it; use a longer lease");
            case Step.Granted granted -> granted;
            case Step.TimedOut timedOut -> timedOut;
        };
    }

    /** Gives a decision the present time. All threads share {@link #silenceTimers} and {@link #pollers}. */
    private <T> T decide(LongFunction<T> decision) {
        synchronized (silenceTimers) {
            return decision.apply(System.nanoTime());
        }
    }

    private SilenceTimers.@Nullable Holding holding(String key, boolean isLinearizable) {
        if (isLinearizable && RELEASES_UNDER_WAY.containsKey(new LockId(synod, name, key))) {
            return null;
        }
        Holder holder = (isLinearizable ? replicated.read() : replicated.local()).holder(key);
        return holder == null ? null
                : new SilenceTimers.Holding(holder.fence(), holder.renewals(), holder.leaseMillis(),
                        replicated.local().silentMillis(key, holder.fence(), holder.renewals()));
    }

    /**
     * Withdraws a request for which the caller no longer waits. An abandoned request that has reached the log could
     * still get the lock, and block other processes until its lease runs out.
     */
    private void withdraw(String key, long number) {
        try {
            CompletableFuture<Long> left = replicated.asyncWithNext(table -> table.leave(key, process, number));
            work.begin();
            var unused = left.whenComplete((fence, failure) -> {
                if (failure == null && fence != 0) {
                    inBackground(() -> release(key, fence));
                }
                work.end();
            });
        } catch (SynodException ignored) {
            // The copy has stopped, and the caller gets an exception anyway. The lease will run out by itself.
        }
    }

    private void withdraw(List<Pollers.Request> requests) {
        requests.forEach(request -> withdraw(request.key(), request.number()));
    }

    private void inBackground(Runnable sends) {
        work.begin();
        releasing.execute(() -> {
            try {
                sends.run();
            } catch (SynodException ignored) {
                // The copy has stopped, and has reported that.
            } finally {
                work.end();
            }
        });
    }

    private void granted(Holder holder) {
        if (holder.process() != process) {
            return;
        }
        CompletableFuture<Holder> turn = waiting.get(holder.number());
        if (turn != null) {
            turn.complete(holder);
        }
        // A call that ends just now either finds its turn completed, or has already handed its request to the pollers.
        for (Pollers.Request unwanted : decide(now -> pollers.takeGranted(holder.number()))) {
            inBackground(() -> release(unwanted.key(), holder.fence()));
        }
    }

    /** Returns the fencing number that a request is granted within a time, or 0. */
    private long awaitTurn(long number, long nanos) throws InterruptedException {
        try {
            return Objects.requireNonNull(waiting.get(number)).get(nanos, TimeUnit.NANOSECONDS).fence();
        } catch (TimeoutException ignored) {
            return 0;
        } catch (ExecutionException ignored) {
            throw closed();
        }
    }

    private void requireOpen() {
        if (isEnded) {
            throw closed();
        }
    }

    private static RefusedException closed() {
        return new RefusedException(RefusedException.Reason.CLOSED, "these Locks or their Synod were closed");
    }

    private void tick() {
        renewAll();
        withdraw(decide(pollers::takeAbandoned));
    }

    private void renewAll() {
        for (Lease lease : held) {
            try {
                lease.renewIfDue();
            } catch (SynodException ignored) {
                // The copy has stopped, and has reported that. The lease will run out by itself.
            }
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
        release(lease.key(), lease.fencingNumber());
    }

    private void release(String key, long fence) {
        try {
            CompletableFuture<Boolean> released = replicated.asyncWithNext(table -> table.release(key, fence));
            LockId lock = new LockId(synod, name, key);
            RELEASES_UNDER_WAY.merge(lock, 1, Integer::sum);
            var unused = released.whenComplete((wasHeld, failure) -> RELEASES_UNDER_WAY.computeIfPresent(lock,
                    (same, count) -> count == 1 ? null : count - 1));
        } catch (SynodException ignored) {
            // The copy has stopped, and has reported that. The lease will run out by itself.
        }
    }

    /** Stops the renewals, fails the calls that wait for a lock, and takes their requests out of the queues. */
    private void end() {
        boolean wasOpen = !isEnded;
        isEnded = true;
        renewals.close();
        waiting.values().forEach(turn -> turn.completeExceptionally(new IllegalStateException("closed")));
        withdraw(decide(now -> pollers.takeAll()));
        if (wasOpen) {
            work.awaitNone(WITHDRAWAL_MAX);
            // A poller's call that ended meanwhile has left its request behind.
            withdraw(decide(now -> pollers.takeAll()));
        }
        releasing.endThreads();
    }

    /**
     * Releases all locks that were acquired through this {@code Locks} object, and closes the object. Calls that wait
     * for a lock fail with a {@link SynodException}, and leave their queues; this method waits up to two seconds for
     * that. After the {@link Synod} was closed, this method does nothing.
     */
    @Override
    public void close() {
        Threads.despiteInterrupt(() -> {
            end();
            held.forEach(Lease::close);
            replicated.close();
        });
    }
}
