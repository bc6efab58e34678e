package io.synod.node.oldstore;

import io.synod.file.StoreFiles;
import io.synod.storage.CommitTag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Finds the commits that RocksDB has silently lost. It takes the first unreadable record of its log for the end,
 * whether that record is torn or damaged. But a commit began only when the previous commit was durable. So the mark of
 * a commit, in the raw bytes of any file, proves that all earlier commits were synced.
 *
 * @param engine the folder of RocksDB's files
 */
record CommitCheck(Path engine, CommitTag tag) {

    /** @param recovered the last commit that RocksDB has recovered */
    void requireAllThrough(long recovered) throws IOException {
        CommitMarks marks = CommitMarks.below(engine, tag);
        long synced = synced();
        long shown = Math.max(marks.highest(), synced == 0 ? 0 : synced + 1);
        Path note = engine.resolveSibling("reached");
        long reached = Math.max(shown, numberIn(note));
        if (recovered + 1 < reached) {
            throw new IOException((recovered + 2 == reached
                    ? "commit " + (recovered + 1) + " was"
                    : "commits " + (recovered + 1) + " to " + (reached - 1) + " were")
                    + " durable and cannot be read; the damage is in " + marks.damageAfter(recovered)
                    // A mark has a check, but the number in this file has none.
                    + (recovered + 1 < shown ? "" : ", or in " + note));
        }
        requireNoGap(recovered, marks.logged());
    }

    private long synced() throws IOException {
        Path file = engine.resolveSibling("synced");
        return Files.notExists(file) ? 0 : Math.max(0, tag.numberOf(Files.readAllBytes(file)));
    }

    private static long numberIn(Path file) throws IOException {
        try {
            return Files.notExists(file) ? 0 : Long.parseLong(StoreFiles.read(file).strip());
        } catch (NumberFormatException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }

    /** An unfinished flush leaves several logs, and RocksDB replays the later ones even if an earlier one is gone. */
    private void requireNoGap(long recovered, long[] logged) throws IOException {
        for (long commit = (logged.length == 0 ? recovered : flushed()) + 1; commit < recovered; commit++) {
            if (Arrays.binarySearch(logged, commit) < 0) {
                throw new IOException("commit " + commit + " was durable and cannot be read, because a write-ahead log"
                        + " (*.log) in " + engine + " is missing or cut short");
            }
        }
    }

    /** Returns the last commit in the listed SST files; -1 if they have none. */
    private long flushed() throws IOException {
        // The parent directory has no write-ahead log, so RocksDB replays nothing.
        try (Options options = new Options().setWalDir(String.valueOf(engine.getParent()));
                RocksDB state = RocksDB.openReadOnly(options, engine.toString())) {
            byte[] mark = state.get(OldEngine.COMMIT.toByteArray());
            return mark == null ? -1 : tag.numberOf(mark);
        } catch (RocksDBException e) {
            throw OldEngine.failed("cannot be read", e);
        }
    }
}
