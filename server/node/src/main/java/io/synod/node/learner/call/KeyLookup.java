package io.synod.node.learner.call;

import io.synod.logging.Logger;
import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Digest;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.runtime.thread.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a learner's {@link KeyIndex} is needed, and when it is current enough to be believed (rule U6). The
 * index begins when the log's table of keys is a quarter of the way to forgetting one, and is asked from halfway on.
 * Thread-safe.
 */
public final class KeyLookup implements AutoCloseable {

    private static final Logger logger = Logger.of(KeyLookup.class);
    private static final long WAIT_MILLIS = 1_000;
    private static final Duration FAILED_PAUSE = Duration.ofMillis(50);
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** No instance after this one was delivered anywhere before this time. */
    private record Present(long instance, long nanos) {}

    private final DeliveredLog log;
    private final @Nullable KeyIndex index;
    private final ReadIndexes readIndexes;
    private final boolean hasDisk;
    private final Scheduler scheduler;
    private volatile SessionLimits limits = SessionLimits.DEFAULT;
    private volatile boolean isNeeded;
    private volatile @Nullable Present present;
    private volatile long warnedNanos;

    /** @param index null if the operator wants keys to hold only for as long as the log's table has them */
    public KeyLookup(DeliveredLog log, @Nullable KeyIndex index, ReadIndexes readIndexes, boolean hasDisk,
            Scheduler scheduler) {
        this.log = log;
        this.index = index;
        this.readIndexes = readIndexes;
        this.scheduler = scheduler;
        this.hasDisk = hasDisk;
        this.warnedNanos = scheduler.nanoTime() - WARNING_NANOS;
    }

    /** Takes the log's state after an instance. One thread at a time calls this method, which does not wait. */
    public void onState(long instance, int keys, SessionLimits ofLog) {
        if (index == null) {
            return;
        }
        limits = ofLog;
        double share = Math.max((double) keys / ofLog.keysMax(), (double) instance / ofLog.expiryInstances());
        isNeeded = 2 * share > 1;
        if (keys == 0) {
            index.onKeyless(instance);
        } else if (4 * share > 1) {
            index.start();
        }
    }

    /** Returns null if keys are kept only by the log's table. */
    public @Nullable KeyIndex index() {
        return index;
    }

    /** Returns whether keys must be looked up before their values are submitted. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /**
     * Answers a client's question, within about two seconds.
     *
     * @throws ProblemException if this learner does not know where the log ends, or only other members keep its past
     */
    public KeyFindings find(List<Digest> keys) throws InterruptedException {
        if (index != null && !isNeeded && !isFresh(present)) {
            // A learner that is cut off would never see the table fill.
            long begunNanos = scheduler.nanoTime();
            var unused = readIndexes.await(WAIT_MILLIS);
            present = new Present(log.last(), begunNanos);
        }
        if (!isNeeded) {
            return KeyFindings.none(log.logId(), KeyFindings.State.NEEDLESS);
        }
        if (!hasDisk && log.cluster().first() < log.first()) {
            throw ProblemException.unavailable("this learner has no disk, and another member may keep older keys");
        }
        // A question without keys asks only for the need, and must not begin an index in a log that has no keys.
        Map<Digest, KeyOriginal> found = keys.isEmpty() ? Map.of() : findIfCurrent(keys);
        found = found != null ? found : awaitAndFind(keys);
        return found == null ? KeyFindings.none(log.logId(), KeyFindings.State.BEHIND)
                : new KeyFindings(log.logId(), KeyFindings.State.SEARCHED, found);
    }

    /** Returns the originals of the old keys among some; null if the caller must {@link #awaitAndFind}. */
    public @Nullable Map<Digest, KeyOriginal> findIfCurrent(List<Digest> keys) {
        Present known = present;
        return known != null && isFresh(known) ? search(keys, known.instance) : null;
    }

    private boolean isFresh(@Nullable Present known) {
        return known != null && scheduler.nanoTime() - known.nanos <= KeyFindings.FRESH_NANOS;
    }

    /** As {@link #findIfCurrent}, but waits up to two seconds for the index to reach the present. */
    public @Nullable Map<Digest, KeyOriginal> awaitAndFind(List<Digest> keys) throws InterruptedException {
        long begunNanos = scheduler.nanoTime();
        try {
            var unused = readIndexes.await(WAIT_MILLIS);
        } catch (ProblemException e) {
            scheduler.sleep(FAILED_PAUSE);
            return null;
        }
        long last = log.last();
        var unused = Objects.requireNonNull(index).await(last, Duration.ofMillis(WAIT_MILLIS));
        present = new Present(last, begunNanos);
        Map<Digest, KeyOriginal> found = search(keys, last);
        if (found == null) {
            warn("Values with idempotency keys wait, or go to another learner, since the index of keys has not reached"
                    + " instance " + last + ", or a part of the log is not repaired yet");
            scheduler.sleep(FAILED_PAUSE);
        }
        return found;
    }

    private @Nullable Map<Digest, KeyOriginal> search(List<Digest> keys, long through) {
        return Objects.requireNonNull(index).find(keys, through, limits);
    }

    private void warn(String line) {
        if (scheduler.nanoTime() - warnedNanos >= WARNING_NANOS) {
            warnedNanos = scheduler.nanoTime();
            logger.warn(line);
        }
    }

    @Override
    public void close() {
        if (index != null) {
            index.close();
        }
    }
}
