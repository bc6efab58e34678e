package io.synod.submission.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A wait for some more requests, which ends when they have come or its time is up. Thread-safe. */
public final class Linger {

    private final AtomicInteger missing;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    /**
     * Begins the wait.
     *
     * @param requests how many requests are expected, 1 or more
     * @param then is run once, by the thread of the last request or by a timer's thread; it must not block
     */
    public Linger(int requests, long nanosMax, Runnable then) {
        missing = new AtomicInteger(requests);
        var unused = over.completeOnTimeout(null, nanosMax, TimeUnit.NANOSECONDS).thenRun(then);
    }

    public void arrived() {
        if (missing.decrementAndGet() == 0) {
            over.complete(null);
        }
    }
}
