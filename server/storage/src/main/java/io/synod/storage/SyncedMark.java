package io.synod.storage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A file that names the last commit that was synced. It is written behind each commit and not synced itself, so it costs a commit
 * nothing that counts. It holds at once when the process dies, and across a power cut as soon as the system has written it back. Until
 * then a damaged last commit looks like one that was under way: only a second sync for each commit could tell them apart.
 *
 * <p>One thread writes.
 */
final class SyncedMark implements AutoCloseable {

    /** The name of the file, in the directory that holds the engine's. */
    static final String FILE = "synced";

    private final RandomAccessFile file;
    private final CommitTag tag;

    private SyncedMark(RandomAccessFile file, CommitTag tag) {
        this.file = file;
        this.tag = tag;
    }

    /** Opens the file, or makes an empty one. */
    static SyncedMark open(Path path, CommitTag tag) throws IOException {
        boolean isNew = !Files.exists(path);
        SyncedMark mark = new SyncedMark(new RandomAccessFile(path.toFile(), "rw"), tag);
        if (isNew) {
            StoreFiles.syncDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
        }
        return mark;
    }

    /** Returns the last commit that is known to have been synced; 0 if the file does not say so. */
    static long read(Path path, CommitTag tag) throws IOException {
        return Files.exists(path) ? Math.max(0, tag.numberOf(Files.readAllBytes(path))) : 0;
    }

    /** A commit was synced. */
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
            file.getFD().sync();
        } catch (IOException e) {
            // As above.
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // Nothing waits to be written.
        }
    }
}
