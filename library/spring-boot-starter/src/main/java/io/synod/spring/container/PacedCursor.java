package io.synod.spring.container;

import io.synod.ConsumerClaim;
import io.synod.Position;
import io.synod.submission.ConsumerPace;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Stores the position after the handler: at the end of the log at once, and otherwise ten times a second. */
public final class PacedCursor implements Cursor {

    /** The place where the position is stored. */
    public interface Bookmark {

        /** Returns the position; null if none is stored. */
        @Nullable
        Position load() throws InterruptedException;

        void store(Position next) throws InterruptedException;
    }

    private static final long STORE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Bookmark bookmark;
    private final boolean movesWhenIdle;
    private final ConsumerPace pace = new ConsumerPace(System.nanoTime());
    private @Nullable Position next;
    private boolean isLoaded;
    private boolean isStored = true;
    private long storedNanos = System.nanoTime();

    /** With {@code movesWhenIdle}, the position also passes other streams' values, ahead of retention. */
    public PacedCursor(Bookmark bookmark, boolean movesWhenIdle) {
        this.bookmark = bookmark;
        this.movesWhenIdle = movesWhenIdle;
    }

    /** Returns a cursor whose position is that of the consumer in the log. */
    public static Cursor inLog(ConsumerClaim<byte[]> claim, @Nullable ResetHook hook) {
        return new PacedCursor(new Bookmark() {

            @Override
            public @Nullable Position load() throws InterruptedException {
                // Nothing records that the hook has run, except that the consumer has left its origin afterwards.
                if (hook != null && Objects.equals(claim.position(), claim.origin())) {
                    hook.ifPossible(claim).run();
                }
                return claim.position();
            }

            @Override
            public void store(Position to) {
                claim.move(to);
            }
        }, true);
    }

    @Override
    public @Nullable Position load() throws InterruptedException {
        if (!isLoaded) {
            next = bookmark.load();
            isLoaded = true;
        }
        // Otherwise a crash during a long failure would repeat values that are handled.
        flush();
        return next;
    }

    @Override
    public void advance(Position to, Runnable handler) {
        handler.run();
        moved(to, false);
    }

    @Override
    public void retry(Position parked, Runnable handler) {
        handler.run();
    }

    @Override
    public void keepUp(@Nullable Position searched) throws InterruptedException {
        if (searched != null && isStored && movesWhenIdle
                && (next == null || pace.isIdleMoveDue(searched.instance() - next.instance(), System.nanoTime()))) {
            moved(searched, true);
        }
        if (searched != null || System.nanoTime() - storedNanos > STORE_NANOS) {
            flush();
        }
    }

    private void moved(Position to, boolean isIdle) {
        pace.moved(isIdle, System.nanoTime());
        next = to;
        isStored = false;
    }

    @Override
    public void flush() throws InterruptedException {
        if (!isStored && next != null) {
            bookmark.store(next);
            isStored = true;
            storedNanos = System.nanoTime();
        }
    }
}
