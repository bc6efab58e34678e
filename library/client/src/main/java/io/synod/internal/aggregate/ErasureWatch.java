package io.synod.internal.aggregate;

import io.synod.internal.Failure;
import io.synod.internal.read.LogPages;
import io.synod.read.LogPage;
import java.util.Objects;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Lets all commands of a client share the question whether the log has a new erasure. Thread-safe. */
public final class ErasureWatch {

    private static final long WAIT_SECONDS_MAX = 1;

    private final AtomicReference<@Nullable Phaser> asking = new AtomicReference<>();
    private volatile @Nullable ErasureGap gap;

    /** Returns null before the first answer, and after a question that has failed. */
    public @Nullable ErasureGap gap() {
        return gap;
    }

    /**
     * Asks on the calling thread, or waits for the question that is under way, which may be too old for the caller.
     *
     * @param pages reads any stream that the caller may read
     * @return false if there is no answer, so that the caller must read its stream itself
     * @throws Failure if no learner answers this caller
     */
    public boolean ask(LogPages pages, KeptState<?> kept) throws InterruptedException {
        Phaser own = new Phaser(1);
        Phaser other = asking.compareAndExchange(null, own);
        if (other != null) {
            try {
                other.awaitAdvanceInterruptibly(0, WAIT_SECONDS_MAX, TimeUnit.SECONDS);
                return gap != null;
            } catch (TimeoutException e) {
                return false;
            }
        }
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
            asking.set(null);
            own.arrive();
        }
    }
}
