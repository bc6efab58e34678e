package io.synod.simulation.disk;

import io.synod.backup.BackupLayout;
import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogOwner;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.VirtualDisk;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A learner's data directory, which outlives the learner's process. Each has a file system of its own, so that a fault
 * meets only its files.
 */
public final class LearnerDisk {

    /** A commit that only appends takes two steps, and a rewrite or a start a few dozen. */
    private static final int STEPS_MAX = 40;
    private static final int FREE_BYTES_MAX = 200;

    private final SimulatedFileSystem fileSystem = new SimulatedFileSystem();
    private final Path directory;
    private final VirtualDisk device;
    private final Versions versions = new Versions();
    private final StoredLog table;
    private final FileFaults faults;
    private final Map<Path, NavigableMap<byte[], byte[]>> indexes = new TreeMap<>();

    /** The checkpoints in which a bit has flipped. Nobody knows that until they are read. */
    private final Set<Checkpoint> damagedCheckpoints = new HashSet<>();

    /** The logs of the remnants, by directory. */
    private final Map<Path, StoredLog> remnants = new TreeMap<>();
    private boolean hasNewRemnant;
    private boolean isOfAnotherLog;

    /** Whether the next commit may also mend what a fault has done, or drop what a start could not read. */
    private boolean mayCommitMend;
    private @Nullable LongConsumer onRareChange;
    private boolean hasFailed;

    /** Whether a start is under way that is to meet a fault. */
    private boolean isArmed;

    public LearnerDisk(String name, VirtualDisk device) {
        this.directory = fileSystem.getPath("/", name);
        this.device = device;
        this.table = logIn(directory);
        this.faults = new FileFaults(this, table);
    }

    private StoredLog logIn(Path data) {
        return new StoredLog(data.resolve(BackupLayout.STORE).resolve(StoreDirectory.LOG), versions);
    }

    /** The host has crashed, and loses all or a part of what it has not synced. */
    public void cutPower(SeededRandom random) {
        write(() -> fileSystem.cutPower(directory, random));
        table.setDoubtful(false);
        table.look();
        findRemnants();
    }

    public Path directory() {
        return directory;
    }

    SimulatedFileSystem fileSystem() {
        return fileSystem;
    }

    /** The log of the store. */
    public StoredLog table() {
        return table;
    }

    public FileFaults faults() {
        return faults;
    }

    public VirtualDisk device() {
        return device;
    }

    /** The product drops an index by deleting its directory. */
    NavigableMap<byte[], byte[]> indexIn(Path engine) throws IOException {
        if (!Files.exists(engine)) {
            Files.createDirectory(engine);
            indexes.remove(engine);
        }
        return indexes.computeIfAbsent(engine, _ -> SimulatedIndexEngine.newRecords());
    }

    /** Returns all files of this disk. */
    public List<Path> files() {
        return filesBelow(directory);
    }

    private static List<Path> filesBelow(Path top) {
        return !Files.exists(top) ? List.of() : read(() -> {
            try (Stream<Path> all = Files.walk(top)) {
                return all.filter(Files::isRegularFile).toList();
            }
        });
    }

    /** Fills an empty disk with a learner's store that has some instances of a log that no cluster of this run has. */
    public void fillWith(StoreIdentity identity, LogId other, int instances) {
        isOfAnotherLog = true;
        RecordWindow window = new RecordWindow(1, instances, Long.MAX_VALUE);
        List<LogChange> changes = new ArrayList<>();
        for (long instance = 1; instance <= instances; instance++) {
            Delivered delivered = new Delivered(instance, Bytes.EMPTY, List.of());
            window.append(delivered, 0);
            changes.add(new LogChange.Appended(window, instance, other));
            versions.add(new StoredRecord(false, instance, LogRecords.record(delivered)));
        }
        write(() -> {
            try (StoreDirectory store = StoreDirectory.open(directory, identity, SegmentedLog::create);
                    LogTable log = LogTable.Opener.SEGMENTS.open(store.log(), identity, watching(null))) {
                log.commit(changes);
            }
        });
        table.onOpened();
    }

