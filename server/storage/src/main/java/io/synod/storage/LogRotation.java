package io.synod.storage;

import java.util.function.IntSupplier;

/**
 * Decides when an engine that reuses its log files starts the next file early. RocksDB starts the next file only when
 * it flushes, and after each opening it has no file to reuse until it has flushed twice. Small commits take very long
 * to fill two memtables, and meanwhile each sync would also have to write the new size of a growing file.
 *
 * <p>The committing thread uses it.
 */
final class LogRotation {

    /** The number of small commits in one log file. Their syncs save far more time than the flush takes. */
    static final int COMMITS = 4_096;
    /** Commits above this average size soon fill a memtable, and an early flush would write their bytes twice. */
    static final int COMMIT_BYTES_MAX = 2 << 10;
    /**
     * Each early flush leaves a small sorted file, which stays open until a trim deletes it. So an engine that has this
     * many sorted files does not flush early.
     */
    static final int SORTED_FILES_MAX = 64;

    private final IntSupplier sortedFiles;
    private int commits;
    private long bytes;

    /** @param sortedFiles counts the engine's sorted files */
    LogRotation(IntSupplier sortedFiles) {
        this.sortedFiles = sortedFiles;
    }

    /** Counts a commit, and returns whether the engine should start the next log file now. */
    boolean isDueAfter(long commitBytes) {
        commits++;
        bytes += commitBytes;
        if (commits < COMMITS) {
            return false;
        }
        boolean wereSmall = bytes <= (long) COMMITS * COMMIT_BYTES_MAX;
        commits = 0;
        bytes = 0;
        return wereSmall && sortedFiles.getAsInt() < SORTED_FILES_MAX;
    }
}
