package io.synod.internal.append;

import io.synod.runtime.thread.Threads;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives the appends that are under way time to end, when their connection is closed or the JVM shuts down, and warns of
 * those that may be lost. The shutdown hook closes nothing, since the application's own hooks may still need the log.
 */
public final class Drain implements AutoCloseable {

    /** This time outlasts a failover, and leaves half of the ten seconds that Docker gives a process to end. */
    public static final Duration TIME_MAX = Duration.ofSeconds(5);

    private final Appender appender;
    private final Thread hook = Thread.ofPlatform().name("synod-drain").inheritInheritableThreadLocals(false)
            .unstarted(this::close);
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    public Drain(Appender appender) {
        this.appender = appender;
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException ignored) {
            // The application has connected during the shutdown, so only its own close() can wait.
        }
    }

    @Override
    public void close() {
        long failedBefore = failed();
        // An executor's shutdownNow() may interrupt a thread that is closing already, which must not cost its appends.
        boolean hasEnded = Threads.awaitDespiteInterrupt(TIME_MAX, appender::awaitOutcomes);
        long failed = failed() - failedBefore;
        boolean isShuttingDown = !removeHook();
        if ((hasEnded && failed == 0) || hasWarned.getAndSet(true)) {
            return;
        }
        String loss = (hasEnded ? failed + " of the last appends have failed" : "the last appends have no outcome")
                + ", and may be missing from the log";
        if (isShuttingDown) {
            // Logging frameworks remove their handlers in shutdown hooks of their own.
            System.err.println("synod: the process ends, but " + loss);
        } else {
            System.getLogger(Drain.class.getName()).log(System.Logger.Level.WARNING, "Synod closes, but " + loss);
        }
    }

    private long failed() {
        return appender.refused() + appender.unknown();
    }

    /** Returns false if the JVM is shutting down. */
    private boolean removeHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