    /** Fills an empty disk with a store and its checkpoints, which lie in a directory of another disk. */
    public void repairFrom(LearnerDisk source, Path copy) {
        write(() -> {
            for (Path file : filesBelow(copy)) {
                Path target = directory.resolve(copy.relativize(file).toString());
                Files.createDirectories(Objects.requireNonNull(target.getParent()));
                Files.write(target, Files.readAllBytes(file));
            }
            StoreFiles.syncTree(directory);
        });
        versions.addAll(source.versions);
        table.onOpened();
    }

    /** Makes the store another learner's own, as a restore does. */
    public void handOver(int learner, StorageId storageId) {
        write(() -> {
            StoreIdentity former = Objects.requireNonNull(SegmentedLog.identityIn(table.directory()));
            StoreIdentity next = new StoreIdentity(former.cluster(), former.role(), learner, storageId, former.tag());
            SegmentedLog.handOver(table.directory(), next);
            StoreFiles.write(directory.resolve(BackupLayout.IDENTITY), next.toLines());
        });
    }

    /** Returns an owner that notes each new remnant; without an owner, the log must be sound. */
    LogOwner watching(@Nullable LogOwner owner) {
        return new LogOwner() {

            @Override
            public void onUnreadable(InstanceRanges instances, String what) {
                Objects.requireNonNull(owner).onUnreadable(instances, what);
            }

            @Override
            public void keepRemnant(LogContent content) throws IOException {
                hasNewRemnant = true;
                Objects.requireNonNull(owner).keepRemnant(content);
            }
        };
    }

    /** A start has opened the log. If that start is to meet a fault, the model's reads must not use the fault up. */
    void onOpened() {
        fileSystem.withoutFaults(table::onOpened);
        mayCommitMend = true;
    }

    void onStruck() {
        mayCommitMend = true;
        // A remnant shares its files with the log.
        findRemnants();
    }

    void afterCommit() {
        if (mayCommitMend) {
            mayCommitMend = false;
            afterUpkeep();
        }
    }

    void afterUpkeep() {
        fileSystem.withoutFaults(() -> {
            table.lookAtChanges();
            if (hasNewRemnant) {
                findRemnants();
            }
        });
    }

    /** Reads the remnants anew. */
    public void findRemnants() {
        hasNewRemnant = false;
        remnants.clear();
        for (Path remnant : Files.exists(directory) ? read(() -> StoreCopies.remnantsIn(directory)) : List.<Path>of()) {
            StoredLog log = logIn(remnant);
            log.look();
            remnants.put(remnant, log);
        }
    }

    /** The instances that can be read in the store or in a remnant. */
    public InstanceRanges sound() {
        if (remnants.isEmpty()) {
            return table.sound();
        }
        remnants.keySet().removeIf(Files::notExists);
        return remnants.values().stream().map(StoredLog::sound).reduce(table.sound(), InstanceRanges::union);
    }

    public boolean hasRemnant() {
        return remnants.keySet().stream().anyMatch(Files::exists);
    }

    /** Whether the store has damage that is not healed yet. */
    public boolean isDamaged() {
        return !table.holes().isEmpty() || table.hasDamagedSnapshot() || hasRemnant() || faults.hasStray();
    }

    /** Flips a bit at the end of one of the checkpoints, and returns that checkpoint; null if there is none. */
    public @Nullable Checkpoint damageCheckpoint(SeededRandom random) {
        List<Path> files = read(() -> CheckpointFiles.in(directory.resolve(BackupLayout.CHECKPOINTS)));
        if (files.isEmpty()) {
            return null;
        }
        Path file = random.oneOf(files);
        Checkpoint chosen = read(() -> CheckpointFiles.head(file).entry().contents());
        if (damagedCheckpoints.add(chosen)) {
            byte[] bytes = read(() -> Files.readAllBytes(file));
            bytes[bytes.length - 1] ^= 1;
            write(() -> StoreFiles.sync(Files.write(file, bytes)));
        }
        return chosen;
    }

