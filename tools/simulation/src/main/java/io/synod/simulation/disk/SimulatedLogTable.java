package io.synod.simulation.disk;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.storage.LogChange;
import io.synod.node.learner.storage.LogTable;
import io.synod.node.learner.storage.LogUpkeep;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.disk.LogFiles.StoredRecord;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A learner's table. Writes take time, and a crash leaves the whole of the commit in progress or nothing of it. */
final class SimulatedLogTable implements LogTable, LogUpkeep {

    private static final byte[] NONE = {};
    private static final int FILE_INSTANCES = 64;
    private static final String FLIPPED = "a bit has flipped";
    private static final long REWRITE_NANOS_MIN = 100_000;
    private static final long REWRITE_NANOS_MAX = 300_000_000;
    /** Some purges end only after those of the acceptors, which begin seconds after an erasure. */
    private static final double SLOW_PURGES = 0.1;
    private static final long SLOW_PURGE_NANOS_MAX = 8_000_000_000L;

    private final LearnerDisk disk;
    private final LogFiles files;
    private final SimulatedScheduler scheduler;
    private final SeededRandom random;
    private final TableObserver observer;
    /** The writes of the commit in progress. */
    private final List<Runnable> writes = new ArrayList<>();
    /** Where the log begins after a skip in the commit that is under way. A cut in that commit drops only the rest. */
    private long firstAfterSkip;
    private boolean isErasingStopped;
    /** How many threads rewrite files now. */
    private int working;
    private BiConsumer<InstanceRanges, String> onUnreadable = (_, _) -> {};

    SimulatedLogTable(LearnerDisk disk, LogFiles files, SimulatedScheduler scheduler, SeededRandom random,
            TableObserver observer) {
        this.disk = disk;
        this.files = files;
        this.scheduler = scheduler;
        this.random = random;
        this.observer = observer;
    }

    @Override
    public Loaded load() {
        // The table gives up a snapshot that it cannot load, and the next purge removes it.
        List.copyOf(files.damagedSnapshots)
                .forEach(instance -> files.dropSnapshots(files.snapshots.subMap(instance, true, instance, true)));
        NavigableMap<Long, Integer> lengths = new TreeMap<>();
        files.snapshots.forEach((instance, record) -> lengths.put(instance, record.length));
        return new Loaded(files.commit, files.logId, files.first, files.last(), new TreeMap<>(files.marks), lengths,
                new TreeMap<>(files.erasures));
    }

    @Override
    public void commit(long commit, List<LogChange> changes) throws IOException {
        writes.add(() -> files.commit = commit);
        changes.forEach(change -> writes.add(writeOf(change)));
        scheduler.block(disk.device().commitNanos());
        if (disk.hasFailed()) {
            writes.clear();
            observer.failed();
            throw new IOException("input/output error");
        }
        applyWrites();
    }

    /** The host has crashed. */
    void crashed() {
        if (!writes.isEmpty() && !disk.hasFailed() && random.nextBoolean()) {
            applyWrites();
        }
    }

    private void applyWrites() {
        writes.forEach(Runnable::run);
        writes.clear();
        firstAfterSkip = 0;
        observer.stored(files.last());
    }

    private Runnable writeOf(LogChange change) {
        return switch (change) {
            case LogChange.Appended appended -> {
                byte[] record = new byte[appended.length()];
                appended.record(ByteBuffer.wrap(record)).get(0, record);
                yield () -> {
                    files.logId = appended.logId();
                    files.last = appended.instance();
                    put(new StoredRecord(false, appended.instance(), record));
                };
            }
            case LogChange.SnapshotTaken(var snapshot, var mark) -> () -> put(snapshot, mark);
            case LogChange.Replaced(var snapshot, var mark) -> {
                firstAfterSkip = snapshot.instance() + 1;
                yield () -> {
                    files.logId = snapshot.logId();
                    files.last = snapshot.instance();
                    cut(snapshot.instance());
                    files.dropSnapshots(files.snapshots.headMap(snapshot.instance(), false));
                    put(snapshot, mark);
                };
            }
            case LogChange.SnapshotDropped(long instance) ->
                    () -> files.dropSnapshots(files.snapshots.subMap(instance, true, instance, true));
            case LogChange.Cut(long through) -> {
                observer.cutting(Math.max(files.first, firstAfterSkip), through + 1);
                yield () -> cut(through);
            }
            case LogChange.Prepended(long first, long _, Mark mark) -> () -> {
                files.first = first;
                files.marks.put(first - 1, mark);
            };
            case LogChange.Truncated(long last) -> () -> {
                files.last = last;
                files.dropInstances(files.instances.tailMap(last, false));
                files.dropSnapshots(files.snapshots.tailMap(last, false));
                files.marks.tailMap(last, false).clear();
            };
            case LogChange.ErasureBegun(long instance, Bytes batch) -> () -> files.erasures.put(instance, batch);
            case LogChange.ErasuresDropped(long first, long end) -> () -> files.erasures.subMap(first, end).clear();
            case LogChange.Awaited _ -> () -> {};
        };
    }

    private void cut(long through) {
        files.dropInstances(files.instances.headMap(through, true));
        files.marks.headMap(through, false).clear();
        files.first = through + 1;
    }

