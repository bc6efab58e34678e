package io.synod.node.learner.storage;

import io.synod.file.StoreFiles;
import io.synod.learner.setup.StoreDamage;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogImport;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.node.oldstore.OldFiles;
import io.synod.node.oldstore.OldLearnerStore;
import io.synod.node.oldstore.OldLog;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.HostErrors;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Converts a learner's store of an earlier format to segments (rule G8). Wherever a crash ends this, the folder has one
 * whole store. Nobody else may use the store meanwhile.
 *
 * @param store the folder {@code store}
 * @param old opens the store of the earlier format
 * @param segmentBytes the size at which a segment is full
 */
public record Conversion(Path store, Opening old, int segmentBytes) {

    /** Opens a store of an earlier format that has all its files and commits. */
    @FunctionalInterface
    public interface Opening {
        OldLog open() throws IOException;
    }

    private static final Logger logger = Logger.of(Conversion.class);
    /** A segment adds a head, a checksum and an entry of its table to each record. */
    private static final int RECORD_BYTES_ADDED = 28;
    /** It also adds a checksum to each further KiB, and fills its last block of the disk. */
    private static final int ONE_BYTE_ADDED_IN = 128;
    private static final int STATE_BYTES = 4 << 20;

    /** Returns the conversion of production. */
    static Conversion of(Path store) {
        return new Conversion(store, () -> OldLearnerStore.open(store), SegmentedLog.SEGMENT_BYTES);
    }

    /** Returns whether a store has its log in an earlier format. */
    static boolean isDue(Path store) throws IOException {
        OldFiles files = new OldFiles(store);
        return files.exist() && (!StoreFiles.exists(store.resolve(StoreDirectory.LOG)) || files.isNamedByIdentity());
    }

    /**
     * Converts the store unless it has segments, and deletes what is left of the earlier format.
     *
     * @param freeBytes the room on the store's disk
     * @throws StoreUnusableException if the store cannot be converted as it is. An earlier version then opens it
     * @throws IOException if the host keeps the conversion from ending
     */
    public void run(long freeBytes) throws IOException {
        OldFiles files = new OldFiles(store);
        if (!files.exist()) {
            return;
        }
        Path segments = store.resolve(StoreDirectory.LOG);
        if (!StoreFiles.exists(segments)) {
            Path forming = store.resolve("log.forming");
            long leftBytes = StoreFiles.bytesBelow(forming);
            undo(files, forming);
            convert(files, forming, freeBytes + leftBytes);
            StoreFiles.move(forming, segments);
        } else if (files.isNamedByIdentity()) {
            throw new StoreUnusableException(store + " has both " + segments + " and " + files.engine() + ", as after a"
                    + " copy of an earlier format over a converted store: move the one that is outdated away");
        }
        // A start that was killed may have left the new name without a sync.
        StoreFiles.syncDirectory(store);
        files.delete();
    }

    /** An earlier version must not run beside a copy, which its erasures would miss. */
    private void undo(OldFiles files, Path forming) throws IOException {
        StoreFiles.deleteTree(forming);
        // A start that was killed may have deleted the copy without a sync.
        StoreFiles.syncDirectory(store);
        files.restoreFormat();
    }

    private void convert(OldFiles files, Path forming, long freeBytes) throws IOException {
        requireNoRepair(files);
        Path file = store.resolve(StoreDirectory.IDENTITY);
        StoreIdentity identity = StoreIdentity.read(file);
        try (OldLog log = open(files)) {
            InstanceRanges noted = notedHoles();
            long bytes = log.bytes();
            requireRoom(log.contents(), noted, bytes, freeBytes);
            logger.info("{} is converted to segments: {} bytes", files.engine(), bytes);
            try {
                StoreFiles.write(file, identity.toLines());
                OldLog.Scanned scanned = copy(log, noted, identity, forming);
                compare(log, noted, scanned.holes(), forming);
                noteDamage(log.contents(), scanned, noted);
            } catch (IOException | IllegalArgumentException e) {
                undo(files, forming);
                throw new StoreUnusableException(files.engine() + " cannot be converted, and is unchanged: " + e
                        + ". Start again once the disk is well. If a file cannot be read, " + adviceToRepair(), e);
            }
        }
    }

