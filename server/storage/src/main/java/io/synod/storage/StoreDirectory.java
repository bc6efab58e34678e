package io.synod.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.protocol.RoleType;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The directory of one store, held by one process.
 *
 * <pre>
 *   lock                      locked by the process that holds the directory; names that process
 *   lock.jvm                  empty; keeps a second store of the same JVM from opening the file above
 *   disk-probe                is written and synced each second, and never read ({@link DiskProbe})
 *   store/                    appears whole or not at all
 *     identity.properties     the store's owner ({@link StoreIdentity})
 * </pre>
 *
 * An acceptor's {@code store} also has these entries:
 *
 * <pre>
 *     wal/                    its write-ahead log
 *     wal.forming/            that log, while a store of an earlier format is converted
 * </pre>
 *
 * A learner's has these:
 *
 * <pre>
 *     log/                    its segments, its snapshots and their state
 *     log.forming/            that log, while a store of an earlier format is converted
 *     retention               the limits that the learner last ran with
 *     configured              the limits of its configuration that have had their effect
 *     erasures                the record of erasures, once the log has had one
 *     ended-LOG               empty; exists if the node was told that this log has ended
 * </pre>
 *
 * An existing store is never taken for an empty store: missing or unreadable data makes the start fail. A file counts
 * as absent only by {@link Files#notExists}, because {@link Files#exists} is also false after an error of the disk.
 */
public final class StoreDirectory implements AutoCloseable {

    /** Makes an acceptor's or a learner's empty log in a directory that does not exist. */
    @FunctionalInterface
    public interface LogMaker {
        void make(Path directory, StoreIdentity identity) throws IOException;
    }

    /** Changes a directory before its store is looked at. */
    @FunctionalInterface
    public interface Preparation {
        void run() throws IOException;
    }

    /** The name of the file that holds a store's identity. */
    public static final String IDENTITY = BackupLayout.IDENTITY_FILE;

    /** The name of the file in which a learner keeps the first instance of each stream. */
    public static final String ORIGINS = "stream-origins";

    /** The name of the folder that has a learner's segments. */
    public static final String LOG = "log";

    private static final String WAL = "wal";
    /** The lock lies behind the holder's name, because Windows lets no other process read locked bytes. */
    private static final int NAME_BYTES_MAX = 64;

    private final Path path;
    private final FileChannel guardFile;
    private final FileChannel lockFile;
    private final StoreIdentity identity;

    private StoreDirectory(Path path, FileChannel guardFile, FileChannel lockFile, StoreIdentity identity) {
        this.path = path;
        this.guardFile = guardFile;
        this.lockFile = lockFile;
        this.identity = identity;
    }

    /**
     * Locks a directory and opens the store in it, or makes one where there is none.
     *
     * @param fresh the identity of a new store; an existing store must be of the same cluster, role and id
     * @throws StoreUnusableException if the directory is in use, foreign, damaged, or cannot be used
     */
    public static StoreDirectory open(Path path, StoreIdentity fresh, LogMaker maker) {
        return open(path, fresh, maker, () -> {});
    }

    /** Opens a store as the method above does, after some work under the directory's lock. */
    public static StoreDirectory open(Path path, StoreIdentity fresh, LogMaker maker, Preparation preparation) {
        FileChannel guardFile = null;
        FileChannel lockFile = null;
        try {
            guardFile = openToLock(StoreFiles.createDirectories(path).resolve("lock.jvm"));
            guard(path, guardFile, property(fresh));
            lockFile = openToLock(path.resolve("lock"));
            lock(path, lockFile, property(fresh));
            if (fresh.role() != RoleType.ACCEPTOR && StoreFiles.isOfTheSystem(path)) {
                NativeCode.load(path);
            }
            preparation.run();
            StoreDirectory directory = new StoreDirectory(path, guardFile, lockFile, identity(path, fresh, maker));
            directory.requireSound(fresh);
            // Earlier releases unpacked the native code there, and a process that was killed left it behind.
            StoreFiles.deleteTree(directory.file("native"));
            return directory;
        } catch (IOException e) {
            close(lockFile);
            close(guardFile);
            throw unusable(path, fresh, e);
        } catch (RuntimeException | Error e) {
            close(lockFile);
            close(guardFile);
            throw e;
        }
    }

    /** Returns the exception for an error of the host, which says nothing about the store. */
    public StoreUnusableException unusable(IOException cause) {
        return unusable(path, identity, cause);
    }

    private static StoreUnusableException unusable(Path path, StoreIdentity identity, Throwable cause) {
        return new StoreUnusableException("the store in " + path + " (" + property(identity) + ") cannot be used: "
                + HostErrors.explain(path, cause), cause);
    }

    /** Loads RocksDB, for which an acceptor has no use but to read a store of an earlier format. */
    public void loadNativeCode() throws IOException {
        NativeCode.load(path);
    }

    private static FileChannel openToLock(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /**
     * Closing any channel to a lock file would release the process's lock on it, so a second store in the same JVM must
     * not even open that file. The JVM's own table of locks refuses that store, even if it has another class loader.
     */
    private static void guard(Path path, FileChannel guardFile, String property) throws IOException {
        try {
            var unused = guardFile.tryLock(0, 1, true);
        } catch (OverlappingFileLockException e) {
            throw new StoreUnusableException(property + " is '" + path.toRealPath()
                    + "', which another node of this process uses (process " + ProcessHandle.current().pid()
                    + "): close it, or set another directory", e);
        }
    }

    private static void lock(Path path, FileChannel lockFile, String property) throws IOException {
        FileLock lock;
        try {
            lock = lockFile.tryLock(NAME_BYTES_MAX, 1, false);
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            throw new StoreUnusableException(property + " is '" + path
                    + "', which another process uses (" + holder(lockFile) + "): stop it, or set another directory");
        }
        lockFile.truncate(0);
        lockFile.write(ByteBuffer.wrap(("process " + ProcessHandle.current().pid()).getBytes(StandardCharsets.UTF_8)),
                0);
    }

    private static String property(StoreIdentity identity) {
        return "paxos." + StoreIdentity.name(identity.role()) + ".data-directory";
    }

    private static String holder(FileChannel lockFile) throws IOException {
        ByteBuffer name = ByteBuffer.allocate(NAME_BYTES_MAX);
        lockFile.read(name, 0);
        String text = new String(name.array(), 0, name.position(), StandardCharsets.UTF_8).strip();
        return text.isEmpty() ? "the lock file does not name it" : text;
    }

    private static StoreIdentity identity(Path path, StoreIdentity fresh, LogMaker maker) throws IOException {
        Path store = path.resolve(BackupLayout.STORE);
        if (Files.notExists(store)) {
            make(path, store, fresh, maker);
        }
        try {
            return StoreIdentity.read(store.resolve(IDENTITY));
        } catch (NoSuchFileException e) {
            throw damaged(path, fresh, e.getFile() + " is missing", e);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            requireChecksum(path, fresh);
            throw new StoreUnusableException("the store in " + path + " cannot be used: " + e.getMessage()
                    + "; unless a later version wrote that file, the store is damaged" + wayBack(fresh),
                    fresh.formatsAheadIn(store.resolve(IDENTITY)) > 0 ? null : e.getMessage(), e);
        }
    }

    /** A flipped bit must not make a store seem to be another node's or a later version's, which stops a replica. */
    private static void requireChecksum(Path path, StoreIdentity fresh) throws IOException {
        Path file = path.resolve(BackupLayout.STORE).resolve(IDENTITY);
        if (StoreIdentity.failsChecksum(file)) {
            throw damaged(path, fresh, file + " does not match its checksum", null);
        }
    }

    /** Raises the store's format before this version writes, so that an earlier version refuses the store. */
    public void useFormat() throws IOException {
        if (identity.formatsAheadIn(file(IDENTITY)) < 0) {
            StoreFiles.write(file(IDENTITY), identity.toLines());
        }
    }

    private static void make(Path path, Path store, StoreIdentity fresh, LogMaker maker) throws IOException {
        Path forming = path.resolve("store.forming");
        // No role has voted with a store that an earlier start did not finish creating.
        StoreFiles.deleteTree(forming);
        StoreFiles.createUnsyncedDirectory(forming);
        maker.make(forming.resolve(fresh.role() == RoleType.ACCEPTOR ? WAL : LOG), fresh);
        StoreFiles.write(forming.resolve(IDENTITY), fresh.toLines());
        StoreFiles.move(forming, store);
        // Whoever has made the directory may not have synced its name.
        StoreFiles.syncParent(path);
    }

    private void requireSound(StoreIdentity fresh) throws IOException {
        if (!identity.owner().equals(fresh.owner())) {
            requireChecksum(path, fresh);
            throw new StoreUnusableException(property(fresh) + " is '" + path + "', which holds the store of "
                    + identity.owner() + "; this is " + fresh.owner() + ": set another directory. If the store has "
                    + "always been this node's, " + file(IDENTITY) + " is damaged" + wayBack(fresh));
        }
    }

    /**
     * Returns the exception for a store that has lost durable data and must not be used. If the store could not be read
     * only because of an error of the host, the exception says that instead. No file is changed.
     */
    public StoreUnusableException damaged(String what, @Nullable Throwable cause) {
        return damaged(path, identity, what, cause);
    }

    private static StoreUnusableException damaged(Path path, StoreIdentity identity, String what,
            @Nullable Throwable cause) {
        if (cause != null && HostErrors.isOfTheHost(cause)) {
            return unusable(path, identity, cause);
        }
        String advised = what + " (if a file is only missing, put it back and start again)";
        // A learner repairs what it can by itself, but a replica's acceptor waits for its operator.
        String damage = "the store in " + path + " is damaged: "
                + (identity.role() == RoleType.ACCEPTOR ? advised : what);
        return new StoreUnusableException("the store in " + path + " is damaged, and what is left of it is not used: "
                + advised + wayBack(identity), damage, cause);
    }

    /** Returns the advice for an operator whose store is damaged, to be appended to the description of the damage. */
    static String wayBack(StoreIdentity identity) {
        return switch (identity.role()) {
            case ACCEPTOR -> "; keep it, and start the acceptor on an empty directory. If the other acceptors are a"
                    + " quorum, synod rejoin acceptor " + identity.id() + " brings it back. Otherwise recover the log";
            case LEARNER ->
                    "; keep it, and start the learner on an empty directory: it takes the log from another learner,"
                            + " or from this directory by synod repair --from";
            case PROPOSER, CLIENT -> "";
        };
    }

    public StoreIdentity identity() {
        return identity;
    }

    /** Returns the directory of an acceptor's write-ahead log. */
    public Path wal() {
        return file(WAL);
    }

    /** Returns the directory of a learner's segments. */
    public Path log() {
        return file(LOG);
    }

    /** Copies the store's identity and its notes, but no file that tracks commits. */
    public void copyNotesTo(Path target) throws IOException {
        for (String name : List.of(IDENTITY, "erasures", "unreadable", "doubted", "retention", ORIGINS)) {
            if (!Files.notExists(file(name))) {
                Files.copy(file(name), target.resolve(name));
            }
        }
    }

    /** Returns the path of a file that the store keeps beside its log. */
    public Path file(String name) {
        return path.resolve(BackupLayout.STORE).resolve(name);
    }

    /**
     * Returns the free bytes on the disk of a directory, which need not exist yet. It works when no more files can be
     * opened.
     */
    public static long freeBytes(Path path) throws IOException {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!StoreFiles.isOfTheSystem(existing)) {
            return Files.getFileStore(existing).getUsableSpace();
        }
        // Files.getFileStore opens the table of mounts, and so fails in a process that has too many files open.
        File file = existing.toFile();
        long free = file.getUsableSpace();
        return free > 0 || file.getTotalSpace() > 0 ? free : Files.getFileStore(existing).getUsableSpace();
    }

    /** Releases the directory's lock. */
    @Override
    public void close() {
        close(lockFile);
        close(guardFile);
    }

    private static void close(@Nullable FileChannel file) {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // The system releases the lock when the process ends.
        }
    }
}
