package io.synod.logging;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Logs how far one operation has come, once in each {@link #INTERVAL}, so a short one logs nothing. For one thread. */
public final class ProgressLog {

    /** The time before the first line, and between two lines. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Logger logger;
    private final LongSupplier nanos;
    private long loggedNanos;

    /** Begins an operation. */
    public ProgressLog(Logger logger, LongSupplier nanos) {
        this.logger = logger;
        this.nanos = nanos;
        loggedNanos = nanos.getAsLong();
    }

    /** Logs a line as {@link Logger#info} does, if one is due. */
    public void report(String line, Object... arguments) {
        long now = nanos.getAsLong();
        if (now - loggedNanos >= INTERVAL.toNanos()) {
            loggedNanos = now;
            logger.info(line, arguments);
        }
    }
}
