package io.synod;

import io.synod.consumer.LogCursor;
import io.synod.internal.read.ClaimKeeper;
import io.synod.internal.read.ClaimMachine;
import io.synod.protocol.stream.StreamLimits;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Appends the moves of one claim. One thread at a time moves. */
final class ConsumerMoves<T> extends LogCursor<Position> {

    /** What the handler has returned for the present value. */
    @Nullable
    Append<? extends T> result;
    private final Log<T> log;
    private final String name;
    private final ClaimKeeper keeper;
    private volatile long epoch;
    private boolean hasDroppedEpoch;

    ConsumerMoves(Log<T> log, String name, ClaimKeeper keeper, @Nullable Position stored) {
        super(stored, Log::placeOf, Timing.EACH_SECOND, System::nanoTime);
        this.log = log;
        this.name = name;
        this.keeper = keeper;
        this.epoch = keeper.ask(ClaimMachine::epoch);
    }

    @Override
    protected boolean hasResult() {
        return result != null;
    }

    @Override
    protected Attempt append(@Nullable Position to, boolean withResult) {
        Append<? extends T> append = withResult ? Objects.requireNonNull(result) : Append.empty();
        if (epoch != 0 && append.moves.size() == StreamLimits.MOVES_MAX - 1) {
            dropEpoch();
        }
        try {
            log.append(append.moving(name, stored(), to, epoch)).join();
            return new Moved();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SynodException failure) {
                return failed(failure);
            }
            throw e;
        }
    }

    @Override
    protected boolean isStopping() {
        return keeper.isStopping() || Thread.currentThread().isInterrupted();
    }

    @Override
    protected void pause(long nanos) {
        LockSupport.parkNanos(nanos);
    }

    @Override
    protected void warn(RuntimeException e) {
        LogConsumer.warn("the consumer '" + name + "' cannot store its position, and tries again: " + e.getMessage());
    }

    /** An epoch takes the room of a move, and clients of protocol level 4 read no append with more (rule W10). */
    private void dropEpoch() {
        if (!keeper.dropEpoch()) {
            throw onFenced(stored());
        }
        epoch = 0;
        hasDroppedEpoch = true;
    }

    /** Returns whether the consumer was released for a result, so that the next value needs a new claim. */
    boolean hasDroppedEpoch() {
        return hasDroppedEpoch;
    }

    private Attempt failed(SynodException failure) {
        if (failure instanceof ConflictException conflicts) {
            for (ConflictException.Conflict conflict : conflicts.conflicts()) {
                if (conflict.kind() == ConflictException.Kind.CONSUMER && conflict.name().equals(name)) {
                    if (conflicts.isFenced(name)) {
                        throw onFenced(conflict.actual());
                    }
                    return new Elsewhere(Log.placeOf(conflict.actual()), failure);
                }
            }
            return new ConditionFailed();
        }
        boolean isUnknown = failure instanceof UnknownOutcomeException;
        if (isUnknown || failure instanceof RefusedException refused
                && refused.reason() == RefusedException.Reason.UNAVAILABLE) {
            return new Unavailable(isUnknown, failure);
        }
        throw failure;
    }

    /** Marks the claim as lost, and returns the exception that says so. Any thread may call it. */
    ConflictException onFenced(@Nullable Position actual) {
        keeper.onFenced();
        return ConflictException.ofEndedEpoch(name, stored(), actual,
                epoch == 0 ? "is owned by another process, and this one has no epoch"
                        : "is no longer owned at the epoch " + epoch + ": another process has taken it over, or an"
                                + " operator has reset it, deleted it or skipped a value");
    }
}
