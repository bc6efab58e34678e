package io.synod.simulation.learner;

import io.synod.learner.LearnerSnapshot;
import io.synod.learner.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.CheckpointCatalog;
import io.synod.retention.CheckpointCatalog.Entry;
import io.synod.retention.ObjectTails;
import io.synod.simulation.learner.Refusal.Reason;
import io.synod.simulation.world.Trace;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Keeps on a learner's disk the checkpoints that a {@link CheckpointCatalog} accepts. */
final class StoredCheckpoints {

    private final LearnerDisk disk;
    private final LogStore store;
    private final ServedLog log;
    private final int kept;
    private final @Nullable Continuation continuation;
    private final Life life;
    private final KeepingCheck check;
    private final Trace trace;
    private final UnaryOperator<LearnerSnapshot> withoutValues;
    private CheckpointCatalog<Checkpoint> catalog;

    /** @param withoutValues returns a state as a checkpoint may keep it (rule E3) */
    StoredCheckpoints(LearnerDisk disk, LogStore store, ServedLog log, int kept, @Nullable Continuation continuation,
            Life life, KeepingCheck check, Trace trace, UnaryOperator<LearnerSnapshot> withoutValues) {
        this.withoutValues = withoutValues;
        this.disk = disk;
        this.store = store;
        this.log = log;
        this.life = life;
        this.check = check;
        this.trace = trace;
        this.kept = kept;
        this.continuation = continuation;
        this.catalog = load();
    }

    private CheckpointCatalog<Checkpoint> load() {
        return new CheckpointCatalog<>(kept, continuation, disk.checkpoints.stream().map(Checkpoint::toEntry).toList());
    }

    /** The checkpoints that are valid in the learner's log, the oldest first. */
    List<Checkpoint> all() {
        return contents(catalog.all(log.logId()));
    }

    List<Checkpoint> all(String name) {
        return contents(catalog.all(log.logId(), name));
    }

    List<Checkpoint> newestOfEach() {
        return contents(catalog.newestOfEach(log.logId()));
    }

    private static List<Checkpoint> contents(List<Entry<Checkpoint>> entries) {
        return entries.stream().map(Entry::contents).toList();
    }

    @Nullable
    Checkpoint newest(String name) {
        List<Checkpoint> all = all(name);
        return all.isEmpty() ? null : all.getLast();
    }

    /** Reads the whole of a checkpoint. A checkpoint that turns out to be damaged is set aside. */
    Checkpoint read(String name, long instance) {
        Checkpoint found = all(name).stream().filter(one -> one.instance() == instance).findFirst().orElseThrow(
                () -> new Refusal(Reason.NOT_FOUND, "there is no checkpoint '" + name + "' at instance " + instance));
        if (disk.damagedCheckpoints.contains(found)) {
            trace.record(life.host() + " finds the checkpoint " + found + " damaged");
            catalog = catalog.without(name, instance);
            disk.checkpoints.remove(found);
            throw new Refusal(Reason.DAMAGED, "the checkpoint " + found + " is damaged");
        }
        return found;
    }

    boolean wasDamaged(String name) {
        return disk.damagedCheckpoints.stream().anyMatch(damaged -> damaged.name().equals(name));
    }

    void requireKept(String name, long instance) {
        String refusal = catalog.refusal(log.logId(), name, instance);
        if (refusal != null) {
            throw new Refusal(Reason.OUTDATED, refusal);
        }
    }

    Checkpoint put(String name, LearnerSnapshot state, Bytes bytes) {
        requireKept(name, state.instance());
        Checkpoint stored = new Checkpoint(name, state.instance(), state.logId(), life.wallNanos(), bytes,
                withoutValues.apply(state));
        List<Checkpoint> before = all(name);
        CheckpointCatalog.Added<Checkpoint> added = catalog.add(stored.toEntry(), log.last());
        catalog = added.catalog();
        disk.checkpoints.removeIf(other -> other.instance() == stored.instance() && other.name().equals(name));
        disk.checkpoints.removeAll(contents(added.dropped()));
        disk.checkpoints.add(stored);
        trace.print(() -> life.host() + " stores the checkpoint " + stored);
        check.added(life.host(), stored, before, all(name), store.first(), log.last());
        return stored;
    }

    /** Erases the waiting values in the checkpoints that were stored before the log's level had erasures. */
    void eraseBuffered() {
        disk.checkpoints.replaceAll(former -> {
            LearnerSnapshot state = withoutValues.apply(former.state());
            Checkpoint erased =
                    new Checkpoint(former.name(), former.instance(), former.log(), former.storedNanos(), former.bytes(),
                            state);
            disk.damagedCheckpoints.replaceAll(damaged -> damaged.equals(former) ? erased : damaged);
            return erased;
        });
        catalog = load();
    }

    /** Stores the next checkpoint of an object, unless a newer checkpoint has taken the place of the tail's base. */
    void append(ObjectTails.Tail tail, LearnerSnapshot state) {
        Checkpoint base = newest(tail.base().name());
        if (base == null || base.instance() != tail.base().instance()) {
            return;
        }
        Bytes bytes = tail.bytes();
        if (tail.keepsBase()) {
            Bytes earlier = read(base.name(), base.instance()).bytes();
            ByteBuffer whole = ByteBuffer.allocate(earlier.length() + bytes.length());
            earlier.writeTo(whole);
            bytes.writeTo(whole);
            bytes = Bytes.wrap(whole.array());
        }
        check.appended(life.host(), base, put(base.name(), state, bytes));
    }

    /** Builds the log's state at a delivered instance from the nearest earlier snapshot or checkpoint. */
    LearnerSnapshot stateAt(long instance) {
        Map.Entry<Long, LearnerSnapshot> taken = store.snapshots().floorEntry(instance);
        LearnerSnapshot nearest = taken == null ? null : taken.getValue();
        for (Checkpoint checkpoint : all()) {
            if (checkpoint.instance() <= instance && (nearest == null || nearest.instance() < checkpoint.instance())) {
                nearest = checkpoint.state();
            }
        }
        LogState state = nearest == null ? LogState.empty() : LogState.of(nearest);
        while (state.position() < instance) {
            Bytes batch = Objects.requireNonNull(log.get(state.position() + 1)).batch();
            state.apply(state.position() + 1, batch);
        }
        return state.snapshot(log.logId());
    }
}
