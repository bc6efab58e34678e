package io.synod.learner.storage;

import io.synod.protocol.membership.Continuation;
import io.synod.runtime.StoreUnusableException;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Properties;

/**
 * Copies a whole store before the end of its log is cut off, since that end may be the only copy of acknowledged
 * values. The copy is {@code set-aside-LOG-INSTANCE} in the learner's data directory, and has the layout of a backup,
 * so that {@code synod restore} takes it. The copy appears whole or not at all, and shares its large files with the
 * store by links.
 */
final class SetAside {

    private static final String FORMING = "set-aside.forming";

    private SetAside() {}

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
        Path learner = forming.resolve("learner");
        try {
            // An earlier start that did not finish its copy has cut nothing.
            StoreFiles.deleteTree(forming);
            Path store = Files.createDirectories(learner.resolve("store"));
            engine.copyTo(store.resolve(directory.engine().getFileName()));
            directory.copyNotesTo(store);
            linkCheckpoints(path, learner);
            writeNote(learner, directory, whole(loaded, continuation));
            StoreFiles.syncTree(forming);
            Path aside = unused(path, "set-aside-" + loaded.logId() + "-" + loaded.last());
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
        Path checkpoints = Files.createDirectory(to.resolve(CheckpointStore.DIRECTORY));
        for (Path file : CheckpointFiles.in(from.resolve(CheckpointStore.DIRECTORY))) {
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

    /** Without the checksum, a damaged digit could make a restore take over fewer instances. */
    private static void writeNote(Path learner, StoreDirectory directory, Continuation whole) throws IOException {
        Properties note = new Properties();
        note.setProperty("cluster", directory.identity().cluster());
        note.setProperty("learner", Integer.toString(directory.identity().id()));
        note.setProperty("log", whole.log().toString());
        note.setProperty("instance", Long.toString(whole.instance()));
        StringWriter out = new StringWriter().append("format=2\n");
        note.store(out, "Set aside by the learner; synod restore reads it.");
        // The line is written directly, because operators copy it and Properties would escape its colons.
        String lines = out + "continues=" + whole + "\n";
        Files.writeString(learner.resolve("backup.properties"), lines + "checksum=" + sha256(lines) + "\n");
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static Path unused(Path path, String name) {
        Path candidate = path.resolve(name);
        for (int number = 2; Files.exists(candidate); number++) {
            candidate = path.resolve(name + "-" + number);
        }
        return candidate;
    }
}
