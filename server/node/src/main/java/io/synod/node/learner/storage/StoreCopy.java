package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.backup.FileSum;
import io.synod.cluster.property.PaxosProperties;
import io.synod.file.StoreFiles;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A copy of a store in a learner's data directory. A thread {@linkplain StoreCopies#acquire acquires} it, and has it
 * to itself until it calls {@link #close}.
 */
public final class StoreCopy implements AutoCloseable {

    /** Why a copy exists. That decides its place, and how long it may stay unused. */
    public enum Kind {
        /** A former state of the store, which stays until the store has its instances again (rule K11). */
        REMNANT("remnant-", Long.MAX_VALUE, Long.MAX_VALUE),
        /** The files that a running backup fetches. */
        BACKUP("backup/copy-", 60, 2),
        /** The files that {@code synod repair} has sent. */
        OFFERED("repairing", 1, 1),
        /** The files that {@code synod restore} has sent. They wait for the other members, however long that takes. */
        STAGED("restoring", Long.MAX_VALUE, Long.MAX_VALUE),
        /** Instances that the log does not take over. Only the operator deletes them, and no erasure reaches them. */
        SET_ASIDE("set-aside-", Long.MAX_VALUE, Long.MAX_VALUE);

        private final String prefix;
        final long idleNanosMax;
        final long idleNanosMaxDuringErasure;

        Kind(String prefix, long idleMinutesMax, long idleMinutesMaxDuringErasure) {
            this.prefix = prefix;
            this.idleNanosMax = TimeUnit.MINUTES.toNanos(idleMinutesMax);
            this.idleNanosMaxDuringErasure = TimeUnit.MINUTES.toNanos(idleMinutesMaxDuringErasure);
        }

        Path in(Path data, String name) {
            return data.resolve(prefix + name);
        }
    }

    final Kind kind;
    // The registry's monitor guards the changes of the following four fields.
    CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);
    boolean exists;
    long usedNanos;
    long erasedThrough = Long.MAX_VALUE;
    private final StoreCopies registry;
    private final Path path;

    StoreCopy(StoreCopies registry, Kind kind, Path path) {
        this.registry = registry;
        this.kind = kind;
        this.path = path;
    }

    public Path path() {
        return path;
    }

    /**
     * Deletes what the copy had, and registers it anew. Its directory does not exist on return.
     *
     * @param erased supplies the instance after which erasures are to wait for the copy's deletion
     */
    public void begin(LongSupplier erased) throws IOException {
        registry.begin(this, erased);
    }

    /** Returns whether the copy was begun, and has been neither deleted nor unused for too long. */
    public boolean exists() {
        return exists;
    }

    public void delete() throws IOException {
        registry.delete(this);
    }

    /**
     * Takes one file that a command sends.
     *
     * @param name the file's path in the backup
     * @throws ProblemException if the name is none of a backup, the disk lacks room, or other bytes come than announced
     */
    public void put(String name, long bytes, String sha256, InputStream body) throws IOException {
        Path file = resolve(name);
        requireRoom(bytes);
        StoreFiles.createDirectories(StoreFiles.parentOf(file));
        if (!write(body, bytes, file).equals(sha256)) {
            Files.delete(file);
            throw ProblemException.badRequest(name + " came with other bytes than its checksum says");
        }
    }

    /** @throws ProblemException if so many bytes would leave the learner too little room */
    public void requireRoom(long bytes) throws IOException {
        if (StoreDirectory.freeBytes(path) - registry.freeBytesMin < bytes) {
            delete();
            throw ProblemException.conflict(ProblemType.NO_ROOM, "the disk of " + path.getParent()
                    + " has no room for " + bytes + " bytes of a backup beside "
                    + PaxosProperties.LEARNER_FREE_BYTES_MIN);
        }
    }

    private Path resolve(String name) {
        try {
            Path file = path.resolve(name).normalize();
            if (BackupLayout.FOLDERS.stream().map(path::resolve)
                    .anyMatch(folder -> file.startsWith(folder) && !file.equals(folder))) {
                return file;
            }
        } catch (InvalidPathException e) {
            // The refusal below also fits a name that this system allows no file to have.
        }
        throw ProblemException.badRequest("file must be a path below " + String.join(" or ", BackupLayout.FOLDERS));
    }

    /** Writes at most so many bytes, and returns their SHA-256. */
    private static String write(InputStream body, long bytes, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            return FileSum.ofCopy(body, bytes, out).sha256();
        }
    }

    /** Releases the copy, which is unused from now on. */
    @Override
    public void close() {
        registry.release(this);
    }
}
