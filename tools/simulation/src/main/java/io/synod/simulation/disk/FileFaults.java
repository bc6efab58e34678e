package io.synod.simulation.disk;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.simulation.random.SeededRandom;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Damages, removes and puts back the files of a learner's log, whether the learner runs or not. The methods that
 * return a name return that of the file which they have changed, or null if they have found none.
 */
public final class FileFaults {

    private static final int SECTOR_BYTES = 512;
    private static final int STALE_SECTORS_MAX = 8;
    private static final int STATE_HEAD_BYTES = 64;
    private static final List<String> STATES = List.of("state-a", "state-b");

    private record Saved(String name, byte[] bytes) {}

    private final LearnerDisk disk;
    private final StoredLog log;
    private final List<Saved> saved = new ArrayList<>();

    /** The segments that have come back when the log no longer used them. */
    private final Set<String> strays = new HashSet<>();
    private boolean isIdentityStruck;

    FileFaults(LearnerDisk disk, StoredLog log) {
        this.disk = disk;
        this.log = log;
    }

    /** Flips a bit in the record of a stored instance. */
    public void flipRecord(long instance) {
        for (Path file : filesOf(RawSegment.SEGMENT).reversed()) {
            if (log.recordOf(instance) != null && RawSegment.firstOf(nameOf(file)) <= instance) {
                for (RawSegment.Entry entry : RawSegment.of(file).entries()) {
                    if (entry.record().instance() == instance) {
                        flip(file, entry.offset(), 0);
                    }
                }
            }
        }
    }

    /** Flips any bit of a segment. Its header and its table are hit more often than by their size. */
    public @Nullable String flipInSegment(long instance, SeededRandom random) {
        Path file = segmentOf(instance);
        if (file == null) {
            return null;
        }
        int size = sizeOf(file);
        int near = (int) random.logBetween(1, size);
        flip(file, random.pick(near - 1, size - near, random.between(0, size - 1)), random.between(0, 7));
        return nameOf(file);
    }

    /** Lets some sectors of a segment be as they were before their last write. */
    public @Nullable String makeStale(long instance, SeededRandom random) {
        Path file = segmentOf(instance);
        if (file == null) {
            return null;
        }
        int sectors = Math.ceilDiv(sizeOf(file), SECTOR_BYTES);
        int from = random.between(0, sectors - 1);
        int count = random.between(1, Math.min(STALE_SECTORS_MAX, sectors - from));
        return strike(file, () -> disk.fileSystem().revert(file, from * SECTOR_BYTES, count * SECTOR_BYTES));
    }

    /** Takes a segment away. It may {@linkplain #putBack come back}. */
    public @Nullable String remove(long instance) {
        Path file = segmentOf(instance);
        if (file == null) {
            return null;
        }
        save(instance);
        return strike(file, () -> Files.delete(file));
    }

    /** Copies a segment, as an operator might, to {@linkplain #putBack put it back} when the log has replaced it. */
    public void save(long instance) {
        Path file = segmentOf(instance);
        if (file != null) {
            saved.add(new Saved(nameOf(file), LearnerDisk.read(() -> Files.readAllBytes(file))));
        }
    }

    /** Puts back a saved segment whose name is free. It may have values that were erased since. */
    public @Nullable String putBack(SeededRandom random) {
        List<Saved> absent = saved.stream().filter(one -> Files.notExists(log.directory().resolve(one.name))).toList();
        if (absent.isEmpty() || log.isDoubtful() || !log.hasState()) {
            return null;
        }
        Saved chosen = random.oneOf(absent);
        saved.remove(chosen);
        InstanceRanges before = log.sound();
        LearnerDisk.write(() -> {
            StoreFiles.sync(Files.write(log.directory().resolve(chosen.name), chosen.bytes));
            StoreFiles.syncDirectory(log.directory());
        });
        log.onPutBack();
        if (log.sound().equals(before)) {
            strays.add(chosen.name);
        }
        disk.onStruck();
        return chosen.name;
    }

    /** Returns whether a file is a segment that was put back too late to be used. No erasure knew of it. */
    public boolean isStray(Path file) {
        return strays.contains(nameOf(file));
    }

    /** Returns whether the log's directory still has such a segment. */
    public boolean hasStray() {
        return strays.stream().anyMatch(name -> Files.exists(log.directory().resolve(name)));
    }