    /** @throws StoreUnusableException if an earlier version has begun a repair, which only that version can finish */
    static void requireNoRepair(OldFiles files) throws IOException {
        List<Path> awaited = files.awaitedByRepairs();
        if (!awaited.isEmpty()) {
            throw new StoreUnusableException(files.store() + " cannot be converted, and is unchanged: it is being"
                    + " repaired from " + awaited.stream().map(Path::toString).collect(Collectors.joining(" and "))
                    + ". Start Synod 0.7.0 on it, and let that version finish its repair. If nobody has what the"
                    + " repair waits for, move that out of the data directory");
        }
    }

    private OldLog open(OldFiles files) throws IOException {
        try {
            return old.open();
        } catch (IOException e) {
            if (HostErrors.isOfTheHost(e)) {
                throw e;
            }
            throw new StoreUnusableException(files.engine() + " cannot be converted, and is unchanged: "
                    + e.getMessage() + ". If a file is only missing, put it back and start again. Otherwise "
                    + adviceToRepair());
        }
    }

    private static String adviceToRepair() {
        return "start Synod 0.7.0 on the store, and let that version finish its repair. Or keep the store, and start"
                + " the learner on an empty directory: it takes the log from another learner";
    }

    private InstanceRanges notedHoles() throws IOException {
        try {
            return StoreNotes.holesIn(store);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException damaged) {
            // The copying finds all holes again.
            return InstanceRanges.NONE;
        }
    }

    private void requireRoom(OldLog.Contents contents, InstanceRanges holes, long bytes, long freeBytes) {
        long records = InstanceRanges.of(contents.first(), contents.last()).minus(holes).count();
        long needed = bytes + bytes / ONE_BYTE_ADDED_IN + records * RECORD_BYTES_ADDED + STATE_BYTES;
        if (freeBytes < needed) {
            throw new StoreUnusableException(store + " must be converted, which needs " + needed
                    + " free bytes, and its disk has " + freeBytes + ": make room, and start again. The store is"
                    + " unchanged");
        }
    }

    private OldLog.Scanned copy(OldLog log, InstanceRanges noted, StoreIdentity identity, Path forming)
            throws IOException {
        try (LogImport copy = new LogImport(forming, identity, OldCopy.loaded(log.contents()), segmentBytes)) {
            for (long instance : log.contents().snapshots().keySet()) {
                copy.add(LogRecords.snapshot(instance, log.readSnapshot(instance)));
            }
            OldLog.Scanned scanned = scan(log, noted, "written", copy::add);
            copy.finish();
            return scanned;
        }
    }

    private void compare(OldLog log, InstanceRanges noted, InstanceRanges holes, Path forming) throws IOException {
        try (LogReader copy = SegmentedCopy.open(forming)) {
            requireSame(copy.load().equals(OldCopy.loaded(log.contents())));
            for (long instance : log.contents().snapshots().keySet()) {
                requireSame(Arrays.equals(copy.readSnapshot(instance), log.readSnapshot(instance)));
            }
            OldLog.Scanned again = scan(log, noted, "compared",
                    (instance, record) -> requireSame(Arrays.equals(copy.read(instance), record)));
            requireSame(again.holes().equals(holes));
        }
    }

    private static void requireSame(boolean isSame) throws IOException {
        if (!isSame) {
            throw new IOException("the disk does not give back what was written");
        }
    }

    private OldLog.Scanned scan(OldLog log, InstanceRanges holes, String done, OldLog.Visitor visitor)
            throws IOException {
        ProgressLog progress = new ProgressLog(logger, System::nanoTime);
        long before = log.contents().first() - 1;
        return log.scan(holes, (instance, record) -> {
            visitor.visit(instance, record);
            progress.report("The conversion of {} has {} {} of {} instances", store, done, instance - before,
                    log.contents().last() - before);
        });
    }

    /** The note is true of both formats, so it may precede the switch. */
    private void noteDamage(OldLog.Contents contents, OldLog.Scanned scanned, InstanceRanges noted) throws IOException {
        if (!contents.damage().isEmpty()) {
            logger.error("The conversion leaves out what is damaged, such as a snapshot: {}", contents.damage());
        }
        InstanceRanges found = scanned.holes().minus(noted);
        if (!found.isEmpty()) {
            String what = scanned.damage().isEmpty() ? "the converted store had no record" : scanned.damage();
            logger.error("The converted store lacks {}, which the learner takes from the other members: {}",
                    found.inWords(), what);
            StoreNotes.note(store, new StoreDamage(scanned.holes(), what));
        }
    }
}
