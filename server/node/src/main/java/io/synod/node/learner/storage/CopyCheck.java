package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogCopy;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.membership.Continuation;
import io.synod.response.StagedLevel;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Reads a copy of a learner's data directory without changing it. A learner finds damage in its store only when
 * it reads the damaged record, so an unread copy may lack values.
 */
public final class CopyCheck {

    private static final int DAMAGED = 3;
    private static final int OUT_OF_REACH = 4;

    /**
     * The instances that a copy holds.
     *
     * @param log the log of the copy's last instance
     * @param first the first instance
     * @param last the last instance
     * @param holes the instances between them that the copy says it lacks
     */
    public record Held(LogId log, long first, long last, InstanceRanges holes) {}

    private CopyCheck() {}

    /**
     * Reads every instance, snapshot and checkpoint, and the note of retention. Only the noted holes may be missing.
     *
     * @param directory the copy, on which no learner runs
     * @throws IOException if something is missing or damaged
     */
    public static Held read(Path directory) throws IOException {
        return read(directory, file -> true);
    }

    /** Reads a copy as the method above does, except for the files that are not chosen. */
    public static Held read(Path directory, LogCopy.Choice choice) throws IOException {
        for (Path checkpoint : CheckpointFiles.in(directory.resolve(CheckpointStore.DIRECTORY))) {
            if (choice.includes(checkpoint) && !CheckpointFiles.isLostList(checkpoint)) {
                CheckpointFiles.requireReadable(checkpoint);
            }
        }
        var unused = RetentionFiles.checked(directory);
        try (LogCopy table = open(directory)) {
            LogReader.Loaded loaded = table.load();
            String fault = loaded.fault();
            if (!fault.isEmpty()) {
                throw new IOException(fault);
            }
            InstanceRanges holes = holesIn(directory).intersection(InstanceRanges.of(loaded.first(), loaded.last()));
            table.requireWhole(holes, choice);
            requireReplayable(loaded, holes, loaded.last());
            return new Held(loaded.logId(), loaded.first(), loaded.last(), holes);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("a record cannot be understood: " + e, e);
        }
    }

    /** Returns the holes that a copy has noted. */
    public static InstanceRanges holesIn(Path directory) throws IOException {
        return StoreNotes.holesIn(directory.resolve(BackupLayout.STORE));
    }

    /** The state after an instance is built from the snapshot before it, and from all instances in between. */
    private static void requireReplayable(LogReader.Loaded loaded, InstanceRanges holes, long last) throws IOException {
        long base = Objects.requireNonNullElse(loaded.snapshots().floorKey(last), 0L);
        InstanceRanges needed = holes.intersection(InstanceRanges.of(base + 1, last));
        if (!needed.isEmpty()) {
            Long next = loaded.snapshots().higherKey(last);
            throw new IOException("it lacks " + needed.inWords() + ", so a log can continue after instance "
                    + (needed.first() - 1) + (next == null ? "" : " or " + next) + ", and not after " + last);
        }
    }

    /** The copy is sound, but retention has cut it between two snapshots, so it lacks the state at its beginning. */
    static final class BeforeSnapshotsException extends IOException {
        BeforeSnapshotsException(long earliest, long last) {
            super("a log can continue after instance " + earliest + " at the earliest, where its oldest snapshot is,"
                    + " and not after " + last);
        }
    }

    /**
     * Returns the state of a copy's log after instance {@code last}.
     *
     * @param directory the copy, on which no learner runs
     * @param last an instance that the copy holds, or the instance before its first
     * @throws IOException if something is missing or damaged
     */
    public static LogState stateAfter(Path directory, long last) throws IOException {
        try (LogCopy table = open(directory)) {
            LogReader.Loaded loaded = table.load();
            requireReplayable(loaded, holesIn(directory), last);
            Long base = loaded.snapshots().floorKey(last);
            if (base == null && loaded.first() > 1 && !loaded.snapshots().isEmpty()) {
                throw new BeforeSnapshotsException(loaded.snapshots().firstKey(), last);
            }
            LogState state =
                    base == null ? LogState.empty() : LogState.of(LogRecords.snapshot(base, table.readSnapshot(base)));
            for (long instance = state.position() + 1; instance <= last; instance++) {
                Bytes batch = LogRecords.read(instance, table.read(instance)).batch();
                var unused = state.apply(instance, batch);
            }
            return state;
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("a record cannot be understood: " + e, e);
        }
    }

