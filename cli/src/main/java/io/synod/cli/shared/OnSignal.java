package io.synod.cli.shared;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Something to do when this process is told to end before it has closed this. */
public final class OnSignal implements AutoCloseable {

    private static final long GOODBYE_SECONDS_MAX = 15;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook;

    private OnSignal(Runnable action, boolean orderly) {
        hook = new Thread(() -> {
            action.run();
            if (orderly) {
                awaitClose();
            }
        }, "on signal");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Undoes what is under way, and ends the process. */
    public static OnSignal undo(Runnable action) {
        return new OnSignal(action, false);
    }

    /**
     * Asks for the end of what is under way, from any thread, and lets it close this in good order before the process
     * is gone.
     */
    public static OnSignal end(Runnable ask) {
        return new OnSignal(ask, true);
    }

    private void awaitClose() {
        try {
            var _ = closed.await(GOODBYE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The signal has come: the action runs, and ends by itself.
        }
    }
}