    private void put(LearnerSnapshot snapshot, Mark mark) {
        put(new StoredRecord(true, snapshot.instance(), LogRecords.record(snapshot)));
        files.marks.put(snapshot.instance(), mark);
    }

    private void put(StoredRecord record) {
        byte[] former = familyOf(record).put(record.instance(), record.bytes());
        if (former != null) {
            files.dead.add(new StoredRecord(record.isSnapshot(), record.instance(), former));
        }
        if (record.isSnapshot()) {
            files.damagedSnapshots.remove(record.instance());
        } else {
            files.readable.set(Math.toIntExact(record.instance()));
        }
        observer.written(record);
    }

    private NavigableMap<Long, byte[]> familyOf(StoredRecord record) {
        return record.isSnapshot() ? files.snapshots : files.instances;
    }

    @Override
    public byte[] read(long instance) throws IOException {
        if (files.instances.containsKey(instance) && !files.readable.get(Math.toIntExact(instance))) {
            throw new IOException(FLIPPED);
        }
        return files.instances.getOrDefault(instance, NONE);
    }

    @Override
    public void requireReadable(long first, long last) throws IOException {
        for (long instance = first; instance <= last; instance++) {
            if (read(instance).length == 0) {
                throw new IOException("instance " + instance + " is missing");
            }
        }
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        if (files.damagedSnapshots.contains(instance)) {
            throw new IOException(FLIPPED);
        }
        return files.snapshots.getOrDefault(instance, NONE);
    }

    @Override
    public void copyTo(Path directory) throws IOException {
        disk.create(directory, files.copy());
    }

    @Override
    public Checked check(long instance) {
        long first = instance - (instance - 1) % FILE_INSTANCES;
        Range covered = new Range(first, Math.max(instance, Math.min(files.last(), first + FILE_INSTANCES - 1)));
        InstanceRanges unreadable = files.holes().intersection(InstanceRanges.of(covered));
        return new Checked(covered, files.instances.subMap(first, covered.last() + 1).values().stream()
                .mapToLong(record -> record.length).sum(), unreadable, unreadable.isEmpty() ? "" : FLIPPED);
    }

    @Override
    public long mendOtherFiles() {
        files.snapshots.keySet().removeAll(files.damagedSnapshots);
        files.damagedSnapshots.clear();
        return files.snapshots.values().stream().mapToLong(record -> record.length).sum();
    }

    @Override
    public void mend(Range instances) {
        InstanceRanges unreadable = files.holes().intersection(InstanceRanges.of(instances));
        if (!unreadable.isEmpty()) {
            onUnreadable.accept(unreadable, FLIPPED);
            unreadable.ranges().forEach(range -> files.instances.subMap(range.first(), range.last() + 1).clear());
        }
    }

    @Override
    public void fill(List<Delivered> instances) throws IOException, InterruptedException {
        mend(new Range(instances.getFirst().instance(), instances.getLast().instance()));
        work(random.logBetween(REWRITE_NANOS_MIN, REWRITE_NANOS_MAX));
        instances.forEach(observer::filled);
        instances.forEach(one -> put(new StoredRecord(false, one.instance(), LogRecords.record(one))));
    }

    @Override
    public void whenUnreadable(BiConsumer<InstanceRanges, String> listener) {
        onUnreadable = listener;
    }

    /** Frees nothing, as when each file still has a record that is kept. */
    @Override
    public void reclaim(long first) {}

    @Override
    public void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        replace(instances.stream().map(one -> new StoredRecord(false, one.instance(), LogRecords.record(one)))
                .toList());
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        replace(List.of(new StoredRecord(true, snapshot.instance(), LogRecords.record(snapshot))));
    }

    private void replace(List<StoredRecord> records) throws IOException, InterruptedException {
        work(random.logBetween(REWRITE_NANOS_MIN, REWRITE_NANOS_MAX));
        for (StoredRecord record : records) {
            if (familyOf(record).containsKey(record.instance())) {
                put(record);
                observer.replaced(files.dead.getLast(), record);
            }
        }
    }

    @Override
    public long purge() throws IOException, InterruptedException {
        files.dropInstances(files.instances.headMap(files.first, false));
        int before = files.dead.size();
        work(random.chance(SLOW_PURGES) ? random.between(0, SLOW_PURGE_NANOS_MAX)
                : random.logBetween(REWRITE_NANOS_MIN, REWRITE_NANOS_MAX));
        List<StoredRecord> purged = files.dead.subList(0, before);
        long bytes = purged.stream().mapToLong(record -> record.bytes().length).sum();
        purged.clear();
        return bytes;
    }

    private void work(long nanos) throws IOException, InterruptedException {
        working++;
        try {
            scheduler.sleep(Duration.ofNanos(isErasingStopped ? 0 : nanos));
        } finally {
            working--;
        }
        if (isErasingStopped || disk.hasFailed() || disk.isFull()) {
            throw new IOException("the files cannot be rewritten now");
        }
    }

    @Override
    public void stopErasing() {
        isErasingStopped = true;
        // The store waits for those threads with a real lock, which would block the whole simulation.
        while (working > 0) {
            scheduler.block(REWRITE_NANOS_MAX);
        }
    }

    @Override
    public void settle() {}

    @Override
    public void close() {}

    @Override
    public LogUpkeep upkeep() {
        return this;
    }
}
