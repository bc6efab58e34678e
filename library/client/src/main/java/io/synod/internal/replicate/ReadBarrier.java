package io.synod.internal.replicate;

import io.synod.internal.Failure;
import io.synod.learner.ReadPoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Makes a linearizable query wait until its copy has everything that was delivered before the query. After a recovery
 * the copy may have applied instances of the former log that the new log has not taken over. So an instance alone is
 * not enough: the copy must also be of the log that acceptors answer for. Thread-safe.
 */
final class ReadBarrier {

    /** The copy may take so long to follow into another log. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final long AGAIN_MILLIS = 50;

    private final Supplier<CompletableFuture<ReadPoint>> points;
    private final CopyProgress progress;
    private final long patienceNanos;

    /** @param points asks acceptors how far the log is */
    ReadBarrier(Supplier<CompletableFuture<ReadPoint>> points, CopyProgress progress, Duration patience) {
        this.points = points;
        this.progress = progress;
        this.patienceNanos = patience.toNanos();
    }

    /**
     * Returns a future that is completed with the copy's instance when the copy may answer, or fails with a
     * {@link Failure}.
     */
    CompletableFuture<Long> pass() {
        return pass(System.nanoTime() + patienceNanos);
    }

    private CompletableFuture<Long> pass(long endNanos) {
        return points.get().thenCompose(point -> progress.reached(point.instance())
                .thenCompose(applied -> applied == 0 || point.logId().equals(progress.log())
                        ? CompletableFuture.completedFuture(applied)
                        : passLater(point, endNanos)));
    }

    /** Either the copy or the client's learner has yet to follow into the new log, so acceptors are asked again. */
    private CompletableFuture<Long> passLater(ReadPoint point, long endNanos) {
        if (System.nanoTime() - endNanos > 0) {
            return CompletableFuture.failedFuture(new Failure("this copy has the state of log " + progress.log()
                    + ", and the cluster has log " + point.logId() + " since a recovery; no learner has confirmed that"
                    + " the new log continues what the copy has applied"));
        }
        return CompletableFuture.completedFuture(endNanos).thenComposeAsync(this::pass,
                CompletableFuture.delayedExecutor(AGAIN_MILLIS, TimeUnit.MILLISECONDS));
    }
}
