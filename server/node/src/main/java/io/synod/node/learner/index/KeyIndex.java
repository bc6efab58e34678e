package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.logging.Logger;
import io.synod.node.learner.index.LogFollower.Kind;
import io.synod.node.learner.index.LogFollower.Step;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.record.Timestamps;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Digest;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.protocol.stream.ValueDigests;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values of the idempotency keys that the log's table may have forgotten (rule U6). A task follows the
 * delivered log, so the index can always be deleted and made again. Thread-safe.
 */
public final class KeyIndex implements AutoCloseable {

    /** The name of the index's directory in a learner's data directory. */
    public static final String DIRECTORY = "key-index";

    private static final Logger logger = Logger.of(KeyIndex.class);
    private static final Duration REST = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final int STEP_INSTANCES = 1_024;
    private static final long STEP_BYTES = 1 << 20;
    /** After a crash, writers wait until at most so many steps have been made again. */
    private static final int STEPS_A_FLUSH = 512;

    private final DeliveredLog log;
    private final StreamIndex streams;
    private final long windowMillis;
    private final LogFollower<KeyTable> follower;
    private volatile long keylessThrough;

    // Only the task uses the following fields.
    private long steps;
    private boolean isAnnounced;

    /**
     * @param data the learner's data directory
     * @param window for how long a key is kept at least, by the log's time (rule C3)
     */
    public KeyIndex(DeliveredLog log, StreamIndex streams, Path data, IndexEngine.Opener engine, Duration window,
            Scheduler scheduler) {
        this.log = log;
        this.streams = streams;
        this.windowMillis = window.toMillis();
        this.follower = new LogFollower<>(new Kind<>("index of idempotency keys", REST, RETRY, this::open, this::step),
                log, data.resolve(DIRECTORY), engine, scheduler);
    }

    /** Returns whether this process or an earlier one has begun the index. */
    public boolean exists() {
        return follower.exists();
    }

    /** Says that the log's table of keys is empty after an instance. A beginning without keys is not read again. */
    public void onKeyless(long instance) {
        if (keylessThrough == instance - 1) {
            keylessThrough = instance;
        }
    }

    /** Has the log indexed from now on. The call does not wait. */
    public void start() {
        follower.start();
    }

    /** Waits until the index has an instance, and returns false if it does not get there in time. */
    public boolean await(long instance, Duration timeout) throws InterruptedException {
        return follower.await(timeout, () -> follower.ask(false, now -> reaches(now, instance)) ? this : null) != null;
    }

    private boolean reaches(KeyTable now, long instance) {
        return now.log.equals(log.logId()) && now.next() > instance;
    }

    /**
     * Returns the originals of those keys that are more than halfway to being forgotten by the log's table.
     *
     * @return null if the index lacks keys up to the instance {@code through}, or an original cannot be read now
     */
    public @Nullable Map<Digest, KeyOriginal> find(List<Digest> keys, long through, SessionLimits limits) {
        Map<Digest, KeyTable.Place> places = new HashMap<>();
        boolean isCurrent = follower.ask(false, now -> {
            if (!reaches(now, through) || lacksKeys(now)) {
                return false;
            }
            for (Digest key : keys) {
                KeyTable.Place place = now.find(key);
                // After a crash the index may have instances that the learner must deliver again.
                if (place != null && place.instance() > log.last()) {
                    return false;
                }
                if (place != null && (now.uses() - place.uses() > limits.keysMax() / 2
                        || log.last() - place.instance() > limits.expiryInstances() / 2)) {
                    places.put(key, place);
                }
            }
            return true;
        });
        try {
            return isCurrent ? originalsAt(places) : null;
        } catch (RecordDamagedException | ProblemException e) {
            return null;
        }
    }

    /** The keys of a hole that no member can fill are lost with their values, so no writer waits for those. */
    private boolean lacksKeys(KeyTable now) {
        return now.cutAt > log.first() || now.hole >= log.first() && !log.cluster().isLost(now.hole);
    }

