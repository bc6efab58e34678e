package io.synod.cli.load;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs one closed loop of operations against a {@link LoadTarget}: warms up, measures with a line each second, and lets
 * what is under way end. One thread calls {@link #run}, once; any thread may call the other methods.
 */
public final class LoadGenerator {

    private static final int SOAK_SECONDS = 10;
    /** Longer than any target waits for its last operation. */
    private static final Duration FINISH_MAX = Duration.ofSeconds(60);

    private final int outstanding;
    private final int valueBytes;
    private final LoadStatistics statistics;
    private final Consumer<String> lines;
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch measurementEnded = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile @Nullable Throwable failure;
    private @Nullable SoakLog soak;

    /**
     * Makes a load.
     *
     * @param outstanding how many operations the target keeps under way
     * @param valueBytes the size of a value
     * @param lines takes the line of each measured second
     */
    public LoadGenerator(int outstanding, int valueBytes, Consumer<String> lines) {
        this(outstanding, valueBytes, new LoadStatistics(1), lines);
    }

    /** Makes a load whose target reports outcomes to the statistics directly. */
    LoadGenerator(int outstanding, int valueBytes, LoadStatistics statistics, Consumer<String> lines) {
        this.outstanding = outstanding;
        this.valueBytes = valueBytes;
        this.statistics = statistics;
        this.lines = lines;
    }

    /** Returns how many operations the target keeps under way. */
    public int outstanding() {
        return outstanding;
    }

    /** Returns the size of a value in bytes. */
    public int valueBytes() {
        return valueBytes;
    }

    /** Starts the warm-up. A target calls this once it is connected, so that connecting is not part of the warm-up. */
    public void begin() {
        begun.countDown();
    }

    /** Counts operations that have succeeded, and that began together at a time of {@link System#nanoTime}. */
    public void done(int count, long begunNanos) {
        statistics.done(count, System.nanoTime() - begunNanos);
    }

    /** Counts operations that have succeeded and were not timed. */
    public void doneUntimed(int count) {
        statistics.doneUntimed(count);
    }

    /** Returns whether the target must stop replacing operations. */
    public boolean isOver() {
        return over.getCount() == 0;
    }

    /** Waits at most so long until the load {@link #isOver}, and returns whether it is. */
    public boolean awaitOver(Duration time) throws InterruptedException {
        return over.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Ends the measurement now; {@link #run} reports what was measured so far. */
    public void end() {
        measurementEnded.countDown();
        begun.countDown();
    }

    /** Ends the load without a report; {@link #run} throws the first failure that was given. */
    public synchronized void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
        end();
    }

    /** Returns whether the load has failed, so that nobody needs the outcomes of what is still under way. */
    boolean hasFailed() {
        return failure != null;
    }

    /** Adds a line to this log every {@value #SOAK_SECONDS} seconds of the measurement; null for no log. */
    void soak(@Nullable SoakLog log) {
        soak = log;
    }

    /**
     * Runs the load.
     *
     * @param warmup how long to run before measuring
     * @param duration how long to measure; null until {@link #end}
     * @throws RuntimeException what the target has thrown; a {@link CommandFailure} in place of a checked exception
     */
    public LoadReport run(LoadTarget target, Duration warmup, @Nullable Duration duration) throws InterruptedException {
        Thread driver = Thread.ofPlatform().name("load").daemon().start(() -> drive(target));
        LoadReport measured;
        try {
            begun.await();
            var _ = measurementEnded.await(warmup.toMillis(), TimeUnit.MILLISECONDS);
            requireNoFailure();
            measured = measure(target, duration);
        } finally {
            over.countDown();
            if (!driver.join(FINISH_MAX)) {
                fail(new CommandFailure(ExitStatus.FAILED,
                        "operations are still under way " + FINISH_MAX.toSeconds() + " s after the load"));
            }
        }
        requireNoFailure();
        return new LoadReport(measured.seconds(), valueBytes, measured.delivered(), statistics.duplicates(),
                statistics.lost(), statistics.refused(), measured.resent(), measured.latencyNanos());
    }

    private void drive(LoadTarget target) {
        try {
            target.drive(this);
            if (!isOver()) {
                fail(new IllegalStateException("the target ended before the load was over"));
            }
        } catch (Exception | Error e) {
            fail(e);
        }
    }

    private void requireNoFailure() {
        switch (failure) {
            case null -> {}
            case RuntimeException unchecked -> throw unchecked;
            case IOException io -> throw new CommandFailure(ExitStatus.FAILED, CommandFailure.text(io), io);
            case Throwable other -> throw new CommandFailure(ExitStatus.FAILED, "the load failed: " + other, other);
        }
    }

    private LoadReport measure(LoadTarget target, @Nullable Duration duration) throws InterruptedException {
        long resentBefore = target.resent();
        long deliveredBefore = statistics.delivered();
        statistics.takeLatency();
        Histogram all = new Histogram(3);
        Histogram sinceSoakLine = new Histogram(3);
        long start = System.nanoTime();
        long durationNanos = duration == null ? Long.MAX_VALUE : duration.toNanos();
        long lineNanos = start;
        long lineDelivered = deliveredBefore;
        for (long second = 1; measurementEnded.getCount() > 0 && lineNanos - start < durationNanos; second++) {
            long next = start + Math.min(durationNanos, TimeUnit.SECONDS.toNanos(second));
            var _ = measurementEnded.await(next - System.nanoTime(), TimeUnit.NANOSECONDS);
            long now = System.nanoTime();
            requireNoFailure();
            Histogram latency = statistics.takeLatency();
            long delivered = statistics.delivered();
            all.add(latency);
            sinceSoakLine.add(latency);
            lines.accept(report(now - lineNanos, delivered - lineDelivered, 0, latency).toLine(second));
            if (soak != null && second % SOAK_SECONDS == 0) {
                soak.add((now - start) / 1e9, delivered - deliveredBefore, sinceSoakLine);
                sinceSoakLine.reset();
            }
            lineNanos = now;
            lineDelivered = delivered;
        }
        return report(lineNanos - start, lineDelivered - deliveredBefore, target.resent() - resentBefore, all);
    }

    private LoadReport report(long nanos, long delivered, long resent, Histogram latency) {
        return new LoadReport(nanos / 1e9, valueBytes, delivered, 0, 0, 0, resent, latency);
    }
}
