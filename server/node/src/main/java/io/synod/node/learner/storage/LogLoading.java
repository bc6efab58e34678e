package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.protocol.membership.Continuation;
import io.synod.retention.Retention.Mark;
import io.synod.storage.ResourceExhaustedException;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Drops what a store that is being opened must not keep.
 *
 * @param path the learner's data directory
 */
record LogLoading(Path path, StoreDirectory opened, LogTable table, Remnants remnants) {

    private static final Logger log = Logger.of(DurableLearnerStore.class);

    /**
     * Returns the contents that are left.
     *
     * @param former what the cluster's log takes over from former logs; null for nothing
     */
    LogReader.Loaded load(@Nullable Continuation former) throws IOException {
        LogReader.Loaded loaded = table.load();
        if (former != null && former.ends(loaded.logId())) {
            loaded = truncated(loaded, former);
        }
        return withoutEarlyNotes(rewound(loaded));
    }

    private LogReader.Loaded after(LogChange... changes) throws IOException {
        table.commit(List.of(changes));
        return table.load();
    }

    /** Cuts the store back to the part that the new log takes over, since the new log has other instances after it. */
    private LogReader.Loaded truncated(LogReader.Loaded loaded, Continuation former) throws IOException {
        long last = former.lastOf(loaded.logId());
        if (loaded.last() <= last) {
            return loaded;
        }
        if (loaded.first() > 1 && !loaded.snapshots().isEmpty() && loaded.snapshots().floorKey(last) == null) {
            throw new StoreUnusableException("the store in " + path + " goes back to instance "
                    + loaded.snapshots().firstKey() + " at the earliest, and paxos.cluster.continues names instance "
                    + last);
        }
        Path aside = keepAsBackup(loaded, former);
        log.warn("paxos.cluster.continues takes log {} over up to instance {}, and this learner holds it up to {}: all"
                + " that it held is set aside as a backup in {}, which synod restore takes. Delete it when nobody"
                + " needs it", loaded.logId(), last, loaded.last(), aside);
        ErasureRecord erasures = ErasureFile.continued(path, table, loaded, former);
        if (erasures.inheritedCount() > 0) {
            ErasureFile.of(path, former.log(), former).rewrite(former.log(), erasures.inherited(), List.of());
        }
        return last < loaded.first() - 1 ? emptied(loaded) : after(new LogChange.Truncated(last));
    }

    private LogReader.Loaded emptied(LogReader.Loaded loaded) throws IOException {
        Mark start = loaded.marks().isEmpty() ? new Mark(Mark.UNDATED, 0) : loaded.marks().firstEntry().getValue();
        return after(new LogChange.Prepended(1, loaded.first(), start), new LogChange.Truncated(0));
    }

    /** Drops the notes of erasures whose instances were not stored. Another log may have other entries there. */
    private LogReader.Loaded withoutEarlyNotes(LogReader.Loaded loaded) throws IOException {
        return loaded.erasures().higherKey(loaded.last()) == null ? loaded
                : after(new LogChange.ErasuresDropped(loaded.last() + 1, Long.MAX_VALUE));
    }

    /**
     * Copies the whole store before the end of its log is cut off, since that end may be the only copy of acknowledged
     * values. The copy has the layout of a backup, so that {@code synod restore} takes it.
     */
    private Path keepAsBackup(LogReader.Loaded loaded, Continuation former) {
        Path aside = StoreFiles.unused(StoreCopy.Kind.SET_ASIDE.in(path, loaded.logId() + "-" + loaded.last()));
        try {
            return StoreCopies.make(aside, copy -> {
                Path learner = copy.resolve(BackupLayout.LEARNER);
                Path store = learner.resolve(BackupLayout.STORE);
                table.copyTo(StoreFiles.createUnsyncedDirectories(store.resolve(StoreDirectory.LOG)), 1);
                opened.copyNotesTo(store);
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
    private static Continuation whole(LogReader.Loaded loaded, Continuation continuation) {
        Continuation earlier = continuation.earlier();
        return earlier == null || continuation.log().equals(loaded.logId())
                ? new Continuation(loaded.logId(), loaded.last(), earlier)
                : whole(loaded, earlier);
    }

    /**
     * Goes back to the last instance that can be replayed, if one after the newest readable snapshot is damaged. The
     * later instances may be the last sound copies, so their files first become a remnant, from which the learner takes
     * them again (rule K11).
     */
    private LogReader.Loaded rewound(LogReader.Loaded loaded) throws IOException {
        long base = loaded.snapshots().isEmpty() ? 0 : loaded.snapshots().lastKey();
        boolean hasBase = base >= loaded.first() - 1;
        long last = hasBase ? lastReadable(base, loaded.last()) : 0;
        if (last >= loaded.last()) {
            return loaded;
        }
        Path remnant = remnants.make(directory -> {
            table.copyTo(directory, last + 1);
            opened.copyNotesTo(StoreFiles.parentOf(directory));
        });
        log.error(
                "The store in {} is damaged: {}. The learner goes back from instance {} to {}, and takes the rest from"
                        + " the other members and from {}, which it deletes afterwards",
                path,
                hasBase ? "instance " + (last + 1) + " cannot be read" : "no snapshot can be read", loaded.last(), last,
                remnant);
        return hasBase ? after(new LogChange.Truncated(last)) : emptied(loaded);
    }

    private long lastReadable(long base, long last) throws ResourceExhaustedException {
        for (long instance = base + 1; instance <= last; instance++) {
            try {
                byte[] record = table.read(instance);
                if (record.length == 0) {
                    throw new IOException("no file has it");
                }
                var unused = LogRecords.read(instance, record);
            } catch (ResourceExhaustedException e) {
                throw e;
            } catch (IOException | IllegalArgumentException e) {
                log.warn("Instance {} cannot be replayed: {}", instance, e.getMessage());
                return instance - 1;
            }
        }
        return last;
    }
}