    /** An erased value has left its digests in its batch (rule E4). */
    private Map<Digest, KeyOriginal> originalsAt(Map<Digest, KeyTable.Place> places) {
        Map<Long, Map<Integer, Digest>> byEntry = new HashMap<>();
        places.forEach((key, place) -> byEntry.computeIfAbsent(place.entryInstance(), any -> new HashMap<>())
                .put(place.ordinal(), key));
        Map<Digest, KeyOriginal> originals = new HashMap<>();
        byEntry.forEach((instance, wanted) -> {
            Delivered delivered = log.unmasked(instance);
            if (delivered != null) {
                Map<Integer, ValueDigests> erased = RewrittenBatch.digestsOf(delivered.batch());
                KeyTable.forEachKeyed(delivered, (keyed, ordinal) -> {
                    Digest key = wanted.get(ordinal);
                    if (key != null) {
                        originals.put(key, original(Objects.requireNonNull(places.get(key)), keyed,
                                erased.get(ordinal)));
                    }
                });
            }
        });
        // An append without an idempotency key repeats nothing, whatever stands in for the key.
        originals.values().removeIf(original -> original.essence().equals(Digest.NONE));
        return originals;
    }

    private static KeyOriginal original(KeyTable.Place place, LogEntry.KeyedValue entry,
            @Nullable ValueDigests erased) {
        ValueDigests digests =
                erased != null ? erased
                        : ValueDigests.ofAny(ValueBlocks.valuesIn(entry.value().body()).iterator().next());
        return new KeyOriginal(place.instance(), place.index(), digests.essence());
    }

    private Step step(KeyTable now) throws IOException {
        if (!now.log.equals(log.logId()) || now.next() < log.first() || now.hole > 0 && isReadable(now.hole)
                || now.cutAt > log.first() && !streams.isGrowing()) {
            return Step.OUTDATED;
        }
        boolean isBehind = now.next() <= log.last() && follow(now);
        if (!isBehind && !isAnnounced) {
            isAnnounced = true;
            logger.info("The index of idempotency keys is ready, up to instance {}", now.next() - 1);
        }
        boolean hasAll = now.next() > log.last() && now.hole == 0 && now.cutAt <= log.first();
        return isBehind ? Step.BEHIND : hasAll ? Step.CURRENT : Step.HINDERED;
    }

    private boolean isReadable(long instance) {
        try {
            return log.unmasked(instance) != null;
        } catch (RecordDamagedException | ProblemException e) {
            return false;
        }
    }

    private KeyTable open(IndexEngine engine) throws IOException {
        isAnnounced = false;
        long retained = log.first();
        long logMillis = log.clock().logMillis();
        long first;
        try {
            first = logMillis == LogEntry.Timestamp.NONE ? retained
                    : log.times().find(logMillis - windowMillis).first();
        } catch (RecordDamagedException e) {
            first = e.hole().first();
        }
        KeyTable table = new KeyTable(engine, log.logId(), Math.max(first, keylessThrough + 1),
                first <= retained && keylessThrough < retained);
        table.date(this::timestampFrom);
        return table;
    }

    private long timestampFrom(long instance) {
        try {
            return Timestamps.from(instance, log::unmasked);
        } catch (ProblemException e) {
            // The store cannot open a file for now.
            return LogEntry.Timestamp.NONE;
        }
    }

    private boolean follow(KeyTable now) throws IOException {
        now.turnOver(timestampFrom(now.next()), windowMillis, log.first());
        long from = now.next();
        long next = from;
        long bytes = 0;
        try {
            for (; next - from < STEP_INSTANCES && bytes < STEP_BYTES; next++) {
                Delivered delivered = log.unmasked(next);
                if (delivered == null) {
                    break;
                }
                now.add(delivered);
                bytes += delivered.batch().length();
            }
        } catch (RecordDamagedException e) {
            if (now.hole == 0) {
                now.hole = next;
            }
            next = Math.max(next, e.hole().last()) + 1;
        } catch (ProblemException ignored) {
            // The store cannot open a file for now, and the next step tries again.
        }
        now.commit(next);
        steps++;
        if (steps % STEPS_A_FLUSH == 0) {
            now.flush();
        }
        return next - from >= STEP_INSTANCES || bytes >= STEP_BYTES;
    }

    @Override
    public void close() {
        follower.close();
    }
}