    /**
     * Returns whether a log that continues from a copy has erased values, or inherits erasures. Such a log must not run
     * below the level of erasures, at which earlier versions would join it and misread those values (rule E11).
     *
     * @param directory the copy, on which no learner runs
     * @throws IOException if something is missing or damaged
     */
    private static boolean hasErasures(Path directory, Continuation next) throws IOException {
        try (LogCopy table = open(directory)) {
            LogReader.Loaded loaded = table.load();
            if (ErasureFile.continued(directory, table, loaded, next).inheritedCount() > 0) {
                return true;
            }
            long last = Math.min(loaded.last(), next.lastOf(loaded.logId()));
            InstanceRanges holes = holesIn(directory);
            for (long instance = loaded.first(); instance <= last; instance++) {
                if (!holes.contains(instance)
                        && RewrittenBatch.headLength(LogRecords.read(instance, table.read(instance)).batch()) > 0) {
                    return true;
                }
            }
            return false;
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("a record cannot be understood: " + e, e);
        }
    }

    /**
     * Returns the level at which a log begins that continues from a copy.
     *
     * @param reached the level of the {@linkplain #stateAfter state} that the log takes over
     */
    public static StagedLevel levelToBegin(Path directory, Continuation next, int reached)
            throws IOException {
        boolean isRaised = reached < Levels.BOUND && hasErasures(directory, next);
        return new StagedLevel(isRaised ? Levels.BOUND : reached, isRaised);
    }

    private static LogCopy open(Path directory) throws IOException {
        return LogCopies.open(directory.resolve(BackupLayout.STORE));
    }

    /**
     * Gives a copy to another learner, in the present format. A failure may leave the copy unusable, so nobody may
     * rely on it yet.
     *
     * @param storageId names the learner's new store
     */
    public static void handOver(Path directory, int id, StorageId storageId) throws IOException {
        Path store = directory.resolve(BackupLayout.STORE);
        if (Conversion.isDue(store)) {
            // The conversion would note a damaged record as a hole, which a later check then allows.
            var unused = read(directory);
            try {
                Conversion.of(store).run(StoreDirectory.freeBytes(store));
            } catch (StoreUnusableException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        Path file = directory.resolve(BackupLayout.IDENTITY);
        StoreIdentity former = StoreIdentity.read(file);
        StoreIdentity identity = new StoreIdentity(former.cluster(), former.role(), id, storageId, former.tag());
        SegmentedLog.handOver(file.resolveSibling(StoreDirectory.LOG), identity);
        StoreFiles.write(file, identity.toLines());
    }

    /**
     * Reads the copy in the directory that the first argument names. The command line has no engine, so it starts this
     * program. With no further argument, the program reads the whole copy and prints {@code LOG FIRST LAST}, and any
     * holes. With a continuation as the second argument, it prints {@code level N RAISED}, the result of
     * {@link #levelToBegin}. If the copy is damaged, it describes the damage and ends with status 3. If it cannot
     * continue there, it says why and ends with status 4.
     */
    public static void main(String[] args) {
        try {
            if (args.length > 1) {
                Path copy = Path.of(args[0]);
                Continuation next = Continuation.parse(args[1]);
                StagedLevel level =
                        levelToBegin(copy, next, stateAfter(copy, next.instance()).nextLevel());
                System.out.println("level " + level.level() + " " + level.raised());
                return;
            }
            Held held = read(Path.of(args[0]));
            System.out.println(held.log() + " " + held.first() + " " + held.last()
                    + (held.holes().isEmpty() ? "" : " " + held.holes()));
        } catch (BeforeSnapshotsException e) {
            System.out.println(e.getMessage());
            System.exit(OUT_OF_REACH);
        } catch (IOException e) {
            System.out.println(e.getClass() == IOException.class ? e.getMessage() : e.toString());
            System.exit(DAMAGED);
        }
    }
}
