package io.synod.spring.listener;

import io.synod.LogReader;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.spring.container.PositionStore;
import io.synod.spring.container.Positions;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;

/**
 * Waits until a listener has handled a write, in whichever process it runs. An idle listener seldom stores its
 * position, so the wait also ends if the listener has no value between its position and the write. Thread-safe.
 */
final class ProgressWaits {

    private static final LogAccessor logger = new LogAccessor(SynodListeners.class);
    private static final long PAUSE_MILLIS_MAX = 50;
    /** A search costs a subscription, so it begins only when the position has stood still for this many polls. */
    private static final int POLLS_BEFORE_SEARCH = 12;

    private final String consumer;
    private final LogStream<byte[]> stream;
    private final PositionStore store;
    /** The generation that this process has last ended by a reset. The store has it until the owner has noticed. */
    private volatile long endedGeneration;

    ProgressWaits(String consumer, LogStream<byte[]> stream, PositionStore store) {
        this.consumer = consumer;
        this.stream = stream;
        this.store = store;
    }

    /** Runs a reset, after which no wait is satisfied by the progress from before it. */
    void reset(Runnable reset) {
        long generation = store.progress().generation();
        reset.run();
        endedGeneration = generation;
    }

    /** Polls until the write's whole instance is handled, since an append's position is that of its first value. */
    boolean await(Position written, long deadlineNanos) throws InterruptedException {
        Position end = new Position(written.log(), written.instance() + 1, 0);
        boolean hasFailed = false;
        while (deadlineNanos - System.nanoTime() > 0) {
            try {
                return poll(end, deadlineNanos);
            } catch (RuntimeException e) {
                if (!hasFailed) {
                    logger.warn("cannot tell yet whether the listener '" + consumer + "' has " + written + ": " + e);
                }
                hasFailed = true;
                Thread.sleep(PAUSE_MILLIS_MAX);
            }
        }
        return false;
    }

    private boolean poll(Position end, long deadlineNanos) throws InterruptedException {
        Position needed = end;
        Position former = null;
        int stillPolls = 0;
        for (long polls = 0; deadlineNanos - System.nanoTime() > 0; polls++) {
            PositionStore.Progress progress = store.progress();
            Position next = progress.next();
            if (progress.generation() == 0 || progress.generation() != endedGeneration) {
                stillPolls = Objects.equals(next, former) ? stillPolls + 1 : 0;
                former = next;
                // Only a learner can say what a position of another log is worth.
                if (next != null && next.log().equals(end.log()) && !Positions.isBefore(next, needed)
                        || stillPolls == POLLS_BEFORE_SEARCH && hasNothingBetween(next, end, deadlineNanos)) {
                    return true;
                }
            }
            if (polls == 0) {
                needed = afterLastValue(end);
            }
            Thread.sleep(Math.min(polls, PAUSE_MILLIS_MAX));
        }
        return false;
    }

    private Position afterLastValue(Position end) {
        Position last = new Position(end.log(), 1, 0);
        for (StreamEntry<byte[]> entry : stream.readLast(1)) {
            last = Positions.isBefore(entry.position(), last) ? last : entry.position().next();
        }
        return Positions.isBefore(last, end) ? last : end;
    }

    private boolean hasNothingBetween(@Nullable Position next, Position end, long deadlineNanos)
            throws InterruptedException {
        try (LogReader<byte[]> reader = next == null ? stream.followAll() : stream.follow(next)) {
            StreamEntry<byte[]> first =
                    Positions.first(reader, end, Duration.ofNanos(deadlineNanos - System.nanoTime()));
            return first == null || !Positions.isBefore(first.position(), end);
        }
    }
}
