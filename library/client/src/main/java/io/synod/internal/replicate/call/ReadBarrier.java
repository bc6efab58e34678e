package io.synod.internal.replicate.call;

import io.synod.internal.Failure;
import io.synod.learner.output.ReadIndex;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes a linearizable query wait until its copy has everything that was delivered before the query. After a recovery
 * the copy may have applied instances of the former log that the new log has not taken over. So an instance alone is
 * not enough: the copy must also be of the log that acceptors answer for. Thread-safe.
 *
 * @param points asks acceptors how far the log is
 * @param later runs a task after {@link #AGAIN_NANOS}
 */
public record ReadBarrier(Supplier<CompletableFuture<ReadIndex>> points, CopyProgress progress, LongSupplier nanoTime,
        Executor later) {

    /** Acceptors are asked again after this pause. */
    public static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The copy may take so long to follow into another log. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /**
     * Returns a future that is completed with the copy's instance when the copy may answer, or fails with a
     * {@link Failure}.
     */
    public CompletableFuture<Long> pass() {
        return pass(nanoTime.getAsLong() + TIMEOUT_NANOS);
    }

    private CompletableFuture<Long> pass(long endNanos) {
        return points.get().thenCompose(readIndex -> progress.reached(readIndex.logId(), readIndex.instance())
                .thenCompose(applied -> progress.has(readIndex.logId(), readIndex.instance())
                        ? CompletableFuture.completedFuture(applied)
                        : passLater(readIndex, endNanos)));
    }

    /** Either the copy or the client's learner has yet to follow into the new log, so acceptors are asked again. */
    private CompletableFuture<Long> passLater(ReadIndex readIndex, long endNanos) {
        if (nanoTime.getAsLong() - endNanos > 0) {
            return CompletableFuture.failedFuture(new Failure("this copy has the state of log " + progress.log()
                    + ", and the cluster has log " + readIndex.logId()
                    + " since a recovery; no learner has confirmed that"
                    + " the new log continues what the copy has applied"));
        }
        return CompletableFuture.completedFuture(endNanos).thenComposeAsync(this::pass, later);
    }
}
