package io.synod.simulation.application;

import io.synod.internal.Failure;
import io.synod.internal.replicate.object.CallResult;
import io.synod.lock.Lease;
import io.synod.lock.Locks;
import io.synod.lock.internal.Acquisition;
import io.synod.lock.internal.Acquisition.Step;
import io.synod.lock.internal.LeaseTerm;
import io.synod.lock.internal.LockTable;
import io.synod.lock.internal.LocksInMemory;
import io.synod.lock.internal.Pollers;
import io.synod.lock.internal.SilenceTimers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes the steps of acquisitions and renews leases in a simulated process, as {@link Locks} does in production. */
final class SimulatedLocks {

    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SimulatedProcess process;
    private final SimulatedCopy<LockTable> copy;
    private final long id;
    private final SilenceTimers silenceTimers = new SilenceTimers();
    private final Pollers pollers = new Pollers();

    /** Holds the grants that requests wait for, by the requests' numbers. */
    private final Map<Long, CompletableFuture<Long>> turns = new HashMap<>();

    private long numbers;

    /** The counterpart of {@link Lease}. */
    final class Held {
        private final String key;
        private final long fence;
        private final LeaseTerm term;

        private Held(String key, Step.Granted granted) {
            this.key = key;
            this.fence = granted.fence();
            this.term = granted.term();
        }

        long fence() {
            return fence;
        }

        /** Returns what the lease would answer now. A process that is paused could wake at any moment. */
        boolean isHeld() {
            return !process.hasEnded() && term.remainingNanos(process.nowNanos()) > 0;
        }

        boolean isOver() {
            return process.hasEnded() || term.isOver();
        }

        /** Renews the lease whenever a renewal is due, until the lease is over. */
        void keepRenewed() {
            LeaseTerm.Renewal due = term.renewIfDue(process.nowNanos());
            if (due != null) {
                send(due);
            }
            if (!term.isOver()) {
                process.after(RENEWAL_NANOS, this::keepRenewed);
            }
        }

        /** Renews the lease for another length. */
        void renew(long millis) {
            if (!term.isOver()) {
                send(term.renew(millis, process.nowNanos()));
            }
        }

        private void send(LeaseTerm.Renewal renewal) {
            copy.command(table -> table.renew(key, fence, renewal.leaseMillis()),
                    wasHeld -> term.onRenewed(renewal, Results.valueOf(wasHeld, Boolean.class)), this::unanswered);
        }

        private void unanswered(Failure why) {
            process.note("has not renewed " + key + ": " + why.getMessage());
        }

        void close() {
            if (term.end()) {
                release(key, fence);
            }
        }
    }

    SimulatedLocks(SimulatedProcess process, ObjectCheck check, Consumer<Failure> stopped) {
        this.process = process;
        this.id = process.random().nextLong();
        LockTable table = process.shared().machines().lockTable(this::granted, new LocksInMemory.Clocks() {
            @Override
            public long nanoTime() {
                return process.nowNanos();
            }
        });
        this.copy = new SimulatedCopy<>(process, check, LockTable.class, table, _ -> {}, stopped);
        process.after(RENEWAL_NANOS, this::withdrawAbandoned);
    }

    private void granted(LockTable.Holder holder) {
        CompletableFuture<Long> turn = holder.process() == id ? turns.get(holder.number()) : null;
        if (turn != null) {
            turn.complete(holder.fence());
            pollers.takeGranted(holder.number())
                    .forEach(unwanted -> process.after(0, () -> release(unwanted.key(), holder.fence())));
        }
    }

    private void withdrawAbandoned() {
        withdraw(pollers.takeAbandoned(process.nowNanos()));
        process.after(RENEWAL_NANOS, this::withdrawAbandoned);
    }

    private void withdraw(List<Pollers.Request> requests) {
        requests.forEach(request -> withdraw(request.key(), request.number()));
    }

    /** Withdraws a request, which could otherwise still get the lock. */
    private void withdraw(String key, long number) {
        copy.command(table -> table.leave(key, id, number), result -> {
            long fence = Results.valueOf(result, Long.class);
            if (fence != 0) {
                release(key, fence);
            }
        }, _ -> {});
    }

