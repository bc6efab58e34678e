package io.synod.lock.internal;

import io.synod.role.Deterministic;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps of one call that acquires a lock. Each method takes the result of the last step and returns the
 * next step. If a step fails, the caller withdraws the request with the present {@link #number}. All times are of one
 * monotonic clock.
 *
 * <p>Asking again for a lock that is still held writes nothing to the log. A call that does not wait reads the holder
 * first. A call that waits takes over the request that {@link Pollers} has kept from the call before.
 *
 * <p>When a lease runs out, the first waiter that lives takes the lock. Each waiter gives those before it a grace in
 * which to do that, and then removes them from the queue. So dead waiters cost one lease together, although waiters
 * write no sign of life. A waiter that was only slow finds itself removed, and asks again.
 */
@Deterministic
public final class Acquisition {

    private static final long LOOK_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LOOK_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** Without this limit, a call would never return for a lease that is shorter than a round trip. */
    private static final int CONFIRMATIONS_MAX = 3;

    /**
     * A poller's request asks for no longer a lease, and the call extends the lease when it gets the lock. So a process
     * that ends between two calls does not block the lock for a lease of hours.
     */
    private static final long POLLER_LEASE_MILLIS_MAX = 10_000;

    /** A waiter's grace approaches this time, or a fifth of a shorter lease, the more requests are before it. */
    private static final long GRACE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private static final int GRACES_IN_LEASE = 5;

    /** What the caller does next. */
    public sealed interface Step {

        /** Runs the command {@code acquire}, for {@link #onFence}. */
        record Acquire(long number, long leaseMillis, boolean waits) implements Step {}

        /** Reads the lock's holder from this process's copy, for {@link #onHolder}. */
        record Look(boolean isLinearizable) implements Step {}

        /** Asks this process's copy for the requests before this one, for {@link #onAhead}. */
        record AskAhead(long number) implements Step {}

        /** Runs the command {@code leave} for each silent request, and then {@code expire}, for {@link #onExpired}. */
        record Expire(long fence, long renewals, List<LockTable.Waiter> silent) implements Step {}

        /** Waits so long at most for this process's copy to grant the request, for {@link #onAwaited}. */
        record Await(long nanos) implements Step {}

        /** Asks this process's copy whether the request is in the queue, for {@link #onQueued}. */
        record AskQueued(long number) implements Step {}

        /** Makes the linearizable query {@code mayKeepPlace}, for {@link #onQueued}. */
        record AskPlace(long number) implements Step {}

        /** Runs the command {@code leave}, for {@link #onFence}. */
        record Leave(long number) implements Step {}

        /** Runs the command {@code renew}, for {@link #onRenewed}. */
        record Renew(long fence, LeaseTerm.Renewal renewal) implements Step {}

        /** Ends the call with the lock. */
        record Granted(long fence, LeaseTerm term) implements Step {}

        /** Ends the call without the lock, which has not become free in time. */
        record TimedOut() implements Step {}

        /** Fails the call, because the lease ran out each time before the cluster had confirmed it. */
        record Unconfirmed() implements Step {}
    }

    private final String key;
    private final long leaseMillis;
    private final boolean waits;
    private final long deadlineNanos;
    private final SilenceTimers silenceTimers;
    private final Pollers pollers;
    private final LongSupplier numbers;

    private long number;
    private long sentNanos;
    private long requestedMillis;
    private boolean isPolling;
    private long pauseNanos;
    /** Whether an earlier call has made the present request. */
    private boolean isInherited;
    private boolean isFirstAnswer;
    private SilenceTimers.@Nullable Holding lapsed;
    private long fence;
    private @Nullable LeaseTerm term;
    private int confirmations;

    /**
     * @param waitNanos how long the call waits for the lock; from 0 to half of the greatest number
     * @param numbers gives each request of the process a positive number of its own
     */
    public Acquisition(String key, long leaseMillis, long waitNanos, SilenceTimers silenceTimers, Pollers pollers,
            LongSupplier numbers, long nowNanos) {
        this.key = key;
        this.leaseMillis = leaseMillis;
        this.waits = waitNanos > 0;
        this.deadlineNanos = nowNanos + waitNanos;
        this.silenceTimers = silenceTimers;
        this.pollers = pollers;
        this.numbers = numbers;
    }

    /** Returns the number of the present request; 0 if the call has made none. */
    public long number() {
        return number;
    }

    /** Returns the first step of the call. */
    public Step begin(long nowNanos) {
        Pollers.Pause pause = pollers.resume(key);
        if (pause != null && waits) {
            isPolling = true;
            pauseNanos = nowNanos - pause.beganNanos();
        }
        Pollers.Request kept = pause == null ? null : pause.kept();
        if (kept == null) {
            return !waits && silenceTimers.wasHeld(key) ? new Step.Look(true) : request(nowNanos);
        }
        number = kept.number();
        sentNanos = kept.sentNanos();
        requestedMillis = kept.leaseMillis();
        isInherited = true;
        // A call that does not wait must not be refused because its own process's request has just got the lock.
        return waits ? new Step.AskPlace(number) : new Step.Leave(number);
    }

    private Step request(long nowNanos) {
        number = isPolling ? -numbers.getAsLong() : numbers.getAsLong();
        sentNanos = nowNanos;
        isFirstAnswer = true;
        isInherited = false;
        requestedMillis = isPolling ? Math.min(leaseMillis, POLLER_LEASE_MILLIS_MAX) : leaseMillis;
        return new Step.Acquire(number, requestedMillis, waits);
    }

    /** The lock was not granted, or was granted and lost again before this process learned of the grant. */
    private Step again(long nowNanos) {
        if (isInherited || nowNanos - deadlineNanos < 0) {
            return request(nowNanos);
        }
        if (waits) {
            pollers.onLeft(key, nowNanos);
        }
        return new Step.TimedOut();
    }

    /** Takes the fencing number that a command has returned; 0 if the request does not have the lock. */
    public Step onFence(long granted, long nowNanos) {
        boolean looks = isFirstAnswer;
        isFirstAnswer = false;
        if (granted != 0) {
            return grant(granted, nowNanos);
        }
        return looks ? new Step.Look(false) : again(nowNanos);
    }

    /** Takes the holder; null if the lock is free. A holder that was silent for its whole lease loses the lock. */
    public Step onHolder(SilenceTimers.@Nullable Holding holder, long nowNanos) {
        if (holder == null) {
            silenceTimers.forget(key);
            return afterLook(0, nowNanos);
        }
        long leftNanos = silenceTimers.leftNanos(key, holder, nowNanos);
        if (leftNanos > 0) {
            return afterLook(leftNanos, nowNanos);
        }
        lapsed = holder;
        return new Step.AskAhead(number);
    }

    /** Takes the requests before this one in the queue of a lock whose lease has run out. */
    public Step onAhead(List<LockTable.Waiter> ahead, long nowNanos) {
        SilenceTimers.Holding holder = Objects.requireNonNull(lapsed);
        long mostNanos =
                Math.min(GRACE_NANOS_MAX, TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()) / GRACES_IN_LEASE);
        // The grace grows with the place, so that of two living waiters the earlier one acts first.
        long leftNanos = mostNanos * ahead.size() / (ahead.size() + 1) - silenceTimers.overdueNanos(key, nowNanos);
        return leftNanos > 0 ? afterLook(leftNanos, nowNanos)
                : new Step.Expire(holder.fence(), holder.renewals(), ahead);
    }

    /** Says that {@link Step.Expire} has run, whether or not it took the lock from the holder. */
    public Step onExpired(long nowNanos) {
        return afterLook(0, nowNanos);
    }

    private Step afterLook(long leaseLeftNanos, long nowNanos) {
        if (!waits) {
            if (leaseLeftNanos > 0) {
                return new Step.TimedOut();
            }
            return number == 0 ? request(nowNanos) : new Step.Acquire(number, requestedMillis, false);
        }
        long leftNanos = deadlineNanos - nowNanos;
        if (leftNanos <= 0 && isPolling && leaseLeftNanos > 0) {
            pollers.keep(new Pollers.Request(key, number, requestedMillis, sentNanos), pauseNanos, nowNanos);
            return new Step.TimedOut();
        }
        return leftNanos <= 0 ? new Step.Leave(number)
                : new Step.Await(Math.min(leftNanos, Math.clamp(leaseLeftNanos, LOOK_NANOS_MIN, LOOK_NANOS_MAX)));
    }

    /** Takes the fencing number that the copy has granted the request; 0 if it has granted none. */
    public Step onAwaited(long granted, long nowNanos) {
        return granted == 0 ? new Step.AskQueued(number) : grant(granted, nowNanos);
    }

    /**
     * Takes whether the request is in the queue. If the request has left the queue and no grant was reported, the copy
     * may have skipped the grant by loading a snapshot. The command {@code leave} then returns the fencing number.
     */
    public Step onQueued(boolean isQueued) {
        return isQueued ? new Step.Look(false) : new Step.Leave(number);
    }

    /**
     * The lease counts from the request, because this process cannot tell when the lock was granted. After a long wait,
     * little or nothing of that lease is left, so it is renewed first. So is a lease that counts from before this call,
     * or that has another length than the caller wants.
     */
    private Step grant(long granted, long nowNanos) {
        LeaseTerm begun = new LeaseTerm(sentNanos, requestedMillis);
        fence = granted;
        term = begun;
        confirmations = 0;
        boolean renews = isInherited || requestedMillis != leaseMillis || begun.isRenewalDue(nowNanos);
        return renews ? confirm(begun, nowNanos) : hold(begun);
    }

    private Step confirm(LeaseTerm begun, long nowNanos) {
        return confirmations++ < CONFIRMATIONS_MAX ? new Step.Renew(fence, begun.renew(leaseMillis, nowNanos))
                : new Step.Unconfirmed();
    }

    private Step hold(LeaseTerm begun) {
        silenceTimers.forget(key);
        return new Step.Granted(fence, begun);
    }

    /** Takes the answer to {@link Step.Renew}, which says whether the lock was still held. */
    public Step onRenewed(LeaseTerm.Renewal renewal, boolean wasHeld, long nowNanos) {
        LeaseTerm begun = Objects.requireNonNull(term);
        begun.onRenewed(renewal, wasHeld);
        if (!wasHeld) {
            return again(nowNanos);
        }
        return begun.remainingNanos(nowNanos) > 0 ? hold(begun) : confirm(begun, nowNanos);
    }
}
