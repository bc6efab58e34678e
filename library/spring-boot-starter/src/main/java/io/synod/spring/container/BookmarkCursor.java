package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.consumer.PacedCursor;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores the position promptly after the handler, outside of the handler's work. */
public final class BookmarkCursor extends PacedCursor<Position> implements Cursor {

    /** Reads the position; null if none is stored. */
    public interface Loader {
        @Nullable
        Position load() throws InterruptedException;
    }

    private final Loader loader;
    private final Consumer<Position> writer;
    private final boolean movesWhenIdle;
    private boolean isLoaded;

    /** With {@code movesWhenIdle}, the position also passes other streams' values, ahead of retention. */
    public BookmarkCursor(Loader loader, Consumer<Position> writer, boolean movesWhenIdle) {
        super(null, Positions::placeOf, Timing.PROMPTLY, System::nanoTime);
        this.loader = loader;
        this.writer = writer;
        this.movesWhenIdle = movesWhenIdle;
    }

    /** Returns a cursor whose position is that of the consumer in the log. */
    public static Cursor inLog(ConsumerClaim<byte[]> claim, @Nullable ResetHook hook) {
        return new BookmarkCursor(() -> {
            // Nothing records that the hook has run, except that the consumer has left its origin afterwards.
            if (hook != null && Objects.equals(claim.position(), claim.origin())) {
                hook.ifPossible(claim).run();
            }
            return claim.position();
        }, claim::move, true);
    }

    @Override
    public @Nullable Position load() throws InterruptedException {
        if (!isLoaded) {
            onStored(loader.load());
            isLoaded = true;
        }
        // Otherwise a crash during a long failure would repeat values that are handled.
        flush();
        return stored();
    }

    @Override
    public void retry(Position parked, Runnable handler) {
        handler.run();
    }

    @Override
    public @Nullable Position erasuresFrom() {
        return stored();
    }

    @Override
    public void erase(Position next, Position erasuresFrom, Runnable handler) {
        handler.run();
        flush();
        if (Positions.isBefore(stored(), next)) {
            moveTo(next, false);
        }
    }

    @Override
    public void keepUp(@Nullable Position reached, boolean isAtEnd) {
        super.keepUp(movesWhenIdle ? reached : null, isAtEnd);
    }

    @Override
    protected void store(Position to) {
        writer.accept(to);
        onStored(to);
    }
}
