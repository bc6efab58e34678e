package io.synod.node.learner.storage;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.part.ClusterClock;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.runtime.storage.StorageState;
import io.synod.runtime.thread.Scheduler;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps nothing beyond the process: each start makes a new store with a new id. The store keeps no instances, since the
 * delivered log has the newest in memory. It keeps the newest snapshots, from which a peer may begin.
 */
public final class MemoryLearnerStore implements LearnerStore {

    private static final int SNAPSHOTS_MAX = 2;

    private final StorageId storageId;
    private final ClusterClock clock;
    private final ConcurrentSkipListMap<Long, LearnerSnapshot> snapshots = new ConcurrentSkipListMap<>();
    private volatile long stored;
    private volatile @Nullable RecordWindow newest;

    /** Makes a store with the system's clocks. */
    public MemoryLearnerStore(StorageId storageId) {
        this(storageId, Scheduler.SYSTEM);
    }

    /** @param storageId names this incarnation of the process */
    public MemoryLearnerStore(StorageId storageId, Scheduler scheduler) {
        this.storageId = storageId;
        this.clock = new ClusterClock(scheduler);
    }

    @Override
    public LearnerRecovery recover() {
        return LearnerRecovery.empty(storageId.inMemory());
    }

    /** Reports nothing, because a learner in memory holds an instance as soon as it delivers the instance. */
    @Override
    public void attach(StoreReports reports) {}

    @Override
    public void append(RecordWindow window, LogId logId) {
        newest = window;
        stored = window.last();
        clock.onDelivered(window.lastMillis());
    }

    @Override
    public ClusterClock clock() {
        return clock;
    }

    @Override
    public void snapshot(LearnerSnapshot snapshot) {
        snapshots.put(snapshot.instance(), snapshot);
        while (snapshots.size() > SNAPSHOTS_MAX) {
            snapshots.pollFirstEntry();
        }
    }

    @Override
    public void restore(LearnerSnapshot snapshot) {
        snapshots.clear();
        snapshots.put(snapshot.instance(), snapshot);
        stored = snapshot.instance();
    }

    /** Notes nothing, because the next start begins with an empty store. */
    @Override
    public void beginErasure(long instance, Bytes batch) {}

    @Override
    public NavigableMap<Long, Bytes> unfinishedErasures() {
        return Collections.emptyNavigableMap();
    }

    /** Does nothing, because this store keeps no instances. */
    @Override
    public void rewrite(List<Delivered> instances) {}

    @Override
    public void rewrite(LearnerSnapshot snapshot) {
        snapshots.replace(snapshot.instance(), snapshot);
    }

    @Override
    public void dropSnapshot(long instance) {
        snapshots.remove(instance);
    }

    /** Does nothing, because this store has no files. */
    @Override
    public void purge(long through) {}

    @Override
    public boolean isInMemory() {
        return true;
    }

    @Override
    public long first() {
        return stored + 1;
    }

    @Override
    public long stored() {
        return stored;
    }

    @Override
    public @Nullable Delivered read(long instance) {
        return null;
    }

    @Override
    public @Nullable LearnerSnapshot snapshotAtOrBelow(long instance) {
        Map.Entry<Long, LearnerSnapshot> at = snapshots.floorEntry(instance);
        return at == null ? null : at.getValue();
    }

    @Override
    public List<Long> snapshots() {
        return List.copyOf(snapshots.keySet());
    }

    @Override
    public @Nullable StoreDamage damage() {
        return null;
    }

    /** Notes nothing, because the next start begins with an empty store. */
    @Override
    public void suspect(SuspectLog why) {}

    @Override
    public StorageState state() {
        return StorageState.MEMORY;
    }

    @Override
    public @Nullable String failure() {
        return null;
    }

    @Override
    public void close() {
        RecordWindow window = newest;
        if (window != null) {
            window.release(stored);
        }
    }
}
