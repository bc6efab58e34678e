package io.synod.internal.aggregate;

import io.synod.internal.Failure;
import io.synod.internal.read.LogPages;
import io.synod.read.LogPage;
import java.util.Objects;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Lets all commands of a client share the question whether the log has a new erasure. Thread-safe. */
public final class ErasureWatch {

    private static final long WAIT_SECONDS_MAX = 1;

    /** The question that is not sent yet. Whoever has set it sends it. */
    private final AtomicReference<@Nullable Phaser> next = new AtomicReference<>();
    private final Semaphore asking = new Semaphore(1);
    private volatile @Nullable ErasureGap gap;

    /** Returns null before the first answer, and after a question that has failed. */
    public @Nullable ErasureGap gap() {
        return gap;
    }

    /**
     * Asks on the calling thread, or waits for a question that another caller sends after this call has begun.
     *
     * @param pages reads any stream that the caller may read
     * @return false if there is no answer, so that the caller must read its stream itself
     * @throws Failure if no learner answers this caller
     */
    public boolean ask(LogPages pages, KeptState<?> kept) throws InterruptedException {
        Phaser own = new Phaser(1);
        Phaser other = next.compareAndExchange(null, own);
        if (other != null) {
            try {
                other.awaitAdvanceInterruptibly(0, WAIT_SECONDS_MAX, TimeUnit.SECONDS);
                return gap != null;
            } catch (TimeoutException e) {
                return false;
            }
        }
        try {
            return awaitTurn() && probe(pages, kept);
        } finally {
            own.arrive();
        }
    }

    private boolean awaitTurn() throws InterruptedException {
        try {
            return asking.tryAcquire(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
        } finally {
            next.set(null);
        }
    }

    private boolean probe(LogPages pages, KeptState<?> kept) throws InterruptedException {
        long nanos = System.nanoTime();
        ErasureGap before = Objects.requireNonNullElse(gap, ErasureGap.emptyAt(kept));
        ErasureGap after = null;
        try {
            LogPage page = pages.probe(before.log(), before.end());
            after = before.after(page.log(), page.last(), page.losses() == null || page.losses().mayPassErasure(),
                    nanos);
            return true;
        } catch (Failure.LogGone e) {
            return false;
        } finally {
            gap = after;
            asking.release();
        }
    }
}
