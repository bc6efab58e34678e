package io.synod.benchmarks.events;

import io.synod.benchmarks.harness.Span;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * One measurement of one store, in a closed loop.
 *
 * @param perSecond successful operations a second
 * @param p99Millis of the time from an operation's first attempt to its success
 * @param length the mean number of events in the history of a successful operation
 */
record Trial(double perSecond, double p99Millis, double length) {

    /** One try of an operation. */
    interface Attempt {

        /**
         * Returns the length of the history, or -1 if the operation must be tried again.
         *
         * @param number counts the trial's operations as they begin
         * @param done how many operations of the trial have succeeded
         */
        int make(int caller, long number, long done) throws SQLException, InterruptedException;
    }

    interface Work {
        void run(int caller) throws SQLException, InterruptedException;
    }

    /** Begins operations until the time or the count is reached, and waits for the success of each. */
    static Trial run(int callers, Span time, long operationsMax, Attempt attempt) throws InterruptedException {
        Histogram nanos = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 3);
        AtomicLong begun = new AtomicLong();
        AtomicLong done = new AtomicLong();
        LongAdder events = new LongAdder();
        long startNanos = System.nanoTime();
        long endNanos = startNanos + time.toDuration().toNanos();
        onThreads(callers, caller -> {
            for (long number = begun.getAndIncrement(); number < operationsMax; number = begun.getAndIncrement()) {
                long begunNanos = System.nanoTime();
                int length = -1;
                while (length < 0) {
                    length = attempt.make(caller, number, done.get());
                }
                long nowNanos = System.nanoTime();
                done.incrementAndGet();
                events.add(length);
                nanos.recordValue(nowNanos - begunNanos);
                if (nowNanos - endNanos >= 0) {
                    return;
                }
            }
        });
        return new Trial(done.get() * 1e9 / (System.nanoTime() - startNanos), nanos.getValueAtPercentile(99) / 1e6,
                events.doubleValue() / done.get());
    }

    /** Runs work on a platform thread for each caller, and throws {@link IllegalStateException} if any has failed. */
    static void onThreads(int callers, Work work) throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(callers)) {
            List<Future<Integer>> ends = IntStream.range(0, callers).mapToObj(caller -> threads.submit(() -> {
                work.run(caller);
                return caller;
            })).toList();
            for (Future<Integer> end : ends) {
                end.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IllegalStateException wrong ? wrong : new IllegalStateException(e.getCause());
        }
    }

    /** Returns this trial with a rate that counts events instead of operations. */
    Trial inEvents() {
        return new Trial(perSecond * length, p99Millis, length);
    }
}
