package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.file.StoreFiles;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Copies a whole store before the end of its log is cut off, since that end may be the only copy of acknowledged
 * values. The copy is {@code set-aside-LOG-INSTANCE} in the learner's data directory, and has the layout of a backup,
 * so that {@code synod restore} takes it. The copy appears whole or not at all, and shares its large files with the
 * store by links.
 */
final class SafetyCopy {

    private static final String FORMING = "set-aside.forming";

    private SafetyCopy() {}

    /**
     * Makes the copy; it is durable on return.
     *
     * @param path the learner's data directory
     * @param loaded the engine's contents
     * @param continuation the parts of former logs that the cluster's log takes over, including a part of the store's
     *     log
     * @return the copy's directory
     * @throws StoreUnusableException if the copy cannot be made
     */
    static Path keep(Path path, StoreDirectory directory, LogTable engine, LogTable.Loaded loaded,
            Continuation continuation) {
        Path forming = path.resolve(FORMING);
        Path learner = forming.resolve(BackupLayout.LEARNER);
        try {
            // An earlier start that did not finish its copy has cut nothing.
            StoreFiles.deleteTree(forming);
            Path store = Files.createDirectories(learner.resolve(BackupLayout.STORE));
            engine.copyTo(store.resolve(directory.engine().getFileName()));
            directory.copyNotesTo(store);
            linkCheckpoints(path, learner);
            BackupNote note = new BackupNote(directory.identity().cluster(), directory.identity().id(),
                    whole(loaded, continuation), 0, Map.of());
            Files.writeString(learner.resolve(BackupNote.FILE), note.textOfSetAside());
            StoreFiles.syncTree(forming);
            Path aside = StoreFiles.unused(path.resolve("set-aside-" + loaded.logId() + "-" + loaded.last()));
            StoreFiles.move(forming, aside);
            return aside;
        } catch (IOException e) {
            throw new StoreUnusableException("the store in " + path + " holds instances up to " + loaded.last()
                    + ", which is more than paxos.cluster.continues takes over, and they cannot be set aside: " + e
                    + "; nothing was cut", e);
        }
    }

    /** Links the checkpoints into the copy, because the learner deletes the checkpoints of a former log first. */
    private static void linkCheckpoints(Path from, Path to) throws IOException {
        Path checkpoints = Files.createDirectory(to.resolve(BackupLayout.CHECKPOINTS));
        for (Path file : CheckpointFiles.in(from.resolve(BackupLayout.CHECKPOINTS))) {
            StoreFiles.linkOrCopy(file, checkpoints.resolve(file.getFileName()));
        }
    }

    /** Returns the continuation for a new log that would take over all instances of the store. */
    private static Continuation whole(LogTable.Loaded loaded, Continuation continuation) {
        Continuation earlier = continuation.earlier();
        return earlier == null || continuation.log().equals(loaded.logId())
                ? new Continuation(loaded.logId(), loaded.last(), earlier)
                : whole(loaded, earlier);
    }
}
