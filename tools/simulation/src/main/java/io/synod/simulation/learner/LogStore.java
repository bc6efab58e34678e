package io.synod.simulation.learner;

import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.StoreDamage;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** A learner's store during one life of the learner. */
interface LogStore {

    void append(Delivered delivered, LogId logId);

    void snapshot(LearnerSnapshot snapshot);

    /** Replaces the contents with a peer's snapshot. */
    void restore(LearnerSnapshot snapshot);

    /** Notes an erasure. The note is durable no later than the instance or snapshot that is handed over next. */
    void beginErasure(long instance, Bytes batch);

    /** The batches of the erasures that are noted, by instance. */
    Map<Long, Bytes> unfinishedErasures();

    /** Replaces an instance, unless it was dropped. The former record stays in the files. */
    void rewrite(Delivered delivered);

    /** Replaces a snapshot that is kept. The former record stays in the files. */
    void rewrite(LearnerSnapshot snapshot);

    /** Forgets a snapshot after which the log is not retained. */
    void dropSnapshot(long instance);

    /** Removes from the files all records that were replaced or dropped. */
    void purge();

    /** Drops the notes up to an instance. */
    void endErasures(long through);

    /** Whether the store has not failed and is not known to be damaged. */
    boolean isSound();

    /** The first instance that is kept. */
    long first();

    /** The last instance that is durable. */
    long stored();

    /**
     * Returns an instance; null if it is not kept.
     *
     * @throws Refusal if the instance is damaged
     */
    @Nullable
    Delivered read(long instance);

    /** The snapshots that are kept, by instance. */
    NavigableMap<Long, LearnerSnapshot> snapshots();

    @Nullable
    StoreDamage damage();

    /** The learner's process has ended, in good order or by a crash. */
    void end(boolean isOrderly);
}