    private void query(boolean isLinearizable, Consumer<LockTable> query, Consumer<CallResult> done,
            Consumer<Failure> failed) {
        if (isLinearizable) {
            copy.read(query, done, failed);
        } else {
            copy.local(query, done, failed);
        }
    }

    /** The lease runs out by itself if the release fails. */
    private void release(String key, long fence) {
        copy.command(table -> table.release(key, fence), _ -> {}, _ -> {});
    }

    void close(Runnable closed) {
        withdraw(pollers.takeAll());
        copy.close(closed);
    }

    /** @param ended takes the lease, or nothing if the lock did not become free in time or the call has failed */
    void tryAcquire(String key, long waitNanos, long leaseMillis, Consumer<Optional<Held>> ended) {
        Acquisition call = new Acquisition(key, leaseMillis, waitNanos, silenceTimers, pollers, () -> ++numbers,
                process.nowNanos());
        new Acquiring(key, call, ended).take(call.begin(process.nowNanos()));
    }

    /** One call that acquires a lock. */
    private final class Acquiring {
        private final String key;
        private final Acquisition call;
        private final Consumer<Optional<Held>> ended;

        Acquiring(String key, Acquisition call, Consumer<Optional<Held>> ended) {
            this.key = key;
            this.call = call;
            this.ended = ended;
        }

        void take(Step step) {
            CompletableFuture<Long> turn = turns.computeIfAbsent(call.number(), _ -> new CompletableFuture<>());
            switch (step) {
                case Step.Acquire(long number, long leaseMillis, boolean waits) ->
                        askForFence(table -> table.acquire(key, id, number, leaseMillis, waits));
                case Step.Look(boolean isLinearizable) -> query(isLinearizable, table -> table.holder(key),
                        holder -> look(Results.nullableValueOf(holder, LockTable.Holder.class)), this::failed);
                case Step.Expire(long fence, long renewals) -> copy.command(table -> table.expire(key, fence, renewals),
                        _ -> take(call.onExpired(process.nowNanos())), this::failed);
                case Step.Await(long nanos) -> {
                    CompletableFuture<Long> waited = turn.copy();
                    process.after(nanos, () -> waited.complete(0L));
                    process.when(waited, fence -> take(call.onAwaited(fence, process.nowNanos())), this::failed);
                }
                case Step.AskPlace(long number) -> copy.read(table -> table.mayKeepPlace(key, id, number),
                        keeps -> take(call.onQueued(Results.valueOf(keeps, Boolean.class))), this::failed);
                case Step.AskQueued(long number) -> copy.local(table -> table.isWaiting(key, id, number),
                        isQueued -> take(call.onQueued(Results.valueOf(isQueued, Boolean.class))), this::failed);
                case Step.Leave(long number) -> askForFence(table -> table.leave(key, id, number));
                case Step.Renew(long fence, LeaseTerm.Renewal renewal) -> copy.command(
                        table -> table.renew(key, fence, renewal.leaseMillis()),
                        held -> take(call.onRenewed(renewal, Results.valueOf(held, Boolean.class), process.nowNanos())),
                        this::failed);
                case Step.Granted granted -> ended.accept(Optional.of(new Held(key, granted)));
                case Step.TimedOut _ -> {
                    if (turn.isDone()) {
                        withdraw(pollers.takeGranted(call.number()));
                    }
                    ended.accept(Optional.empty());
                }
                case Step.Unconfirmed _ -> failed(new Failure("the lease ran out before it was confirmed"));
            }
        }

        private void askForFence(Consumer<LockTable> command) {
            copy.command(command, fence -> take(call.onFence(Results.valueOf(fence, Long.class), process.nowNanos())),
                    this::failed);
        }

        private void look(LockTable.@Nullable Holder holder) {
            if (holder == null) {
                take(call.onHolder(null, process.nowNanos()));
                return;
            }
            copy.local(table -> table.silentMillis(key, holder.fence(), holder.renewals()),
                    silent -> take(call.onHolder(new SilenceTimers.Holding(holder.fence(), holder.renewals(),
                            holder.leaseMillis(), Results.valueOf(silent, Long.class)), process.nowNanos())),
                    this::failed);
        }

        private void failed(Failure why) {
            process.note("has not got " + key + ": " + why.getMessage());
            if (call.number() != 0) {
                withdraw(key, call.number());
            }
            ended.accept(Optional.empty());
        }
    }
}
