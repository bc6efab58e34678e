package io.synod.storage;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library, which has to be unpacked from its jar first. Each attempt unpacks it into a new
 * folder, because a JVM refuses to load one file for two class loaders. The folder is deleted as soon as the library is
 * loaded, so that a killed process leaves nothing. Windows does not delete a loaded library, so there a later start
 * deletes the folder. Thread-safe.
 */
public final class NativeCode {

    /** The name of each folder begins with this text. */
    static final String FOLDER = "synod-rocksdb-";

    /** The variable in which RocksDB's users name a directory for the library. */
    private static final String VARIABLE = "ROCKSDB_SHAREDLIB_DIR";
    /** A younger folder may belong to a process that has yet to load its library. */
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);

    private static final ReentrantLock LOADING = new ReentrantLock();
    private static boolean isLoaded;

    private NativeCode() {}

    /**
     * Loads the library, unless it is loaded.
     *
     * @param data a data directory that may take the library; null if there is none
     * @throws IOException if the library cannot be unpacked into the data directory, for example because the disk is
     *     full
     * @throws StoreUnusableException if the library cannot be loaded, or if its version is too old
     */
    public static void load(@Nullable Path data) throws IOException {
        LOADING.lock();
        try {
            if (!isLoaded) {
                loadFromOneOf(places(data), data);
                EngineVersion.running().requireSupported();
                isLoaded = true;
            }
        } finally {
            LOADING.unlock();
        }
    }

    private static List<Path> places(@Nullable Path data) {
        List<Path> places = new ArrayList<>();
        String named = System.getenv(VARIABLE);
        if (named != null && !named.isEmpty()) {
            places.add(Path.of(named));
        }
        // On Windows nobody could delete or rename the data directory until this process has ended.
        if (data != null && !StoreFiles.IS_WINDOWS) {
            places.add(data);
        }
        places.add(Path.of(System.getProperty("java.io.tmpdir")));
        return places;
    }

    private static void loadFromOneOf(List<Path> places, @Nullable Path data) throws IOException {
        List<String> failures = new ArrayList<>();
        Throwable last = null;
        for (Path place : places) {
            // A place that does not exist is no reason to refuse the start while there is another.
            if (!Files.isWritable(place)) {
                failures.add("in " + place + ", which is no writable directory");
                continue;
            }
            try {
                loadFrom(place);
                return;
            } catch (IOException e) {
                // A node waits for room on its own disk. A failure of any other disk says nothing about its store.
                if (place.equals(data)) {
                    throw e;
                }
                failures.add("in " + place + " (" + e + ")");
            } catch (LinkageError | RuntimeException e) {
                failures.add("in " + place + " (" + (e.getCause() == null ? e : e.getCause()) + ")");
                last = e;
            }
        }
        String tried = String.join(", nor ", failures);
        throw new StoreUnusableException(
                "the native library of RocksDB, the storage engine, cannot be loaded " + tried + "; " + remedy(tried),
                last);
    }

    private static void loadFrom(Path place) throws IOException {
        Path folder = Files.createTempDirectory(place, FOLDER);
        try {
            deleteAbandoned(place, Files.getOwner(folder));
            // After a failure of RocksDB.loadLibrary every further call of it would hang, so it comes second.
            NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
            RocksDB.loadLibrary();
        } finally {
            deleteIfUnused(folder);
        }
    }

    /** Other users' folders are left alone, because a user could swap a folder for a link while it is deleted. */
    static void deleteAbandoned(Path place, UserPrincipal user) {
        Instant limit = Instant.now().minus(ABANDONED_AFTER);
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(place, FOLDER + "*")) {
            for (Path folder : folders) {
                if (Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(user)
                        && Files.getLastModifiedTime(folder).toInstant().isBefore(limit)) {
                    deleteIfUnused(folder);
                }
            }
        } catch (IOException e) {
            // Another process deletes the same folders, or the place cannot be listed. A later start tries again.
        }
    }

    private static void deleteIfUnused(Path folder) {
        try {
            StoreFiles.deleteTree(folder);
        } catch (IOException | UncheckedIOException e) {
            // Windows and NFS keep a library for as long as a process uses it.
        }
    }

    /** Returns the advice that fits the messages of the system's loader and of RocksDB. */
    static String remedy(String failures) {
        if (failures.contains("libstdc++") || failures.contains("libgcc_s")) {
            return "install the runtime of C++: 'apk add libstdc++' on Alpine, 'apt-get install libstdc++6' on Debian";
        }
        if (failures.contains("No space left") || failures.contains("not enough space")) {
            return "make room there, or name another directory in the environment variable " + VARIABLE;
        }
        if (failures.contains("dependent libraries")) {
            return "install Microsoft's Visual C++ Redistributable";
        }
        if (failures.contains("inside JAR") || failures.contains("inside the JAR")
                || failures.contains("Cannot determine JNI library") || failures.contains("org.rocksdb")) {
            return "the application needs a jar of org.rocksdb:rocksdbjni that has a library for "
                    + System.getProperty("os.name") + " on " + System.getProperty("os.arch")
                    + "; the jar without a classifier has the libraries of all supported platforms";
        }
        return "if those directories may hold no programs (the mount option noexec), name a directory that may in the"
                + " environment variable " + VARIABLE;
    }
}
