package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Decides when a copy whose code is ahead of the active version activates its own. It proposes that version in the log,
 * and activates it if no copy objects in time. A timely objection may stand behind a backlog, so after the wait the
 * copy proposes once more, and reads the log up to that second proposal. The wait is only a courtesy: a copy that
 * objects too late stops at the activation.
 */
@Deterministic
final class Rollout {

    /** Running copies have so long to object. */
    static final long OBJECTIONS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RETRY_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** A proposal or an activation that is not in the log after so long is taken for lost. */
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** What the copy is to do now. */
    enum Step {
        NONE, PROPOSE, ACTIVATE
    }

    private enum State {
        IDLE, PROPOSED, AWAITING_OBJECTIONS, CATCHING_UP, CAUGHT_UP, TRYING, ACTIVATING
    }

    private final boolean isAutomatic;
    private final Consumer<CopyEffect> out;
    /** Holds the numbers of the calls that wait for the activation. */
    private final List<Long> requests = new ArrayList<>();
    private State state = State.IDLE;
    private long dueNanos;
    private long retryNanos = RETRY_NANOS_MIN;
    private boolean wasRefused;

    Rollout(boolean isAutomatic, long nowNanos, Consumer<CopyEffect> out) {
        this.out = out;
        this.isAutomatic = isAutomatic;
        this.dueNanos = nowNanos;
    }

    /** Takes a call that asks for the activation. The call fails if the activation is refused. */
    void request(long number) {
        requests.add(number);
    }

    /** Returns whether calls should wait, since the version may be activated in a moment. */
    boolean isUndecided() {
        return isAutomatic && !wasRefused;
    }

    /** @param isAhead whether the code is still ahead of the active version */
    Step next(boolean isAhead, long nowNanos) {
        boolean isDue = nowNanos - dueNanos >= 0;
        if (!isAhead) {
            requests.forEach(number -> out.accept(new CopyEffect.Answer(number, new CallResult(null, null))));
            requests.clear();
            state = State.IDLE;
        } else if (state == State.IDLE && (!requests.isEmpty() || isAutomatic && isDue)) {
            enter(State.PROPOSED, nowNanos + LOST_NANOS);
            return Step.PROPOSE;
        } else if (state == State.AWAITING_OBJECTIONS && isDue) {
            enter(State.CATCHING_UP, nowNanos + LOST_NANOS);
            return Step.PROPOSE;
        } else if (state == State.CAUGHT_UP) {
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

    /** Says that this copy has read one of its own proposals in the log. */
    void onProposed(long nowNanos) {
        if (state == State.PROPOSED) {
            enter(State.AWAITING_OBJECTIONS, nowNanos + OBJECTIONS_NANOS);
        } else if (state == State.CATCHING_UP) {
            state = State.CAUGHT_UP;
        }
    }

    /**
     * Says that the trial of {@link Step#ACTIVATE} has passed, and returns whether the activation is to be submitted.
     */
    boolean onTried(long nowNanos) {
        if (state != State.TRYING) {
            return false;
        }
        enter(State.ACTIVATING, nowNanos + LOST_NANOS);
        return true;
    }

    /** Says that a copy objects to this copy's proposal. */
    void onObjection(long nowNanos) {
        if (state == State.AWAITING_OBJECTIONS || state == State.CATCHING_UP || state == State.CAUGHT_UP
                || state == State.TRYING) {
            refuse(new Failure.NotActive(
                    "a process with an older version still runs a copy; the version is not activated"), nowNanos);
        }
    }

    /** Says that an activation of another version came first, so that this one is proposed again. */
    void onOtherActivation(long nowNanos) {
        enter(State.IDLE, nowNanos);
    }

    /** Gives the present attempt up. */
    void refuse(Failure why, long nowNanos) {
        requests.forEach(number -> out.accept(new CopyEffect.Fail(number, why)));
        requests.clear();
        wasRefused = true;
        enter(State.IDLE, nowNanos + retryNanos);
        retryNanos = Math.min(RETRY_NANOS_MAX, 2 * retryNanos);
    }
}
