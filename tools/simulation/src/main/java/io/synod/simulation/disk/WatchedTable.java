package io.synod.simulation.disk;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogTable;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.simulation.process.SimulatedScheduler;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Puts delays, faults and checks around the product's table. That table holds a real lock during its calls, so a change
 * first takes its time and is then made at once. If the host crashes meanwhile, the change is made up to a random step.
 */
final class WatchedTable implements LogTable {

    private static final long REWRITE_NANOS_MIN = 100_000;
    private static final long REWRITE_NANOS_MAX = 300_000_000;
    private static final long SHORT_NANOS_MAX = 10_000_000;

    /** Some purges end only after those of the acceptors, which begin seconds after an erasure. */
    private static final double SLOW_PURGES = 0.1;
    private static final long SLOW_PURGE_NANOS_MAX = 8_000_000_000L;

    @FunctionalInterface
    private interface Change {
        void make() throws IOException, InterruptedException;
    }

    private final LogTable table;
    private final LearnerDisk disk;
    private final StoredLog model;
    private final SimulatedScheduler scheduler;
    private final SeededRandom random;
    private final TableObserver observer;

    /** The changes whose time is passing. */
    private final List<Change> underWay = new ArrayList<>();
    private boolean isUpkeepStopped;

    /** How many threads check, copy or rewrite files now. */
    private int working;

    /** Whether a call has met a fault or a full disk, which alone excuses a failed commit. */
    private boolean hasMetFault;

    WatchedTable(LogTable table, LearnerDisk disk, SimulatedScheduler scheduler, SeededRandom random,
            TableObserver observer) {
        this.table = table;
        this.disk = disk;
        this.model = disk.table();
        this.scheduler = scheduler;
        this.random = random;
        this.observer = observer;
    }

    /** The host has crashed, and its power is not cut yet. */
    void crashed() {
        if (!underWay.isEmpty()) {
            observer.interrupted();
            disk.armPowerCut(random);
            try {
                random.oneOf(underWay).make();
            } catch (IOException | InterruptedException _) {
                // Nobody is left to be told.
            }
        }
    }

    @Override
    public Loaded load() throws IOException {
        return table.load();
    }

    @Override
    public byte[] read(long instance) throws IOException {
        return table.read(instance);
    }

    @Override
    public byte[] readPart(long instance, int fromEnd, int length) throws IOException {
        return table.readPart(instance, fromEnd, length);
    }

    @Override
    public byte[] readSnapshot(long instance) throws IOException {
        return table.readSnapshot(instance);
    }

    @Override
    public void commit(List<LogChange> changes) throws IOException {
        Map<Long, byte[]> appended = new HashMap<>();
        List<StoredRecord> records = new ArrayList<>();
        long first = model.first();
        for (LogChange change : changes) {
            model.offer(change);
            switch (change) {
                case LogChange.Appended one -> {
                    records.add(new StoredRecord(false, one.instance(), joined(one.parts())));
                    appended.put(one.instance(), records.getLast().bytes());
                }
                case LogChange.SnapshotTaken(var snapshot, var _) -> records.add(recordOf(snapshot));
                case LogChange.Replaced(var snapshot, var _) -> {
                    records.add(recordOf(snapshot));
                    first = snapshot.instance() + 1;
                }
                case LogChange.Cut(long through) -> observer.cutting(first, through + 1);
                default -> {}
            }
        }
        records.forEach(model::offer);
        block(disk.device().commitNanos(), records.size() != appended.size(), () -> table.commit(changes));
        records.forEach(observer::written);
        hasMetFault |= disk.armFailure(random);
        try {
            table.commit(changes);
        } catch (IOException e) {
            model.setDoubtful(true);
            if (hasMetFault) {
                disk.fail();
                observer.failed();
            }
            throw e;
        } finally {
            disk.disarm();
        }
        scheduler.check(() -> disk.fileSystem().withoutFaults(() -> model.onCommitted(changes, appended)));
        scheduler.check(disk::afterCommit);
        observer.stored(model.last());
    }

    private static StoredRecord recordOf(LearnerSnapshot snapshot) {
        return new StoredRecord(true, snapshot.instance(), joined(LogRecords.parts(snapshot)));
    }

    private static List<StoredRecord> recordsOf(List<Delivered> instances) {
        return instances.stream().map(one -> new StoredRecord(false, one.instance(), LogRecords.record(one))).toList();
    }

