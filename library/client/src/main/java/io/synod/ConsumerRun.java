package io.synod;

import io.synod.internal.read.ConsumerMachine;
import io.synod.internal.read.ConsumerMachine.Step;
import io.synod.protocol.LogPosition;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Takes the steps that a {@link ConsumerMachine} decides during one claim, on the calling thread. */
final class ConsumerRun<T> {

    private final ConsumerClaim<T> claim;
    private final ConsumerMachine<LogPosition> machine;
    private final LogReader<T> reader;
    private final Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> handler;
    private @Nullable StreamEntry<byte[]> entry;
    private @Nullable Append<? extends T> result;
    private boolean hasHandlerFailed;

    ConsumerRun(ConsumerClaim<T> claim,
            Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> handler) {
        this.claim = claim;
        this.machine = claim.moves.machine;
        this.reader = claim.follow(claim.position());
        this.handler = handler;
    }

    /** Returns why the claim is lost; null if the run was asked to stop, or needs a new claim. */
    @Nullable
    ConflictException toTheEnd() throws InterruptedException {
        try {
            follow();
            return null;
        } catch (InterruptedException e) {
            claim.keeper.stop();
            store(unstored -> LogConsumer.warn("the consumer '" + claim.name()
                    + "' is interrupted, and cannot store its position: " + unstored.getMessage()));
            throw e;
        } catch (RuntimeException e) {
            if (!hasHandlerFailed && e instanceof ConflictException conflict && claim.isLost()) {
                return conflict;
            }
            if (!hasHandlerFailed && !claim.keeper.isStopping() && !Thread.currentThread().isInterrupted()) {
                // If a result is refused, for its size for example, an operator can skip the value that it is for.
                claim.failed(result == null ? null : entry, e, 1);
            }
            if (!(e instanceof SynodException)) {
                store(e::addSuppressed);
            }
            throw e;
        }
    }

    private void store(Consumer<SynodException> onFailure) {
        try {
            claim.moves.finish();
        } catch (SynodException e) {
            onFailure.accept(e);
        }
    }

    private void follow() throws InterruptedException {
        Step<LogPosition> step = machine.start();
        while (!(step instanceof Step.End<LogPosition>)) {
            step = switch (step) {
                case Step.Poll<LogPosition> poll -> poll(poll.waitNanos());
                case Step.Handle<LogPosition> handle -> handle(handle.pauseNanos());
                case Step.AskReached<LogPosition> unused -> askReached();
                case Step.Move<LogPosition> move ->
                        claim.moves.attempt(move, move.withResult() ? Objects.requireNonNull(result) : Append.empty());
                case Step.Fail<LogPosition> unused -> throw new IllegalStateException("a move that fails throws");
                case Step.End<LogPosition> end -> end;
            };
        }
    }

    private Step<LogPosition> poll(long waitNanos) throws InterruptedException {
        result = null;
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (claim.keeper.isStopping() || claim.moves.hasDroppedEpoch()) {
            return machine.finish(System.nanoTime());
        }
        StreamEntry<byte[]> next = reader.pollEncoded(Duration.ofNanos(waitNanos));
        entry = next;
        return machine.onPolled(next == null ? null : claim.moves.admit(next.position().next()), System.nanoTime());
    }

    private Step<LogPosition> askReached() {
        result = null;
        Position reached = claim.moves.hasDroppedEpoch() ? null : reader.position();
        return machine.onReached(reached == null ? null : claim.moves.admit(reached), System.nanoTime());
    }

    private Step<LogPosition> handle(long pauseNanos) throws InterruptedException {
        LockSupport.parkNanos(pauseNanos);
        if (!claim.awaitHeld()) {
            claim.requireNotLost();
            return machine.finish(System.nanoTime());
        }
        StreamEntry<byte[]> value = Objects.requireNonNull(entry);
        claim.handling(value);
        try {
            result = claim.isPassed(value.position()) ? null : handler.apply(reader.decoded(value));
        } catch (Throwable e) {
            hasHandlerFailed = true;
            claim.failed(value, e, 1);
            FailedValue.attach(value, e);
            LogConsumer.warn("the consumer '" + claim.name() + "' has failed with " + e.getClass().getName() + " on "
                    + value.whereabouts());
            throw e;
        }
        claim.handled();
        return machine.onHandled(result != null, System.nanoTime());
    }
}
