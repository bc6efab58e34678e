package io.synod.simulation.learner;

import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.StoreDamage;
import io.synod.protocol.LogId;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** A learner's store during one life of the learner. */
interface LogStore {

    void append(Delivered delivered, LogId logId);

    void snapshot(LearnerSnapshot snapshot);

    /** Replaces the contents with a peer's snapshot. */
    void restore(LearnerSnapshot snapshot);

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