    /** Flips a bit in the snapshots at some instances, or removes them, and returns whether there were any. */
    public boolean damageSnapshots(Range instances, SeededRandom random) {
        List<Path> hit = filesOf(RawSegment.SNAPSHOT).stream().filter(file -> {
            long instance = RawSegment.firstOf(nameOf(file));
            return instance >= instances.first() && instance <= instances.last();
        }).toList();
        for (Path file : hit) {
            if (random.chance(0.2)) {
                var _ = strike(file, () -> Files.delete(file));
            } else {
                flip(file, random.between(0, sizeOf(file) - 1), random.between(0, 7));
            }
        }
        return !hit.isEmpty();
    }

    /** Damages or removes a copy of the state. It spares the last sound copy unless the learner is down. */
    public @Nullable String damageState(boolean isDown, SeededRandom random) {
        Path file = log.directory().resolve(random.oneOf(STATES));
        if (log.isDoubtful() || !(areStatesEqual() || isDown && Files.exists(file) && sizeOf(file) > 0)) {
            return null;
        }
        switch (random.between(0, 3)) {
            case 0 -> strike(file, () -> Files.delete(file));
            // With the other copy lost, a stale one would be a whole earlier state, which nothing can tell.
            case 1 -> strike(file, areStatesEqual() ? () -> disk.fileSystem().revert(file, 0, SECTOR_BYTES)
                    : () -> Files.delete(file));
            default -> flip(file, random.between(0, STATE_HEAD_BYTES), random.between(0, 7));
        }
        return nameOf(file);
    }

    private boolean areStatesEqual() {
        List<Path> files = STATES.stream().map(log.directory()::resolve).toList();
        return log.hasState() && files.stream().allMatch(Files::exists) && LearnerDisk
                .read(() -> Arrays.equals(Files.readAllBytes(files.getFirst()), Files.readAllBytes(files.getLast())));
    }

    /** Flips a bit in the file of the store's identity. */
    public @Nullable String damageIdentity(SeededRandom random) {
        Path file = disk.directory().resolve(BackupLayout.IDENTITY);
        if (!log.hasState() || log.isDoubtful()) {
            return null;
        }
        isIdentityStruck = true;
        flip(file, random.between(0, sizeOf(file) - 1), random.between(0, 7));
        return nameOf(file);
    }

    /** Returns whether faults may have left nothing that says whose store this is. */
    public boolean isIdentityLost() {
        return isIdentityStruck && !log.hasState();
    }

    private void flip(Path file, int position, int bit) {
        byte hit = LearnerDisk.read(() -> Files.readAllBytes(file))[position];
        // The search for erased values would take a value with another digit in its id for another value.
        boolean isDigit = hit >= '0' && hit <= '9' && RawSegment.is(file);
        var _ = strike(file, () -> disk.fileSystem().flip(file, position, isDigit ? 6 : bit));
    }

    private String strike(Path file, LearnerDisk.Writing fault) {
        LearnerDisk.write(() -> {
            // The one loss that the store cannot detect needs a mark that the system has not written yet.
            Path mark = log.directory().resolve("synced");
            if (Files.exists(mark)) {
                StoreFiles.sync(mark);
            }
            fault.write();
            StoreFiles.syncDirectory(log.directory());
        });
        log.onStruck(nameOf(file));
        disk.onStruck();
        return nameOf(file);
    }

    /** Returns the last segment that begins at an instance or before it. */
    private @Nullable Path segmentOf(long instance) {
        return filesOf(RawSegment.SEGMENT).reversed().stream()
                .filter(file -> RawSegment.firstOf(nameOf(file)) <= instance).findFirst().orElse(null);
    }

    /** After a failed sync, the disk may lack the bytes that a fault would hit. */
    private List<Path> filesOf(String suffix) {
        return log.isDoubtful() || !log.hasState() ? List.of()
                : LearnerDisk.read(() -> StoreFiles.list(log.directory())).stream()
                        .filter(file -> file.toString().endsWith(suffix) && sizeOf(file) > 0).toList();
    }

    private static int sizeOf(Path file) {
        return Math.toIntExact(LearnerDisk.read(() -> Files.size(file)));
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }
}
