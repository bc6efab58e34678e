package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.runtime.thread.PeriodicTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Writes and syncs one byte in a data directory each second. An idle store makes no commit, so nothing else would show
 * that its disk hangs. Thread-safe.
 */
public final class DiskProbe implements AutoCloseable {

    private static final Logger log = Logger.of(DiskProbe.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Path file;
    private final PeriodicTask task = new PeriodicTask("paxos-disk-probe");
    private volatile long syncedNanos = System.nanoTime();
    /** Only the task uses this field. */
    private boolean isFailing;

    /** @param directory the data directory of a store that has just been opened, which counts as a sync */
    public DiskProbe(Path directory) {
        this.file = directory.resolve("disk-probe");
    }

    public void start() {
        task.start(this::sync, Duration.ZERO, INTERVAL);
    }

    private void sync() {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // The byte is overwritten in place, so that the sync need not wait for the file system's journal.
            channel.write(ByteBuffer.allocate(1));
            StoreFiles.syncData(channel);
            syncedNanos = System.nanoTime();
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing && !Thread.currentThread().isInterrupted()) {
                log.warn("{} cannot be synced, so 'synod status' does not count on this member: {}", file,
                        e.getMessage());
            }
            isFailing = true;
        }
    }

    /** Returns how many milliseconds ago the last sync succeeded. The call does not wait for the disk. */
    public long syncAgeMillis() {
        long synced = syncedNanos;
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - synced);
    }

    @Override
    public void close() {
        task.close();
    }
}
