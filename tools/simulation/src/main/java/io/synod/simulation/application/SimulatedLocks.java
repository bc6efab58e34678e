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
import io.synod.lock.internal.ProcessNames;
import io.synod.lock.internal.SilenceTimers;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes the steps of acquisitions and renews leases in a simulated process, as {@link Locks} does in production. */
final class SimulatedLocks {

    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long WITHDRAWAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final SimulatedProcess process;
    private final SimulatedCopy<LockTable> copy;
    private final long id;
    private final SilenceTimers silenceTimers = new SilenceTimers();
    private final Pollers pollers = new Pollers();

    /** Holds the grants that requests wait for, by the requests' numbers. */
    private final Map<Long, CompletableFuture<Long>> turns = new TreeMap<>();

    /** Holds the numbers of the waiting requests that have taken a lock from a silent holder. */
    private final Set<Long> expirers = new HashSet<>();

    private long numbers;
    private boolean isEnded;

    /** Counts the calls, withdrawals and releases that have no outcome yet. */
    private int openWork;

    /** Counts the commands that have failed, and so may have left a request in the table. */
    private int failures;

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
            for (Pollers.Request unwanted : pollers.takeGranted(holder.number())) {
                openWork++;
                process.after(0, () -> {
                    release(unwanted.key(), holder.fence());
                    openWork--;
                });
            }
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
        send(table -> table.leave(key, id, number), result -> {
            long fence = Results.valueOf(result, Long.class);
            if (fence != 0) {
                release(key, fence);
            }
        });
    }

    private void send(Consumer<LockTable> command, Consumer<CallResult> done) {
        openWork++;
        copy.command(command, result -> {
            done.accept(result);
            openWork--;
        }, _ -> {
            failures++;
            openWork--;
        });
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
        send(table -> table.release(key, fence), _ -> {});
    }

    void close(Runnable closed) {
        isEnded = true;
        List.copyOf(turns.values()).forEach(turn -> turn.complete(0L));
        closeOnceWithdrawn(process.nowNanos() + WITHDRAWAL_NANOS_MAX, closed);
    }

    private void closeOnceWithdrawn(long endNanos, Runnable closed) {
        withdraw(pollers.takeAll());
        if (openWork > 0 && process.nowNanos() - endNanos < 0) {
            process.after(RENEWAL_NANOS, () -> closeOnceWithdrawn(endNanos, closed));
        } else if (openWork > 0 || failures > 0 || numbers == 0) {
            copy.close(closed);
        } else {
            copy.local(table -> table.list(null), listed -> {
                requireNoPlace(Results.valueOf(listed, List.class));
                copy.close(closed);
            }, _ -> copy.close(closed));
        }
    }

    private void requireNoPlace(List<?> listed) {
        String own = ProcessNames.unnamed(id);
        listed.stream().map(LockTable.Listed.class::cast).forEach(lock -> process.shared().checks().that(
                !lock.holder().equals(own) && !lock.waiters().contains(own), "locks",
                "%s has closed its locks, and still has a place at %s", process, lock.key()));
    }

    /** @param ended takes the lease, or nothing if the lock did not become free in time or the call has failed */
    void tryAcquire(String key, long waitNanos, long leaseMillis, Consumer<Optional<Held>> ended) {
        Acquisition call = new Acquisition(key, leaseMillis, waitNanos, silenceTimers, pollers, () -> ++numbers,
                process.nowNanos());
        openWork++;
        new Acquiring(key, waitNanos > 0, call, result -> {
            openWork--;
            ended.accept(result);
        }).take(call.begin(process.nowNanos()));
    }

    /** One call that acquires a lock. */
    private final class Acquiring {
        private final String key;
        private final boolean waits;
        private final Acquisition call;
        private final Consumer<Optional<Held>> ended;

        Acquiring(String key, boolean waits, Acquisition call, Consumer<Optional<Held>> ended) {
            this.key = key;
            this.waits = waits;
            this.call = call;
            this.ended = ended;
        }

        void take(Step step) {
            if (isEnded && !(step instanceof Step.TimedOut)) {
                giveUp("the locks were closed");
                return;
            }
            CompletableFuture<Long> turn = turns.computeIfAbsent(call.number(), _ -> new CompletableFuture<>());
            switch (step) {
                case Step.Acquire(long number, long leaseMillis, boolean waits) ->
                        askForFence(table -> table.acquire(key, id, number, leaseMillis, waits));
                case Step.Look(boolean isLinearizable) -> query(isLinearizable, table -> table.holder(key),
                        holder -> look(Results.nullableValueOf(holder, LockTable.Holder.class)), this::failed);
                case Step.AskAhead(long number) -> copy.local(table -> table.ahead(key, id, number),
                        ahead -> take(call.onAhead(waitersIn(ahead), process.nowNanos())), this::failed);
                case Step.Expire expire -> expire(expire);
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

        private void expire(Step.Expire step) {
            int failuresBefore = failures;
            for (LockTable.Waiter waiter : step.silent()) {
                copy.command(table -> table.leave(key, waiter.process(), waiter.number()), _ -> {}, _ -> failures++);
            }
            copy.command(table -> table.expire(key, step.fence(), step.renewals()), result -> {
                if (waits && Results.valueOf(result, Boolean.class) && failures == failuresBefore) {
                    process.shared().checks().that(expirers.add(call.number()), "locks",
                            "%s has waited for two leases of %s to run out with one request", process, key);
                }
                take(call.onExpired(process.nowNanos()));
            }, this::failed);
        }

        private static List<LockTable.Waiter> waitersIn(CallResult result) {
            List<?> waiters = Results.valueOf(result, List.class);
            return waiters.stream().map(LockTable.Waiter.class::cast).toList();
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
            failures++;
            giveUp(why.getMessage());
        }

        private void giveUp(@Nullable String why) {
            process.note("has not got " + key + ": " + why);
            if (call.number() != 0) {
                withdraw(key, call.number());
            }
            ended.accept(Optional.empty());
        }
    }
}
