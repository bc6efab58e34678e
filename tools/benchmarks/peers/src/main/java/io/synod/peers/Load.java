package io.synod.peers;

import java.util.Locale;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A closed loop of operations at one point, such as values to be committed, and what comes of it: how many were done after
 * the warm-up, and how long each took. Thread-safe once it has begun.
 */
final class Load {

    private final int outstanding;
    private final int valueBytes;
    private final long warmupNanos;
    private final long measuredNanos;
    private final Histogram latencyNanos = new ConcurrentHistogram(3);
    private long beginNanos;

    /** Takes {@code OUTSTANDING VALUE-BYTES WARMUP-MILLIS MILLIS} from {@code first} on. */
    Load(String[] arguments, int first) {
        outstanding = Integer.parseInt(arguments[first]);
        valueBytes = Integer.parseInt(arguments[first + 1]);
        warmupNanos = Long.parseLong(arguments[first + 2]) * 1_000_000;
        measuredNanos = Long.parseLong(arguments[first + 3]) * 1_000_000;
    }

    /** Operations that are kept under way. */
    int outstanding() {
        return outstanding;
    }

    /** The size of a value, at least {@link Long#BYTES}. */
    int valueBytes() {
        return valueBytes;
    }

    /** Begins the warm-up. */
    void begin() {
        beginNanos = System.nanoTime() + warmupNanos;
    }

    boolean isOver() {
        return System.nanoTime() - beginNanos >= measuredNanos;
    }

    /** Notes that the client knows an operation to be done, which it began at a time of {@link System#nanoTime}. */
    void done(long begunNanos) {
        long now = System.nanoTime();
        if (now - beginNanos >= 0 && now - beginNanos < measuredNanos) {
            latencyNanos.recordValue(now - begunNanos);
        }
    }

    /** Prints operations a second and p50 in microseconds. */
    void print() {
        if (latencyNanos.getTotalCount() == 0) {
            throw new IllegalStateException("nothing was done after the warm-up");
        }
        System.out.printf(Locale.ROOT, "%.0f %.1f%n", latencyNanos.getTotalCount() * 1e9 / measuredNanos,
                latencyNanos.getValueAtPercentile(50) / 1e3);
    }
}
