package io.synod.internal.replicate;

import io.synod.internal.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a copy whose code is ahead of the active version activates its own. It proposes that version in the log, and activates
 * it if no copy objects in time. A timely objection may stand behind a backlog, so after the wait the copy proposes once more, and reads
 * the log up to that second proposal. The wait is only a courtesy: a copy that objects too late stops at the activation. Thread-safe.
 */
final class Rollout {

    /** Running copies have so long to object. */
    static final long OBJECTIONS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RETRY_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** A proposal or an activation that is not in the log after so long is taken for lost. */
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** What the copy is to do now. */
    enum Step {
        NONE, PROPOSE, CATCH_UP, ACTIVATE
    }

    private enum State {
        IDLE, PROPOSED, AWAITING_OBJECTIONS, CATCHING_UP, TRYING, ACTIVATING
    }

    private final boolean isAutomatic;
    private final List<CompletableFuture<Void>> requests = new ArrayList<>();
    private State state = State.IDLE;
    private CompletableFuture<?> caughtUp = new CompletableFuture<>();
    private long dueNanos;
    private long retryNanos = RETRY_NANOS_MIN;
    private boolean wasRefused;

    Rollout(boolean isAutomatic, long nowNanos) {
        this.isAutomatic = isAutomatic;
        this.dueNanos = nowNanos;
    }

    /** Asks for the activation. The future fails with a {@link Failure} if it is refused. */
    synchronized CompletableFuture<Void> request() {
        requests.add(new CompletableFuture<>());
        return requests.getLast();
    }

    /** Returns whether calls should wait, since the version may be activated in a moment. */
    synchronized boolean isUndecided() {
        return isAutomatic && !wasRefused;
    }

    /** @param isAhead whether the code is still ahead of the active version */
    synchronized Step next(boolean isAhead, long nowNanos) {
        boolean isDue = nowNanos - dueNanos >= 0;
        if (!isAhead) {
            requests.forEach(request -> request.complete(null));
            requests.clear();
            state = State.IDLE;
        } else if (state == State.IDLE && (!requests.isEmpty() || isAutomatic && isDue)) {
            enter(State.PROPOSED, nowNanos + LOST_NANOS);
            return Step.PROPOSE;
        } else if (state == State.AWAITING_OBJECTIONS && isDue) {
            enter(State.CATCHING_UP, nowNanos + LOST_NANOS);
            caughtUp = new CompletableFuture<>();
            return Step.CATCH_UP;
        } else if (state == State.CATCHING_UP && caughtUp.state() == Future.State.SUCCESS) {
            enter(State.TRYING, nowNanos + LOST_NANOS);
            return Step.ACTIVATE;
        } else if (state != State.IDLE && isDue) {
            refuse(new Failure.OutcomeUnknown("the cluster has not answered; the version may still be activated"),
                    nowNanos);
        }
        return Step.NONE;
    }

    private void enter(State next, long untilNanos) {
        state = next;
        dueNanos = untilNanos;
    }

    /** Says that this copy's proposal is in the log. */
    synchronized void onProposed(long nowNanos) {
        if (state == State.PROPOSED) {
            enter(State.AWAITING_OBJECTIONS, nowNanos + OBJECTIONS_NANOS);
        }
    }

    /** Answers {@link Step#CATCH_UP} with a future that is completed once the copy has applied its second proposal. */
    synchronized void onCatchingUp(CompletableFuture<?> applied) {
        caughtUp = applied;
    }

    /** Says that the trial of {@link Step#ACTIVATE} has passed, and returns whether the activation is to be submitted. */
    synchronized boolean onTried(long nowNanos) {
        if (state != State.TRYING) {
            return false;
        }
        enter(State.ACTIVATING, nowNanos + LOST_NANOS);
        return true;
    }

    /** Says that a copy objects to this copy's proposal. */
    synchronized void onObjection(long nowNanos) {
        if (state == State.AWAITING_OBJECTIONS || state == State.CATCHING_UP || state == State.TRYING) {
            refuse(new Failure.NotActive(
                    "a process with an older version still runs a copy; the version is not activated"), nowNanos);
        }
    }

    /** Says that an activation of another version came first, so that this one is proposed again. */
    synchronized void onOtherActivation(long nowNanos) {
        enter(State.IDLE, nowNanos);
    }

    /** Gives the present attempt up. */
    synchronized void refuse(Failure why, long nowNanos) {
        requests.forEach(request -> request.completeExceptionally(why));
        requests.clear();
        wasRefused = true;
        enter(State.IDLE, nowNanos + retryNanos);
        retryNanos = Math.min(RETRY_NANOS_MAX, 2 * retryNanos);
    }
}
