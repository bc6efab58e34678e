package io.synod.internal.read;

import io.synod.client.output.RefusalReason;
import io.synod.internal.Failure;
import io.synod.submission.concurrent.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The claims of one connection, which end before that connection does. Thread-safe. */
public final class OpenClaims implements AutoCloseable {

    /** The handlers that run get this time to return, all together. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final List<ClaimKeeper> open = new ArrayList<>();
    private boolean isClosed;

    /** @throws Failure.Refused if this is closed */
    public synchronized void add(ClaimKeeper keeper) {
        requireOpen();
        open.removeIf(ClaimKeeper::isClosed);
        open.add(keeper);
    }

    /** @throws Failure.Refused if this is closed */
    public synchronized void requireOpen() {
        if (isClosed) {
            throw new Failure.Refused(RefusalReason.NOT_RUNNING, "this Synod was closed");
        }
    }

    /** Releases side by side, since each release takes seconds if the cluster does not answer. */
    @Override
    public void close() {
        List<ClaimKeeper> all;
        synchronized (this) {
            isClosed = true;
            all = open.stream().filter(keeper -> !keeper.isClosed()).toList();
        }
        all.forEach(ClaimKeeper::stop);
        long endNanos = System.nanoTime() + GRACE_NANOS;
        all.forEach(keeper -> keeper.awaitUser(endNanos));
        Workers releasing = new Workers("synod-consumer-lease", Integer.MAX_VALUE);
        all.stream().map(keeper -> CompletableFuture.runAsync(keeper::close, releasing)).toList()
                .forEach(CompletableFuture::join);
        releasing.endThreads();
    }
}
