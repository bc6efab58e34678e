package io.synod.simulation.learner;

import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.StoreDamage;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.retention.RetainedLog;
import io.synod.retention.RetainedLog.Drop;
import io.synod.retention.Retention;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Commits what a learner delivers to its disk, one group at a time, and drops what {@link RetainedLog} no longer keeps.
 * A crash leaves the whole of the commit in progress or nothing of it.
 */
final class DurableStore implements LogStore {

    /** What the store asks and tells the rest of the service. */
    interface Reports {

        /** Returns the instance up to which the log may be dropped, if retention would drop it up to another. */
        long allowCut(long wanted);

        /** Retention has moved the first instance, which was {@code before}. */
        void cut(long before);

        /** A commit is durable, and with it the log up to an instance. */
        void stored(long through);
    }

    private static final int PACE_NANOS_MAX = 50_000_000;

    private final LearnerDisk disk;
    private final Life life;
    private final SeededRandom random;
    private final Reports reports;
    private final RetainedLog range;
    /** Each change that was handed over tells the range of itself, and adds its writes to the commit. */
    private final List<Runnable> handed = new ArrayList<>();
    /** The writes of the commit in progress. */
    private final List<Runnable> writes = new ArrayList<>();
    private final Map<Long, Delivered> pending = new HashMap<>();
    private boolean isCommitting;
    private boolean hasNewMark;

    DurableStore(LearnerDisk disk, Retention retention, Life life, SeededRandom random, Reports reports) {
        this.disk = disk;
        this.life = life;
        this.random = random;
        this.reports = reports;
        NavigableMap<Long, Integer> lengths = new TreeMap<>();
        disk.snapshots.forEach((instance, snapshot) -> lengths.put(instance, snapshot.length()));
        this.range = new RetainedLog(retention, disk.first, disk.last, disk.marks, lengths, life.wallMillis());
        disk.replayed().values().forEach(delivered -> range.onReplayed(delivered.batch().length()));
    }

    @Override
    public void append(Delivered delivered, LogId logId) {
        pending.put(delivered.instance(), delivered);
        hand(() -> {
            range.onAppended(delivered.instance(), delivered.batch().length());
            writes.add(() -> {
                disk.log.put(delivered.instance(), delivered);
                disk.last = delivered.instance();
                disk.logId = logId;
                pending.remove(delivered.instance());
            });
        });
    }

    @Override
    public void snapshot(LearnerSnapshot snapshot) {
        long millis = life.wallMillis();
        hand(() -> {
            hasNewMark = true;
            write(snapshot, range.onSnapshot(snapshot.instance(), snapshot.length(), millis));
        });
    }

    @Override
    public void restore(LearnerSnapshot snapshot) {
        long millis = life.wallMillis();
        hand(() -> {
            writes.add(() -> {
                disk.dropInstances(disk.log);
                disk.dropSnapshots(disk.snapshots);
                disk.marks.clear();
                disk.first = snapshot.instance() + 1;
                disk.last = snapshot.instance();
                disk.logId = snapshot.logId();
            });
            write(snapshot, range.onReplaced(snapshot.instance(), snapshot.length(), millis));
        });
    }

    private void write(LearnerSnapshot snapshot, Mark mark) {
        writes.add(() -> {
            disk.snapshots.put(snapshot.instance(), snapshot);
            disk.marks.put(snapshot.instance(), mark);
        });
    }

    private void hand(Runnable change) {
        handed.add(change);
        if (!isCommitting) {
            commit();
        }
    }

    private void commit() {
        isCommitting = true;
        life.after(random.between(0, PACE_NANOS_MAX), () -> {
            form();
            life.after(disk.device.commitNanos(), () -> {
                apply();
                isCommitting = false;
                if (!handed.isEmpty() && !disk.hasFailed()) {
                    commit();
                }
            });
        });
    }

    private void form() {
        if (disk.hasFailed()) {
            return;
        }
        handed.forEach(Runnable::run);
        handed.clear();
        if (hasNewMark) {
            hasNewMark = false;
            long before = range.first();
            range.thinSnapshots().forEach(this::drop);
            long wanted = range.wantedCut(life.wallMillis());
            range.cut(wanted < before ? wanted : reports.allowCut(wanted)).forEach(this::drop);
            if (range.first() > before) {
                reports.cut(before);
            }
        }
    }

    private void drop(Drop drop) {
        writes.add(() -> {
            switch (drop) {
                case Drop.Snapshot(long instance) ->
                        disk.dropSnapshots(disk.snapshots.subMap(instance, true, instance, true));
                case Drop.Log(long through) -> {
                    disk.dropInstances(disk.log.headMap(through, true));
                    disk.marks.headMap(through, false).clear();
                    disk.first = through + 1;
                }
            }
        });
    }

    private void apply() {
        if (!disk.hasFailed()) {
            writes.forEach(Runnable::run);
            reports.stored(disk.last);
        }
        writes.clear();
    }

    @Override
    public void beginErasure(long instance, Bytes batch) {
        hand(() -> writes.add(() -> disk.erasures.put(instance, batch)));
    }

    @Override
    public Map<Long, Bytes> unfinishedErasures() {
        return disk.erasures;
    }

    @Override
    public void rewrite(Delivered delivered) {
        Delivered former = disk.log.replace(delivered.instance(), delivered);
        if (former != null) {
            disk.deadInstances.add(former);
        }
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) {
        LearnerSnapshot former = disk.snapshots.replace(snapshot.instance(), snapshot);
        if (former != null) {
            disk.deadSnapshots.add(former);
        }
    }

    /** Retention drops a snapshot together with the log after it. */
    @Override
    public void dropSnapshot(long instance) {}

    /** What retention has decided to drop is dropped first, since the pass has not visited it. */
    @Override
    public void purge() {
        apply();
        disk.deadInstances.clear();
        disk.deadSnapshots.clear();
    }

    @Override
    public void endErasures(long through) {
        disk.erasures.headMap(through, true).clear();
    }

    @Override
    public boolean isSound() {
        return !disk.hasFailed() && disk.damage() == null;
    }

    @Override
    public long first() {
        return range.first();
    }

    @Override
    public long stored() {
        return disk.last;
    }

    @Override
    public @Nullable Delivered read(long instance) {
        Delivered waiting = pending.get(instance);
        if (waiting != null || instance < first()) {
            return waiting;
        }
        if (disk.isDamaged(instance)) {
            throw new Refusal(Refusal.Reason.DAMAGED, "instance " + instance + " is damaged here");
        }
        return disk.log.get(instance);
    }

    @Override
    public NavigableMap<Long, LearnerSnapshot> snapshots() {
        return disk.snapshots;
    }

    @Override
    public @Nullable StoreDamage damage() {
        return disk.damage();
    }

    @Override
    public void end(boolean isOrderly) {
        if (isOrderly) {
            apply();
            form();
        }
        if (isOrderly || random.nextBoolean()) {
            apply();
        }
    }
}
