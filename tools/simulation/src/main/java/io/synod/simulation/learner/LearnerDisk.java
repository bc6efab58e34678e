package io.synod.simulation.learner;

import io.synod.learner.Delivered;
import io.synod.learner.LearnerRecovery;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.StoreDamage;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.VirtualDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What is durable in a learner's data directory: its store and its checkpoints. It outlives the learner's process. */
public final class LearnerDisk {

    final NavigableMap<Long, Delivered> log = new TreeMap<>();
    final NavigableMap<Long, LearnerSnapshot> snapshots = new TreeMap<>();
    final NavigableMap<Long, Mark> marks = new TreeMap<>();
    /** The batches of the unfinished erasures, by instance. */
    final NavigableMap<Long, Bytes> erasures = new TreeMap<>();
    /** The records that were replaced or dropped. They stay in the files until a purge. */
    final List<Delivered> deadInstances = new ArrayList<>();
    final List<LearnerSnapshot> deadSnapshots = new ArrayList<>();
    final List<Checkpoint> checkpoints = new ArrayList<>();
    /** The checkpoints in which a bit has flipped. Nobody knows that until they are read. */
    final List<Checkpoint> damagedCheckpoints = new ArrayList<>();
    final VirtualDisk device;
    LogId logId = LogId.UNKNOWN;
    long first = 1;
    long last;

    private final StorageId storageId;
    private final Set<Long> damaged = new TreeSet<>();
    private @Nullable StoreDamage damage;
    private boolean hasFailed;

    /** Makes an empty directory. */
    public LearnerDisk(StorageId storageId, VirtualDisk device) {
        this.storageId = storageId;
        this.device = device;
    }

    /** Fills an empty directory with some instances of a log that no cluster of this run has. */
    public void fillWith(LogId other, long instances) {
        logId = other;
        while (last < instances) {
            last++;
            log.put(last, new Delivered(last, Bytes.EMPTY, List.of()));
        }
    }

    /** Returns a copy of the store, with the checkpoints that a predicate selects. */
    LearnerDisk copy(VirtualDisk target, Predicate<Checkpoint> selected) {
        LearnerDisk copy = new LearnerDisk(storageId, target);
        copy.log.putAll(log);
        copy.snapshots.putAll(snapshots);
        copy.marks.putAll(marks);
        copy.erasures.putAll(erasures);
        copy.deadInstances.addAll(deadInstances);
        copy.deadSnapshots.addAll(deadSnapshots);
        checkpoints.stream().filter(selected).forEach(copy.checkpoints::add);
        copy.damagedCheckpoints.addAll(damagedCheckpoints);
        copy.logId = logId;
        copy.first = first;
        copy.last = last;
        return copy;
    }

    /** Drops a part of {@link #log}. */
    void dropInstances(Map<Long, Delivered> part) {
        deadInstances.addAll(part.values());
        part.clear();
    }

    /** Drops a part of {@link #snapshots}. */
    void dropSnapshots(Map<Long, LearnerSnapshot> part) {
        deadSnapshots.addAll(part.values());
        part.clear();
    }

    /** The log of the stored instances; unknown if there are none. */
    public LogId logId() {
        return logId;
    }

    /** The first instance that is kept. */
    public long first() {
        return first;
    }

    /** The last instance that is durable. */
    public long last() {
        return last;
    }

    /** The earliest instance after which another log can continue from this store. */
    public long earliest() {
        return first > 1 ? snapshots.firstKey() : 1;
    }

    /** The damage that was found in the store; null if there is none. */
    public @Nullable StoreDamage damage() {
        return damage;
    }

    /** Makes a stored instance unreadable, and returns all damage that is known then. */
    public StoreDamage damage(long instance) {
        damaged.add(instance);
        damage = damage == null ? new StoreDamage(instance, instance, "a bit flipped") : damage.with(instance);
        return damage;
    }

    /** Flips a bit in one of the checkpoints, and returns that checkpoint; null if there is none. */
    public @Nullable Checkpoint damageCheckpoint(SeededRandom random) {
        if (checkpoints.isEmpty()) {
            return null;
        }
        Checkpoint chosen = checkpoints.get(random.between(0, checkpoints.size() - 1));
        damagedCheckpoints.add(chosen);
        return chosen;
    }

    boolean isDamaged(long instance) {
        return damaged.contains(instance);
    }

    /** From now on nothing becomes durable in the store, and no learner starts on it. */
    public void fail() {
        hasFailed = true;
    }

    public boolean hasFailed() {
        return hasFailed;
    }

    /** Ends the faults of the device. */
    public void heal() {
        device.heal();
    }

    /**
     * Opens the store, and cuts it back to the part that a continuation takes over.
     *
     * @return false if the store refuses the start
     */
    public boolean open(@Nullable Continuation continuation) {
        long kept = continuation != null && continuation.ends(logId) ? continuation.lastOf(logId) : last;
        if (hasFailed || kept < last && kept < earliest()) {
            return false;
        }
        if (kept < last) {
            last = kept;
            dropInstances(log.tailMap(last, false));
            dropSnapshots(snapshots.tailMap(last, false));
            erasures.tailMap(last, false).clear();
            marks.tailMap(last, false).clear();
            damaged.removeIf(instance -> instance > kept);
        }
        return damaged.stream().noneMatch(replayed()::containsKey);
    }

    /** Returns what a learner starts with; {@code fresh} is its new storage id if the store is damaged. */
    public LearnerRecovery recovery(StorageId fresh, @Nullable Continuation continuation) {
        return new LearnerRecovery(damage == null ? storageId : fresh,
                continuation != null && continuation.ends(logId) ? LogId.UNKNOWN : logId,
                snapshots.isEmpty() ? null : snapshots.lastEntry().getValue(),
                replayed().values().stream().map(Delivered::batch).toList(), damage, null);
    }

    /** The instances after the newest snapshot. */
    NavigableMap<Long, Delivered> replayed() {
        return log.tailMap(snapshots.isEmpty() ? 0 : snapshots.lastKey(), false);
    }
}
