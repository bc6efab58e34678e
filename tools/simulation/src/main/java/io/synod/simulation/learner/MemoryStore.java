package io.synod.simulation.learner;

import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.StoreDamage;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The store of a learner without a disk. It keeps no instances, and only the newest snapshots. */
final class MemoryStore implements LogStore {

    private static final int SNAPSHOTS_MAX = 2;

    private final NavigableMap<Long, LearnerSnapshot> snapshots = new TreeMap<>();
    private long stored;

    @Override
    public void append(Delivered delivered, LogId logId) {
        stored = delivered.instance();
    }

    @Override
    public void snapshot(LearnerSnapshot snapshot) {
        snapshots.put(snapshot.instance(), snapshot);
        if (snapshots.size() > SNAPSHOTS_MAX) {
            snapshots.pollFirstEntry();
        }
    }

    @Override
    public void restore(LearnerSnapshot snapshot) {
        snapshots.clear();
        snapshot(snapshot);
        stored = snapshot.instance();
    }

    @Override
    public void beginErasure(long instance, Bytes batch) {}

    @Override
    public Map<Long, Bytes> unfinishedErasures() {
        return Map.of();
    }

    @Override
    public void rewrite(Delivered delivered) {}

    @Override
    public void rewrite(LearnerSnapshot snapshot) {
        snapshots.replace(snapshot.instance(), snapshot);
    }

    @Override
    public void dropSnapshot(long instance) {
        snapshots.remove(instance);
    }

    @Override
    public void purge() {}

    @Override
    public void endErasures(long through) {}

    @Override
    public boolean isSound() {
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
    public NavigableMap<Long, LearnerSnapshot> snapshots() {
        return snapshots;
    }

    @Override
    public @Nullable StoreDamage damage() {
        return null;
    }

    @Override
    public void end(boolean isOrderly) {
        snapshots.clear();
    }
}