    /** The checkpoints in which a bit has flipped, also those that are gone. */
    public Set<Checkpoint> damagedCheckpoints() {
        return Collections.unmodifiableSet(damagedCheckpoints);
    }

    /** Tells a listener once how long the next change takes that does more than to append. */
    public void beforeRareChange(LongConsumer listener) {
        onRareChange = listener;
    }

    void onRareChange(long nanos) {
        LongConsumer listener = onRareChange;
        onRareChange = null;
        if (listener != null) {
            listener.accept(nanos);
        }
    }

    /** Lets the power fail after a few more steps, unless the change needs fewer. */
    void armPowerCut(SeededRandom random) {
        fileSystem.failAfter(random.logBetween(1, STEPS_MAX) - 1);
    }

    /** Lets a read, a write or a sync fail soon if the disk {@linkplain #fail has failed}, and returns whether so. */
    boolean armFailure(SeededRandom random) {
        if (hasFailed && !isArmed) {
            if (random.chance(0.2)) {
                fileSystem.setFreeBytes(random.between(0, FREE_BYTES_MAX));
            } else {
                fileSystem.fail(random.pick(Operation.values()), random.pick(0, 0, 1, 2, 3), random);
            }
        }
        return hasFailed || isArmed;
    }

    void disarm() {
        if (!isArmed) {
            fileSystem.heal();
            fileSystem.setFreeBytes(SimulatedFileSystem.UNLIMITED_BYTES);
        }
    }

    /** Returns whether the disk was {@linkplain #fillWith filled} with a log that the checkers do not know. */
    public boolean isOfAnotherLog() {
        return isOfAnotherLog;
    }

    /** Runs a start in which the power or the disk fails. Its process is killed, or loses its power. */
    public void breakStart(Supplier<?> start, SeededRandom random) {
        boolean wasFull = isFull();
        // A start that fails on a full disk waits for room, in real time.
        setFull(false);
        if (random.chance(0.6)) {
            fileSystem.failAfter(random.between(0, STEPS_MAX));
        } else {
            fileSystem.fail(random.pick(Operation.values()), random.between(0, STEPS_MAX / 4), random);
        }
        isArmed = true;
        try {
            var _ = start.get();
        } catch (StoreUnusableException | UncheckedIOException _) {
            // The next start must do without what this one has left undone.
        }
        isArmed = false;
        repair();
        disarm();
        setFull(wasFull);
        if (random.nextBoolean()) {
            cutPower(random);
        }
    }

    /** Runs a read whose first access to the disk fails. */
    public void breakRead(Runnable reading, SeededRandom random) {
        fileSystem.fail(Operation.READ, 0, random);
        try {
            reading.run();
        } finally {
            disarm();
        }
    }

    /** From now on each change of the log may meet a fault, until the disk is {@linkplain #repair repaired}. */
    public void fail() {
        hasFailed = true;
    }

    /** Ends the faults of {@link #fail}, while the learner is down. */
    public void repair() {
        hasFailed = false;
    }

    public boolean hasFailed() {
        return hasFailed;
    }

    /** Sets whether the disk is nearly full. It then has room for commits, and for nothing else. */
    public void setFull(boolean full) {
        fileSystem.setShowsFull(full);
    }

    boolean isFull() {
        return fileSystem.showsFull();
    }

    /** Ends the faults of the device. */
    public void heal() {
        setFull(false);
        onRareChange = null;
        device.heal();
    }

    /** Reads files that the simulation knows to be there. */
    public static <T> T read(Reading<T> reading) {
        try {
            return reading.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Writing writing) {
        var _ = read(() -> {
            writing.write();
            return true;
        });
    }

    /** Code that reads files. */
    @FunctionalInterface
    public interface Reading<T> {
        T read() throws IOException;
    }

    @FunctionalInterface
    interface Writing {
        void write() throws IOException;
    }
}
