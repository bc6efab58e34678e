package io.synod.storage;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that names the last synced commit. The file is written after each commit but is not synced, so its cost is
 * negligible. The mark survives the death of the process at once, and a power cut as soon as the system has written the
 * file back. Until then a damaged last commit looks like an unfinished commit: only a second sync for each commit could
 * tell the two apart.
 *
 * <p>One thread writes the file.
 */
record SyncedMark(RandomAccessFile file, CommitTag tag) implements AutoCloseable {

    /** The name of the file, which lies beside the engine's directory. */
    static final String FILE = "synced";

    /** Opens the file, or makes an empty one. */
    static SyncedMark open(Path path, CommitTag tag) throws IOException {
        boolean isNew = Files.notExists(path);
        SyncedMark mark = new SyncedMark(new RandomAccessFile(path.toFile(), "rw"), tag);
        if (isNew) {
            StoreFiles.syncParent(path);
        }
        return mark;
    }

    /** Returns the last commit that is known to have been synced; 0 if the file does not say so. */
    static long read(Path path, CommitTag tag) throws IOException {
        return Files.notExists(path) ? 0 : Math.max(0, tag.numberOf(Files.readAllBytes(path)));
    }

    /** Records that a commit was synced. */
    void set(long commit) {
        try {
            file.seek(0);
            file.write(tag.mark(commit));
        } catch (IOException e) {
            // The commit is durable all the same, and an older mark is not wrong.
        }
    }

    /** Makes the mark itself durable. */
    void force() {
        try {
            StoreFiles.sync(file.getFD());
        } catch (IOException e) {
            // The commits are durable all the same, and an older mark is not wrong.
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // The file has no buffered bytes, so a failed close loses nothing.
        }
    }
}