    private static byte[] joined(List<ByteBuffer> parts) {
        ByteBuffer whole = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> whole.put(part.duplicate()));
        return whole.array();
    }

    /** @param isRare whether the change does more than to append */
    private void block(long nanos, boolean isRare, Change change) {
        if (isRare && scheduler.running() != null) {
            disk.onRareChange(nanos);
        }
        underWay.add(change);
        scheduler.block(nanos);
        underWay.remove(change);
    }

    private void sleep(long nanos, Change change) throws InterruptedException {
        disk.onRareChange(nanos);
        underWay.add(change);
        working++;
        try {
            scheduler.sleep(Duration.ofNanos(isUpkeepStopped ? 0 : nanos));
        } finally {
            working--;
            underWay.remove(change);
        }
    }

    private void blockBriefly(Change change) {
        working++;
        block(random.logBetween(REWRITE_NANOS_MIN, SHORT_NANOS_MAX), true, change);
        working--;
    }

    /** Makes a change other than a commit, for which a disk that is nearly full has no room. */
    private void make(Change change, List<StoredRecord> records) throws IOException, InterruptedException {
        long before = disk.fileSystem().changes();
        boolean isFaulty = disk.armFailure(random);
        hasMetFault |= isFaulty || disk.isFull();
        if (disk.isFull()) {
            disk.fileSystem().setFreeBytes(0);
        }
        try {
            change.make();
            records.forEach(model::onStored);
        } catch (IOException e) {
            model.setDoubtful(model.isDoubtful() || isFaulty);
            throw e;
        } finally {
            disk.disarm();
            if (disk.fileSystem().changes() != before) {
                scheduler.check(disk::afterUpkeep);
            }
        }
    }

    @Override
    public void copyTo(Path directory, long from) throws IOException {
        // A copy takes no time, because its caller holds a real lock.
        table.copyTo(directory, from);
        scheduler.check(disk::afterUpkeep);
    }

    @Override
    public Checked check(long instance) throws IOException, InterruptedException {
        List<Checked> outcome = new ArrayList<>();
        make(() -> outcome.add(table.check(instance)), List.of());
        return outcome.getFirst();
    }

    @Override
    public CheckedOthers checkOtherFiles() throws IOException, InterruptedException {
        List<CheckedOthers> outcome = new ArrayList<>();
        Change change = () -> outcome.add(table.checkOtherFiles());
        blockBriefly(change);
        make(change, List.of());
        return outcome.getFirst();
    }

    @Override
    public void sortOutStrays() throws IOException {
        try {
            table.sortOutStrays();
        } finally {
            scheduler.check(disk::afterUpkeep);
        }
    }

    @Override
    public void rewriteDamaged(Range instances) throws IOException, InterruptedException {
        Change change = () -> table.rewriteDamaged(instances);
        blockBriefly(change);
        make(change, List.of());
    }

    @Override
    public void insert(List<Delivered> instances) throws IOException, InterruptedException {
        List<StoredRecord> records = recordsOf(instances);
        Change change = () -> table.insert(instances);
        prepare(records, change);
        instances.forEach(observer::filled);
        records.forEach(observer::written);
        make(change, records);
    }

    private void prepare(List<StoredRecord> records, Change change) throws InterruptedException {
        records.forEach(model::offer);
        sleep(random.logBetween(REWRITE_NANOS_MIN, REWRITE_NANOS_MAX), change);
    }

    @Override
    public void rewrite(List<Delivered> instances) throws IOException, InterruptedException {
        List<StoredRecord> records = recordsOf(instances);
        Change change = () -> table.rewrite(instances);
        prepare(records, change);
        List<byte @Nullable []> former = records.stream().<byte @Nullable []>map(one -> model.recordOf(one.instance()))
                .toList();
        make(change, records);
        for (int i = 0; i < records.size(); i++) {
            StoredRecord record = records.get(i);
            byte[] replaced = former.get(i);
            if (record.instance() >= model.first()) {
                observer.written(record);
            }
            if (replaced != null) {
                observer.replaced(new StoredRecord(false, record.instance(), replaced), record);
            }
        }
    }

    @Override
    public void rewrite(LearnerSnapshot snapshot) throws IOException, InterruptedException {
        StoredRecord record = recordOf(snapshot);
        Change change = () -> table.rewrite(snapshot);
        prepare(List.of(record), change);
        make(change, List.of());
        if (model.hasSnapshot(snapshot.instance())) {
            observer.written(record);
            observer.replaced(record, record);
        }
    }

    @Override
    public void purge() throws IOException, InterruptedException {
        Change change = table::purge;
        sleep(random.chance(SLOW_PURGES) ? random.between(0, SLOW_PURGE_NANOS_MAX)
                : random.logBetween(REWRITE_NANOS_MIN, REWRITE_NANOS_MAX), change);
        make(change, List.of());
    }

    @Override
    public void stopUpkeep() {
        isUpkeepStopped = true;
        table.stopUpkeep();
        // The store waits for those threads with a real lock, which would block the whole simulation.
        while (working > 0) {
            scheduler.block(REWRITE_NANOS_MAX);
        }
    }

    @Override
    public void close() {
        table.close();
    }
}
