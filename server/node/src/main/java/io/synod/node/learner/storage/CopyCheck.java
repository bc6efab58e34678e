package io.synod.node.learner.storage;

import io.synod.answer.StagedLevel;
import io.synod.backup.BackupLayout;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.learner.state.LogState;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.ListedFile;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Reads a copy of a learner's data directory without changing it. A learner finds damage in its store only when
 * it reads the damaged record, so an unread copy may lack values.
 */
public final class CopyCheck {

    private static final int DAMAGED = 3;

    /**
     * The instances that a copy holds.
     *
     * @param log the log of the copy's last instance
     * @param first the first instance
     * @param last the last instance
     * @param holes the instances between them that the copy says it lacks
     */
    public record Held(LogId log, long first, long last, InstanceRanges holes) {}

    /** Chooses the checkpoints and the files of the log that a check reads. */
    @FunctionalInterface
    public interface Choice {
        /** Is asked just before the file would be read, so that the caller can share that read of the disk. */
        boolean includes(Path file) throws IOException;
    }

    private CopyCheck() {}

    /**
     * Reads every instance, snapshot and checkpoint, and the note of retention. Only the noted holes may be missing.
     *
     * @param directory the copy, on which no learner runs
     * @throws IOException if something is missing or damaged
     */
    public static Held read(Path directory, LogEngine engine) throws IOException {
        return read(directory, engine, file -> true);
    }

    /** Reads a copy as the method above does, except for the files that are not chosen. */
    public static Held read(Path directory, LogEngine engine, Choice choice) throws IOException {
        for (Path checkpoint : CheckpointFiles.in(directory.resolve(CheckpointStore.DIRECTORY))) {
            if (choice.includes(checkpoint) && !CheckpointFiles.isLostList(checkpoint)) {
                CheckpointFiles.requireReadable(checkpoint);
            }
        }
        var unused = RetentionFiles.checked(directory);
        engine.requireWhole(engineIn(directory), identityIn(directory));
        try (LogTable table = open(directory, engine)) {
            LogTable.Loaded loaded = table.load();
            String fault = loaded.fault();
            if (!fault.isEmpty()) {
                throw new IOException(fault);
            }
            InstanceRanges holes = holesIn(directory).intersection(InstanceRanges.of(loaded.first(), loaded.last()));
            readInstances(table, loaded, holes, engine.files(engineIn(directory), identityIn(directory)), choice);
            requireReplayable(loaded, holes, loaded.last());
            return new Held(loaded.logId(), loaded.first(), loaded.last(), holes);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("a record cannot be understood: " + e, e);
        }
    }

    /** Reads the instances of the chosen files, and those that no file has, so that a gap is always found. */
    private static void readInstances(LogTable table, LogTable.Loaded loaded, InstanceRanges holes,
            List<ListedFile> files, Choice choice) throws IOException {
        long covered = loaded.first() - 1;
        long read = covered;
        for (ListedFile file : files) {
            long last = Math.min(file.last(), loaded.last());
            readRange(table, holes, covered + 1, Math.min(file.first() - 1, last));
            covered = Math.max(covered, last);
            if (choice.includes(file.path())) {
                readRange(table, holes, Math.max(file.first(), read + 1), last);
                read = Math.max(read, last);
            }
        }
        readRange(table, holes, covered + 1, loaded.last());
    }

    private static void readRange(LogTable table, InstanceRanges holes, long first, long last) throws IOException {
        for (InstanceRanges.Range range : InstanceRanges.of(first, last).minus(holes).ranges()) {
            table.requireReadable(range.first(), range.last());
        }
    }

    /** Returns the holes that a copy has noted. */
    public static InstanceRanges holesIn(Path directory) throws IOException {
        return StoreNotes.holesIn(directory.resolve(BackupLayout.STORE));
    }

    /** The state after an instance is built from the snapshot before it, and from all instances in between. */
    private static void requireReplayable(LogTable.Loaded loaded, InstanceRanges holes, long last) throws IOException {
        long base = Objects.requireNonNullElse(loaded.snapshots().floorKey(last), 0L);
        InstanceRanges needed = holes.intersection(InstanceRanges.of(base + 1, last));
        if (!needed.isEmpty()) {
            Long next = loaded.snapshots().higherKey(last);
            throw new IOException("it lacks " + needed.inWords() + ", so a log can continue after instance "
                    + (needed.first() - 1) + (next == null ? "" : " or " + next) + ", and not after " + last);
        }
    }

    /**
     * Returns the state of a copy's log after instance {@code last}.
     *
     * @param directory the copy, on which no learner runs
     * @param last an instance that the copy holds, or the instance before its first
     * @throws IOException if something is missing or damaged
     */
    public static LogState stateAfter(Path directory, long last, LogEngine engine) throws IOException {
        try (LogTable table = open(directory, engine)) {
            LogTable.Loaded loaded = table.load();
            requireReplayable(loaded, holesIn(directory), last);
            Long base = loaded.snapshots().floorKey(last);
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
    private static boolean hasErasures(Path directory, Continuation next, LogEngine engine) throws IOException {
        try (LogTable table = open(directory, engine)) {
            LogTable.Loaded loaded = table.load();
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
    public static StagedLevel levelToBegin(Path directory, Continuation next, int reached, LogEngine engine)
            throws IOException {
        boolean isRaised = reached < Levels.BOUND && hasErasures(directory, next, engine);
        return new StagedLevel(isRaised ? Levels.BOUND : reached, isRaised);
    }

    private static LogTable open(Path directory, LogEngine engine) throws IOException {
        return engine.openToRead(engineIn(directory), identityIn(directory));
    }

    private static Path engineIn(Path directory) {
        return directory.resolve(BackupLayout.STORE).resolve("engine");
    }

    private static StoreIdentity identityIn(Path directory) throws IOException {
        return StoreIdentity.read(directory.resolve(BackupLayout.IDENTITY));
    }

    /**
     * Reads the copy in the directory that the first argument names. The command line has no engine, so it starts this
     * program. With no further argument, the program reads the whole copy and prints {@code LOG FIRST LAST}, and any
     * holes. With a continuation as the second argument, it prints {@code level N RAISED}, the result of
     * {@link #levelToBegin}. If the copy is damaged, it describes the damage and ends with status 3.
     */
    public static void main(String[] args) {
        try {
            if (args.length > 1) {
                Path copy = Path.of(args[0]);
                Continuation next = Continuation.parse(args[1]);
                StagedLevel level =
                        levelToBegin(copy, next, stateAfter(copy, next.instance(), LogEngine.ROCKS).nextLevel(),
                                LogEngine.ROCKS);
                System.out.println("level " + level.level() + " " + level.raised());
                return;
            }
            Held held = read(Path.of(args[0]), LogEngine.ROCKS);
            System.out.println(held.log() + " " + held.first() + " " + held.last()
                    + (held.holes().isEmpty() ? "" : " " + held.holes()));
        } catch (IOException e) {
            System.out.println(e.getClass() == IOException.class ? e.getMessage() : e.toString());
            System.exit(DAMAGED);
        }
    }
}
