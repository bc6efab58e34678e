package io.synod.cli.load.generator;

import io.synod.client.output.ClientOutput;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;

/**
 * Counts the outcomes of a load as they come. The loop's thread writes them, or the subscription's thread for stamped
 * values, and another thread reads them. Each producer's serials must get their outcomes in order and once; what comes
 * twice, or is skipped, is counted here rather than taken on trust.
 */
public final class LoadStatistics {

    private final DeliveryStats deliveries = new DeliveryStats();
    private final LongAdder delivered = new LongAdder();
    private final LongAdder duplicates = new LongAdder();
    private final LongAdder skipped = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder unknown = new LongAdder();
    private final long[] nextSerial;
    private final long[] nextSequence;

    public LoadStatistics(int producers) {
        nextSerial = new long[producers];
        Arrays.fill(nextSerial, 1);
        nextSequence = new long[producers];
        Arrays.fill(nextSequence, 1);
    }

    /**
     * Values got their outcome. What came in during a round has that round's beginning for its time, which may lie
     * before it was decided; so the time since then is added to its latency, which is never less than the truth.
     *
     * @param roundNanos when the loop's round began that told of it
     * @param nowNanos now, by the same clock
     */
    public void decided(ClientOutput.Decided decided, long roundNanos, long nowNanos) {
        int fresh = check(decided.producer(), decided.firstSerial(), decided.count());
        delivered.add(fresh);
        deliveries.delivered(decided.count(), decided.latencyNanos() + nowNanos - roundNanos, nowNanos);
    }

    /** A stamped value came back; returns whether for the first time. Of a producer, one thread at a time tells. */
    public boolean cameBack(LoadValues.Stamp stamp, long nowNanos) {
        if (stamp.sequence() < nextSequence[stamp.producer()]) {
            duplicates.increment();
            return false;
        }
        nextSequence[stamp.producer()] = stamp.sequence() + 1;
        delivered.increment();
        deliveries.delivered(1, nowNanos - stamp.submittedNanos(), nowNanos);
        return true;
    }

    /** Counts operations of a target that checks its outcomes itself. Any thread may call this. */
    void done(int count, long latencyNanos) {
        delivered.add(count);
        deliveries.timed(count, latencyNanos);
    }

    /** As {@link #done}, for operations that were not timed. */
    void doneUntimed(int count) {
        delivered.add(count);
    }

    /**
     * Adds what the client knows once the load is drained.
     *
     * @param repeated values that the log delivered again
     * @param unfinished values that still have no outcome
     */
    public void finished(long repeated, long unfinished) {
        duplicates.add(repeated);
        unknown.add(unfinished);
    }

    /** Records latencies of values that are not counted as delivered. Any thread may call this. */
    void waited(long count, long latencyNanos) {
        deliveries.timed(count, latencyNanos);
    }

    /** Counts the values that had no outcome before, and returns how many those are. */
    public int refused(ClientOutput.Refused outcome) {
        int fresh = check(outcome.producer(), outcome.firstSerial(), outcome.count());
        refused.add(fresh);
        return fresh;
    }

    /** Counts the values that had no outcome before, and returns how many those are. */
    public int unknown(ClientOutput.Unknown outcome) {
        int fresh = check(outcome.producer(), outcome.firstSerial(), outcome.count());
        unknown.add(fresh);
        return fresh;
    }

    /** Notes that serials have got an outcome, and returns how many of them are new. */
    public int check(int producer, long firstSerial, int count) {
        long expected = nextSerial[producer];
        if (firstSerial > expected) {
            skipped.add(firstSerial - expected);
        }
        int again = Math.clamp(expected - firstSerial, 0, count);
        duplicates.add(again);
        nextSerial[producer] = Math.max(expected, firstSerial + count);
        return count - again;
    }

    /** Values decided and delivered so far. */
    public long delivered() {
        return delivered.sum();
    }

    /** Values that were delivered more than once. */
    public long duplicates() {
        return duplicates.sum();
    }

    /** Values refused: certainly not in the log. */
    public long refused() {
        return refused.sum();
    }

    /** Values without a delivery: those that were called unknown, and those that never got an outcome in their turn. */
    public long lost() {
        return unknown.sum() + skipped.sum();
    }

    /** Returns the latencies in nanoseconds since this was last called. */
    public Histogram takeLatency() {
        return deliveries.takeLatency();
    }

    /** Returns the longest time without a delivery since this was last called, in nanoseconds. */
    public long takeLongestPauseNanos() {
        return deliveries.takeLongestNanos();
    }
}
