package io.synod.node.policy.ownership;

import io.synod.learner.session.ConsumerState;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ConsumerCommand;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;

/** The calls that change a consumer whoever owns it (rules W5, W6 and W9). */
@Deterministic
public final class OperatorCalls {

    /** An owner that handles values stores its position each second, so a sound one moves within this time. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private OperatorCalls() {}

    /**
     * Returns for how long the owner must stay at its position before it yields to a move forwards without an epoch;
     * {@link Long#MAX_VALUE} if it does not yield (rule W9). An idle reader without epochs moves to the start of an
     * instance, and an idle owner must not yield to that.
     */
    public static long graceNanos(AtomicAppend.Move move, ConsumerState state) {
        if (state.fence() == 0 || !state.position().equals(move.from())) {
            return Long.MAX_VALUE;
        }
        ConsumerFault fault = state.fault();
        if (fault != null && !fault.position().isBefore(move.from()) && fault.position().isBefore(move.to())) {
            return 0;
        }
        return move.to().index() > 0 ? GRACE_NANOS : Long.MAX_VALUE;
    }

    /**
     * Ends the epoch of an owner that yields to a move, and takes the fence off. The position and the generation stay,
     * so nothing is lost if the move's next attempt never comes.
     */
    public static ConsumerCall makeWay(AtomicAppend.Move move, long waitedNanos) {
        return (seen, hasWritten) -> hasWritten || waitedNanos < graceNanos(move, seen.state())
                ? new ConsumerCall.Done()
                : seen.command(new ConsumerCommand.Skip(seen.state().skipped()), seen.moveTo(move.from(), 0));
    }

    /** Creates or moves a consumer, or deletes it for {@link LogPosition#NOWHERE}. */
    public static ConsumerCall reset(LogPosition position) {
        return (seen, hasWritten) -> {
            if (hasWritten) {
                return new ConsumerCall.Done();
            }
            if (position.isNowhere() && !seen.state().exists()) {
                return missing(seen);
            }
            return seen.lacksRoom() ? seen.noRoom()
                    : seen.command(new ConsumerCommand.Reset(), seen.moveTo(position, 0));
        };
    }

    /**
     * Moves a consumer past the value at which it is stuck, or forgets a parked value. The caller names the value, so a
     * repeated call skips no second one.
     */
    public static ConsumerCall skip(LogPosition value) {
        return (seen, hasWritten) -> {
            ConsumerState state = seen.state();
            if (state.hasParked(value)) {
                return seen.command(new ConsumerCommand.Unpark(0, value));
            }
            if (hasWritten || state.skipped().equals(value)) {
                return new ConsumerCall.Done();
            }
            if (!state.exists()) {
                return missing(seen);
            }
            if (isElsewhere(state, value)) {
                return seen.refusal(Refusal.CONFLICT, "is not stuck at " + value + ", and has not parked it");
            }
            return seen.command(new ConsumerCommand.Skip(value),
                    seen.moveTo(new LogPosition(value.instance(), value.index() + 1), 0));
        };
    }

    private static boolean isElsewhere(ConsumerState state, LogPosition value) {
        ConsumerFault fault = state.fault();
        return fault == null || !fault.position().equals(value) || value.isBefore(state.position());
    }

    /** Has the owner try a parked value again, or all of them for {@link LogPosition#NOWHERE}. */
    public static ConsumerCall retry(LogPosition value) {
        return (seen, hasWritten) -> {
            ConsumerState state = seen.state();
            if (hasWritten) {
                return new ConsumerCall.Done();
            }
            if (value.isNowhere() ? !state.parked().isEmpty() : state.hasParked(value)) {
                return seen.command(new ConsumerCommand.Retry(value));
            }
            return !state.exists() ? missing(seen) : seen.refusal(Refusal.CONFLICT,
                    "has parked no value" + (value.isNowhere() ? "" : " at " + value));
        };
    }

    private static ConsumerCall.Step missing(ConsumerCall.Seen seen) {
        return new ConsumerCall.Refuse(Refusal.NOT_FOUND, "there is no consumer '" + seen.state().name() + "'");
    }
}
