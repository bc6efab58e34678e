package io.synod.simulation.disk;

import io.synod.backup.BackupLayout;
import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.VirtualDisk;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A learner's data directory, which outlives the learner's process. The directory of a table has one file, with the
 * number under which this object keeps the table's records, so the records follow when the product moves a directory.
 */
public final class LearnerDisk {

    private static final String TABLE = "table";
    private static final String ENGINE = "engine";

    private final Path directory;
    private final VirtualDisk device;
    /** The first table is that of the store. The others are copies. */
    private final List<LogFiles> tables = new ArrayList<>(List.of(new LogFiles()));
    private final Map<Path, NavigableMap<byte[], byte[]>> indexes = new TreeMap<>();
    /** The checkpoints in which a bit has flipped. Nobody knows that until they are read. */
    private final Set<Checkpoint> damagedCheckpoints = new HashSet<>();
    /** The tables of the remnants that the last start has found or made, by directory. */
    private final Map<Path, LogFiles> remnants = new TreeMap<>();
    private final Set<LearnerDisk> mounted = new LinkedHashSet<>();
    private boolean hasFailed;
    private boolean isFull;

    /** @param directory a path that does not exist yet, in a {@link SimulatedFileSystem} */
    public LearnerDisk(Path directory, VirtualDisk device) {
        this.directory = directory;
        this.device = device;
    }

    /** The host has crashed, and loses all or a part of what it has not synced. */
    public void cutPower(SeededRandom random) {
        write(() -> ((SimulatedFileSystem) directory.getFileSystem()).cutPower(directory, random));
    }

    public Path directory() {
        return directory;
    }

    /** The records of the store. */
    public LogFiles table() {
        return tables.getFirst();
    }

    public VirtualDisk device() {
        return device;
    }

    void create(Path engine, LogFiles files) throws IOException {
        if (!tables.contains(files)) {
            tables.add(files);
        }
        Files.writeString(Files.createDirectory(engine).resolve(TABLE), Integer.toString(tables.indexOf(files)));
        // RocksDB syncs what lies in its directory, and leaves the name of that directory to its caller.
        StoreFiles.syncTree(engine);
    }

    LogFiles tableIn(Path engine) throws IOException {
        LearnerDisk owner = mounted.stream().filter(one -> engine.startsWith(one.directory)).findFirst().orElse(this);
        return owner.tables.get(Integer.parseInt(Files.readString(engine.resolve(TABLE))));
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

    /** Returns the table for which a file stands; null for any other file. */
    public @Nullable LogFiles tableOf(Path file) {
        return file.endsWith(TABLE) ? read(() -> tableIn(Objects.requireNonNull(file.getParent()))) : null;
    }

    private static List<Path> filesBelow(Path top) {
        return !Files.exists(top) ? List.of() : read(() -> {
            try (Stream<Path> all = Files.walk(top)) {
                return all.filter(Files::isRegularFile).toList();
            }
        });
    }

    /** Fills an empty disk with some instances of a log that no cluster of this run has. */
    public void fillWith(LogId other, long instances) {
        table().logId = other;
        table().last = instances;
        table().readable.set(1, Math.toIntExact(instances + 1));
        for (long instance = 1; instance <= instances; instance++) {
            table().instances.put(instance, LogRecords.record(new Delivered(instance, Bytes.EMPTY, List.of())));
        }
    }

    /** Fills an empty disk with a store and its checkpoints, which lie in a directory of another disk. */
    public void fillFrom(LearnerDisk source, Path copy) {
        write(() -> {
            for (Path file : filesBelow(copy)) {
                Path target = directory.resolve(copy.relativize(file));
                Files.createDirectories(Objects.requireNonNull(target.getParent()));
                Files.copy(file, target);
            }
            tables.set(0, source.tableIn(copy.resolve(BackupLayout.STORE).resolve(ENGINE)).copy());
            Files.writeString(directory.resolve(BackupLayout.STORE).resolve(ENGINE).resolve(TABLE), "0");
            StoreFiles.syncTree(directory);
        });
    }

    /** Lets this disk's learner read a backup on another disk, and returns the directory in which it finds that. */
    public Path mount(LearnerDisk backup) {
        mounted.add(backup);
        return backup.directory;
    }

    /** Makes the store another learner's own, as a restore does. */
    public void handOver(int learner, StorageId storageId) {
        Path file = directory.resolve(BackupLayout.IDENTITY);
        write(() -> {
            StoreIdentity former = StoreIdentity.read(file);
            StoreFiles.write(file,
                    new StoreIdentity(former.cluster(), former.role(), learner, storageId, former.tag()).toLines());
        });
    }

    /** Flips a bit in the record of a stored instance. */
    public void damage(long instance) {
        table().readable.clear(Math.toIntExact(instance));
    }

    /** Removes the file that has some instances. */
    public void remove(Range instances) {
        table().instances.subMap(instances.first(), instances.last() + 1).clear();
        table().readable.clear(Math.toIntExact(instances.first()), Math.toIntExact(instances.last() + 1));
    }

    /** Flips a bit in the snapshots at some instances, and returns whether any of them was sound. */
    public boolean damageSnapshots(Range instances) {
        return table().damagedSnapshots
                .addAll(table().snapshots.subMap(instances.first(), instances.last() + 1).keySet());
    }

    /** Looks for remnants, which only a start makes. */
    public void findRemnants() {
        for (Path remnant : read(() -> StoreCopies.remnantsIn(directory))) {
            remnants.put(remnant, read(() -> tableIn(remnant.resolve(BackupLayout.STORE).resolve(ENGINE))));
        }
    }

    /** The instances that can be read in the store or in a remnant. */
    public InstanceRanges sound() {
        remnants.keySet().removeIf(Files::notExists);
        return remnants.values().stream().map(LogFiles::sound).reduce(table().sound(), InstanceRanges::union);
    }

    public boolean hasRemnant() {
        return remnants.keySet().stream().anyMatch(Files::exists);
    }

    /** Whether the store has damage that is not healed yet. */
    public boolean isDamaged() {
        return !table().holes().isEmpty() || table().hasDamagedSnapshot() || hasRemnant();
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

    /** From now on every commit fails. */
    public void fail() {
        hasFailed = true;
    }

    public boolean hasFailed() {
        return hasFailed;
    }

    /** Sets whether the disk is nearly full. It then has room for commits, and for nothing else. */
    public void setFull(boolean full) {
        isFull = full;
    }

    boolean isFull() {
        return isFull;
    }

    /** Ends the faults of the device. */
    public void heal() {
        isFull = false;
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

    private static void write(Writing writing) {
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
    private interface Writing {
        void write() throws IOException;
    }
}
