package io.synod;

import io.synod.consumer.ConsumerLoop;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the loop for {@link LogConsumer#process} during one claim, on the calling thread. A failure ends the run. */
final class ConsumerRun<T> extends ConsumerLoop<Position, StreamEntry<byte[]>> {

    private static final Duration WAIT = Duration.ofMillis(200);

    private final ConsumerClaim<T> claim;
    private final LogReader<T> reader;
    private final Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> handler;
    private @Nullable StreamEntry<byte[]> entry;
    private boolean hasHandlerFailed;

    ConsumerRun(ConsumerClaim<T> claim,
            Function<? super StreamEntry<T>, ? extends @Nullable Append<? extends T>> handler) {
        super(claim.moves, value -> value.position().next(), Log::placeOf, 1, 0);
        this.claim = claim;
        this.reader = claim.follow(claim.position());
        this.handler = handler;
    }

    /** Returns why the claim is lost; null if the run was asked to stop, or needs a new claim. */
    @Nullable
    ConflictException toTheEnd() throws InterruptedException {
        try {
            follow(claim.moves.stored());
            claim.moves.flush();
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
            if (!hasHandlerFailed && !claim.moves.isStopping()) {
                // If a result is refused, for its size for example, an operator can skip the value that it is for.
                claim.failed(claim.moves.result == null ? null : entry, e, 1);
            }
            if (!(e instanceof SynodException)) {
                store(e::addSuppressed);
            }
            throw e;
        }
    }

    private void store(Consumer<SynodException> onFailure) {
        try {
            claim.moves.flush();
        } catch (SynodException e) {
            onFailure.accept(e);
        }
    }

    private static void requireNoInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Override
    protected boolean goesOn() throws InterruptedException {
        requireNoInterrupt();
        return !claim.keeper.isStopping() && !claim.moves.hasDroppedEpoch();
    }

    @Override
    protected List<StreamEntry<byte[]>> poll(int countMax) throws InterruptedException {
        entry = reader.pollEncoded(WAIT);
        return entry == null ? List.of() : List.of(entry);
    }

    @Override
    protected @Nullable Position position() {
        // The result is in the log by now, so a later failure does not concern its value.
        claim.moves.result = null;
        return claim.moves.hasDroppedEpoch() ? null : reader.position();
    }

    @Override
    protected boolean awaitHeld() throws InterruptedException {
        requireNoInterrupt();
        boolean isHeld = claim.awaitHeld();
        claim.requireNotLost();
        return isHeld;
    }

    @Override
    protected boolean isPassed(StreamEntry<byte[]> value) {
        return claim.isPassed(value.position());
    }

    @Override
    protected void handle(List<StreamEntry<byte[]>> values) {
        StreamEntry<byte[]> value = values.getFirst();
        claim.handling(value);
        try {
            claim.moves.result = handler.apply(reader.decoded(value));
        } catch (Throwable e) {
            hasHandlerFailed = true;
            claim.failed(value, e, 1);
            FailedValue.attach(value, e);
            LogConsumer.warn("the consumer '" + claim.name() + "' has failed with " + e.getClass().getName() + " on "
                    + value.whereabouts());
            throw e;
        }
        claim.handled();
    }
}
