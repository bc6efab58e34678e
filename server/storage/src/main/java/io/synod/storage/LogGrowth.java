package io.synod.storage;

import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds out whether RocksDB is extending its log file, rather than overwriting the old contents of a reused file. Not
 * thread-safe.
 */
final class LogGrowth {

    private final File directory;
    private Set<File> files = Set.of();
    private long bytes;

    LogGrowth(Path directory) {
        this.directory = directory.toFile();
    }

    /**
     * Returns whether the log has grown since the previous call. The result is false if RocksDB has started another log
     * file meanwhile, because the growth may then belong to the former file. It is also false if the directory cannot
     * be listed, for example because the process has too many open files.
     */
    boolean hasGrown() {
        Set<File> filesBefore = files;
        long bytesBefore = bytes;
        files = new HashSet<>();
        bytes = 0;
        File[] logs = directory.listFiles((parent, name) -> name.endsWith(".log"));
        if (logs == null) {
            return false;
        }
        for (File log : logs) {
            files.add(log);
            bytes += log.length();
        }
        return bytes > bytesBefore && files.equals(filesBefore);
    }
}
