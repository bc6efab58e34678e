package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention.Mark;
import io.synod.storage.ResourceExhaustedException;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Drops what a store that is being opened must not keep. Each method returns the contents that are left. */
final class LogLoading {

    private static final Logger log = Logger.of(DurableLearnerStore.class);

    private LogLoading() {}

    /**
     * Cuts the store back to the part that the new log takes over, since the new log has other instances after it.
     *
     * @param path the learner's data directory
     */
    static LogTable.Loaded truncated(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded,
            Continuation former) throws IOException {
        long last = former.lastOf(loaded.logId());
        for (DroppedFiles.Folder folder : engine.droppedFiles()) {
            // The new log's instances of the same numbers are no copies of those in the folder.
            if (!folder.instances().above(last).isEmpty()) {
                StoreCopies.setAside(path, folder.path(), "the new log does not take all its instances over");
                engine.reviewDroppedFiles(List.of(folder));
            }
        }
        if (loaded.last() <= last) {
            return loaded;
        }
        if (loaded.first() > 1 && loaded.snapshots().floorKey(last) == null) {
            throw new StoreUnusableException("the store in " + path + " goes back to instance "
                    + loaded.snapshots().firstKey() + " at the earliest, and paxos.cluster.continues names instance "
                    + last);
        }
        Path aside = keepAsBackup(path, opened, engine, loaded, former);
        log.warn("paxos.cluster.continues takes log {} over up to instance {}, and this learner holds it up to {}: all"
                + " that it held is set aside as a backup in {}, which synod restore takes. Delete it when nobody"
                + " needs it", loaded.logId(), last, loaded.last(), aside);
        ErasureRecord erasures = ErasureFile.continued(path, engine, loaded, former);
        if (erasures.inheritedCount() > 0) {
            ErasureFile.of(path, former.log(), former).rewrite(former.log(), erasures.inherited(), List.of());
        }
        engine.commit(loaded.commit() + 1, List.of(new LogChange.Truncated(last)));
        try {
            engine.mergeTruncation();
        } catch (IOException e) {
            log.warn("The instances that were cut off stay in the store's files for now: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new LogTable.Loaded(loaded.commit() + 1, loaded.logId(), loaded.first(), last,
                new TreeMap<>(loaded.marks().headMap(last, true)),
                new TreeMap<>(loaded.snapshots().headMap(last, true)), loaded.erasures());
    }

    /** Drops the notes of erasures whose instances were not stored. Another log may have other entries there. */
    static LogTable.Loaded withoutEarlyNotes(LogTable engine, LogTable.Loaded loaded) throws IOException {
        if (loaded.erasures().higherKey(loaded.last()) == null) {
            return loaded;
        }
        engine.commit(loaded.commit() + 1, List.of(new LogChange.ErasuresDropped(loaded.last() + 1, Long.MAX_VALUE)));
        return new LogTable.Loaded(loaded.commit() + 1, loaded.logId(), loaded.first(), loaded.last(), loaded.marks(),
                loaded.snapshots(), new TreeMap<>(loaded.erasures().headMap(loaded.last(), true)));
    }

    /**
     * Copies the whole store before the end of its log is cut off, since that end may be the only copy of acknowledged
     * values. The copy has the layout of a backup, so that {@code synod restore} takes it.
     */
    private static Path keepAsBackup(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded,
            Continuation former) {
        Path aside = StoreFiles.unused(StoreCopy.Kind.SET_ASIDE.in(path, loaded.logId() + "-" + loaded.last()));
        try {
            return StoreCopies.make(aside, copy -> {
                Path learner = copy.resolve(BackupLayout.LEARNER);
                link(opened, engine, learner);
                // The learner deletes the checkpoints of a former log first.
                Path checkpoints = StoreFiles.createUnsyncedDirectory(learner.resolve(BackupLayout.CHECKPOINTS));
                for (Path file : CheckpointFiles.in(path.resolve(BackupLayout.CHECKPOINTS))) {
                    StoreFiles.linkOrCopy(file, checkpoints.resolve(file.getFileName()));
                }
                Files.writeString(learner.resolve(BackupNote.FILE), new BackupNote(opened.identity().cluster(),
                        opened.identity().id(), whole(loaded, former), 0, Map.of()).textOfSetAside());
            });
        } catch (IOException e) {
            throw new StoreUnusableException("the store in " + path + " holds instances up to " + loaded.last()
                    + ", which is more than paxos.cluster.continues takes over, and they cannot be set aside: " + e
                    + "; nothing was cut", e);
        }
    }

    /** Returns the continuation for a new log that would take over all instances of the store. */
    private static Continuation whole(LogTable.Loaded loaded, Continuation continuation) {
        Continuation earlier = continuation.earlier();
        return earlier == null || continuation.log().equals(loaded.logId())
                ? new Continuation(loaded.logId(), loaded.last(), earlier)
                : whole(loaded, earlier);
    }

    /**
     * Goes back to the last instance that can be replayed, if one after the newest readable snapshot is damaged. The
     * later instances may be the last sound copies, so the whole store first becomes a remnant, from which the learner
     * takes them again (rule K11).
     *
     * @param path the learner's data directory
     */
    static LogTable.Loaded rewound(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded)
            throws IOException {
        long base = loaded.snapshots().isEmpty() ? 0 : loaded.snapshots().lastKey();
        boolean hasBase = base >= loaded.first() - 1;
        long last = hasBase ? lastReadable(engine, base, loaded.last()) : 0;
        if (last >= loaded.last()) {
            return loaded;
        }
        Path remnant = keepRemnant(path, opened, engine, loaded, last);
        log.error(
                "The store in {} is damaged: {}. The learner goes back from instance {} to {}, and takes the rest from"
                        + " the other members and from {}, which it deletes afterwards",
                path,
                hasBase ? "instance " + (last + 1) + " cannot be read" : "no snapshot can be read", loaded.last(), last,
                remnant);
        LogChange truncated = new LogChange.Truncated(last);
        TreeMap<Long, Mark> marks = new TreeMap<>(loaded.marks().headMap(last, true));
        if (hasBase) {
            engine.commit(loaded.commit() + 1, List.of(truncated));
        } else {
            Mark start = loaded.marks().firstEntry().getValue();
            engine.commit(loaded.commit() + 1, List.of(new LogChange.Prepended(1, loaded.first(), start), truncated));
            marks.put(0L, start);
        }
        return new LogTable.Loaded(loaded.commit() + 1, loaded.logId(), hasBase ? loaded.first() : 1, last, marks,
                new TreeMap<>(loaded.snapshots().headMap(last, true)), loaded.erasures());
    }

    private static long lastReadable(LogTable engine, long base, long last) throws ResourceExhaustedException {
        for (long instance = base + 1; instance <= last; instance++) {
            try {
                var unused = LogRecords.read(instance, engine.read(instance));
            } catch (ResourceExhaustedException e) {
                throw e;
            } catch (IOException | IllegalArgumentException e) {
                log.warn("Instance {} cannot be replayed: {}", instance, e.getMessage());
                return instance - 1;
            }
        }
        return last;
    }

    private static Path keepRemnant(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded,
            long last) throws IOException {
        try {
            var unused = engine.upkeep().mendOtherFiles();
            engine.upkeep().mend(new Range(last + 1, loaded.last()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start was interrupted");
        }
        return StoreCopies.make(StoreFiles.unused(StoreCopy.Kind.REMNANT.in(path, String.valueOf(loaded.commit()))),
                copy -> link(opened, engine, copy));
    }

    private static void link(StoreDirectory opened, LogTable engine, Path copy) throws IOException {
        Path store = StoreFiles.createUnsyncedDirectories(copy.resolve(BackupLayout.STORE));
        engine.copyTo(store.resolve(opened.engine().getFileName()));
        opened.copyNotesTo(store);
    }
}
