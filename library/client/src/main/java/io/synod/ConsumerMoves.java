package io.synod;

import io.synod.internal.read.ClaimKeeper;
import io.synod.internal.read.ClaimMachine;
import io.synod.internal.read.ConsumerMachine;
import io.synod.internal.read.ConsumerMachine.Step;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.ConsumerPace;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Appends the moves that a claim's {@link ConsumerMachine} decides. One thread at a time moves. */
final class ConsumerMoves<T> {

    final ConsumerMachine<LogPosition> machine;
    private final Log<T> log;
    private final String name;
    private final ClaimKeeper keeper;
    private volatile long epoch;
    private boolean hasDroppedEpoch;
    private volatile @Nullable Position stored;

    /** The log of the newest position. It has the earlier positions too, since the reader has come from those. */
    private String logName = LogId.UNKNOWN.toString();

    ConsumerMoves(Log<T> log, String name, ClaimKeeper keeper, @Nullable Position stored) {
        this.log = log;
        this.name = name;
        this.keeper = keeper;
        this.epoch = keeper.ask(ClaimMachine::epoch);
        this.stored = stored;
        this.machine = new ConsumerMachine<>(stored == null ? null : Log.placeOf(stored), place -> place,
                new ConsumerPace(System.nanoTime()), System.nanoTime());
    }

    @Nullable
    Position stored() {
        return stored;
    }

    /** Returns a position as the machine takes it, and remembers its log for the next move. */
    LogPosition admit(Position position) {
        logName = position.log();
        return Log.placeOf(position);
    }

    void moveTo(@Nullable Position to) {
        complete(machine.moveTo(to == null ? LogPosition.NOWHERE : admit(to), System.nanoTime()));
    }

    void reached(Position next, boolean hasHandled) {
        complete(machine.onPassed(admit(next), hasHandled, System.nanoTime()));
    }

    /** Stores the position after the last value that was handled. */
    void finish() {
        complete(machine.finish(System.nanoTime()));
    }

    private void complete(Step<LogPosition> first) {
        Step<LogPosition> step = first;
        while (step instanceof Step.Move<LogPosition> move) {
            step = attempt(move, Append.empty());
        }
    }

    /** Appends a move together with a result. In place of returning {@link Step.Fail}, it throws the failure. */
    Step<LogPosition> attempt(Step.Move<LogPosition> move, Append<? extends T> result) {
        LockSupport.parkNanos(move.pauseNanos());
        Position to = move.to().isNowhere() ? null : new Position(logName, move.to().instance(), move.to().index());
        if (epoch != 0 && result.moves.size() == StreamLimits.MOVES_MAX - 1) {
            dropEpoch();
        }
        try {
            log.append(result.moving(name, stored, to, epoch)).join();
            stored = to;
            return machine.onMoved(System.nanoTime());
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof SynodException failure)) {
                throw e;
            }
            Step<LogPosition> next = failed(failure);
            if (next instanceof Step.Fail<LogPosition>) {
                throw failure;
            }
            stored = move.to().equals(machine.stored()) ? to : stored;
            return next;
        }
    }

    /** An epoch takes the room of a move, and clients of protocol level 4 read no append with more (rule W10). */
    private void dropEpoch() {
        if (!keeper.dropEpoch()) {
            throw onFenced(stored);
        }
        epoch = 0;
        hasDroppedEpoch = true;
    }

    /** Returns whether the consumer was released for a result, so that the next value needs a new claim. */
    boolean hasDroppedEpoch() {
        return hasDroppedEpoch;
    }

    private Step<LogPosition> failed(SynodException failure) {
        boolean isStopping = keeper.isStopping() || Thread.currentThread().isInterrupted();
        if (failure instanceof ConflictException conflicts) {
            for (ConflictException.Conflict conflict : conflicts.conflicts()) {
                if (conflict.kind() == ConflictException.Kind.CONSUMER && conflict.name().equals(name)) {
                    if (conflicts.isFenced(name)) {
                        throw onFenced(conflict.actual());
                    }
                    return machine.onMovedElsewhere(Log.placeOf(conflict.actual()), System.nanoTime());
                }
            }
            return machine.onConditionFailed(isStopping, System.nanoTime());
        }
        boolean isUnknown = failure instanceof UnknownOutcomeException;
        if (isUnknown || failure instanceof RefusedException refused
                && refused.reason() == RefusedException.Reason.UNAVAILABLE) {
            Step<LogPosition> next = machine.onUnavailable(isUnknown, isStopping);
            if (machine.isWarningDue()) {
                LogConsumer.warn("the consumer '" + name + "' cannot store its position, and tries again: "
                        + failure.getMessage());
            }
            return next;
        }
        throw failure;
    }

    /** Marks the claim as lost, and returns the exception that says so. Any thread may call it. */
    ConflictException onFenced(@Nullable Position actual) {
        keeper.onFenced();
        return ConflictException.ofEndedEpoch(name, stored, actual,
                epoch == 0 ? "is owned by another process, and this one has no epoch"
                        : "is no longer owned at the epoch " + epoch + ": another process has taken it over, or an"
                                + " operator has reset it, deleted it or skipped a value");
    }
}
