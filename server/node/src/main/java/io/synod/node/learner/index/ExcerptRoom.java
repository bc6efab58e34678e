package io.synod.node.learner.index;

import io.synod.logging.Logger;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Says whether the disk has room for {@link StreamExcerpts}. They give way before the log, an erasure or a repair
 * lacks room. Not thread-safe.
 */
public final class ExcerptRoom {

    private static final Logger logger = Logger.of(StreamExcerpts.class);

    /** This covers a compaction, and what is written between two looks. */
    private static final long MARGIN_BYTES = 512L << 20;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final LongSupplier freeBytes;
    private final long freeBytesMin;
    private final Scheduler scheduler;
    private long nextLookNanos;
    /** How many bytes beyond the limit must be free for the excerpts to come back; 0 while they have room. */
    private long awaitedBytes;

    /** @param freeBytesMin the learner stops delivering below so many free bytes */
    public ExcerptRoom(LongSupplier freeBytes, long freeBytesMin, Scheduler scheduler) {
        this.freeBytes = freeBytes;
        this.freeBytesMin = freeBytesMin;
        this.scheduler = scheduler;
        this.nextLookNanos = scheduler.nanoTime();
    }

    /** Deletes the excerpts in a data directory if its disk is short. The store may need their room to open. */
    public static void giveWayAtStart(Path data, LongSupplier freeBytes, long freeBytesMin) {
        Path directory = data.resolve(StreamExcerpts.DIRECTORY);
        if (Files.exists(directory) && isShort(freeBytes.getAsLong(), freeBytesMin)) {
            try {
                delete(directory);
                logger.warn("The excerpts of streams in {} are deleted, since the disk is short", directory);
            } catch (IOException | UncheckedIOException e) {
                logger.warn("{} cannot be deleted: {}", directory, e.toString());
            }
        }
    }

    /** Deletes the directory of the excerpts so that no power cut brings it back. */
    static void delete(Path directory) throws IOException {
        StoreFiles.deleteTree(directory);
        Path parent = Objects.requireNonNull(directory.getParent());
        if (Files.isDirectory(parent)) {
            StoreFiles.syncDirectory(parent);
        }
    }

    private static boolean isShort(long freeBytes, long freeBytesMin) {
        return (freeBytes - MARGIN_BYTES) / 2 < freeBytesMin;
    }

    /** @param extent what the excerpts cover now. The room that their deletion frees must not bring them back */
    boolean suffices(@Nullable ExcerptExtent extent) {
        if (scheduler.nanoTime() - nextLookNanos >= 0) {
            nextLookNanos = scheduler.nanoTime() + LOOK_NANOS;
            long free = freeBytes.getAsLong();
            if (!isShort(free - awaitedBytes, freeBytesMin)) {
                awaitedBytes = 0;
            } else if (awaitedBytes == 0) {
                awaitedBytes = MARGIN_BYTES + (extent == null ? 0 : 2 * extent.bytes());
                logger.warn("The disk has only {} bytes free, so the learner keeps no excerpts of streams. Reads of"
                        + " streams are slower until there is more room", free);
            }
        }
        return awaitedBytes == 0;
    }
}
