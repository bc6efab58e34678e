package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.runtime.thread.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Opens stores. A node that was started on a full disk waits for room, and then continues by itself. Any other error of
 * the host ends the start with its remedy, since the free bytes do not show when a quota is raised or an inode is free.
 */
public final class StoreOpening {

    /** Measures the free space and waits for more. Tests substitute their own implementation. */
    interface FreeSpace {
        long freeBytes(Path path) throws IOException;

        default void pause() throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /** This room is more than a start needs to unpack native code, and to write a learner's newest segment anew. */
    static final long ROOM_BYTES = 128 << 20;

    private static final Logger log = Logger.of(StoreOpening.class);
    private static final long LOOK_MILLIS = 500;
    private static final long SAY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private StoreOpening() {}

    /**
     * Opens a store. If the disk lacks room, it waits until there is room or the process is told to end.
     *
     * @param path the store's directory
     * @param attempt opens the store, or releases all that it had opened and throws
     * @throws StoreUnusableException if the store cannot be opened for a reason other than lack of room, or the wait
     *     was ended
     */
    public static <T> T open(Path path, Supplier<T> attempt) {
        return open(path, StoreFiles.isOfTheSystem(path) ? () -> reported(path, attempt) : attempt,
                StoreDirectory::freeBytes);
    }

    /** The engine opens its files in one native call, so another thread must say that the start goes on. */
    private static <T> T reported(Path path, Supplier<T> attempt) {
        long begunNanos = System.nanoTime();
        try (PeriodicTask reports = new PeriodicTask("paxos-store-opening")) {
            Runnable report = () -> log.info("The store in {} is still being opened after {} s", path,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNanos));
            reports.start(report, ProgressLog.INTERVAL, ProgressLog.INTERVAL);
            return attempt.get();
        }
    }

    static <T> T open(Path path, Supplier<T> attempt, FreeSpace space) {
        while (true) {
            try {
                // An interrupt that is pending still ends a wait for room.
                return Threads.getDespiteInterrupt(attempt);
            } catch (StoreUnusableException e) {
                if (!lacksRoom(path, space, e)) {
                    throw e;
                }
                await(path, space, e);
            }
        }
    }

    /** Data that was read and found wrong is no better with more room. */
    private static boolean lacksRoom(Path path, FreeSpace space, StoreUnusableException failure) {
        try {
            Throwable cause = failure.getCause();
            return failure.damage() == null && cause instanceof IOException
                    && HostErrors.isDiskFull(cause, space.freeBytes(path));
        } catch (IOException e) {
            failure.addSuppressed(e);
            return false;
        }
    }

    private static void await(Path path, FreeSpace space, StoreUnusableException failure) {
        Threads.Interruption atShutdown = Threads.interruptAtShutdown();
        try {
            awaitRoom(path, space, failure);
        } catch (IOException e) {
            throw new StoreUnusableException("the free room on the disk of " + path + " cannot be determined: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreUnusableException(
                    "the process was told to end while it waited for room on the disk of " + path
                            + "; the store is unchanged",
                    e);
        } finally {
            atShutdown.close();
        }
    }

    private static void awaitRoom(Path path, FreeSpace space, StoreUnusableException failure)
            throws IOException, InterruptedException {
        long saidNanos = System.nanoTime() - SAY_NANOS;
        long free;
        do {
            free = space.freeBytes(path);
            if (System.nanoTime() - saidNanos >= SAY_NANOS) {
                saidNanos = System.nanoTime();
                log.warn(
                        "The disk of {} is nearly full: {} bytes are left. The store will be opened when {} bytes are"
                                + " free, since opening it has failed: {}",
                        path, free, ROOM_BYTES, reason(failure));
            }
            space.pause();
        } while (free < ROOM_BYTES);
    }

    /** Returns the underlying failure, without the conclusions that would hold only if the disk had room. */
    private static String reason(StoreUnusableException failure) {
        Throwable cause = failure.getCause();
        return String.valueOf(cause == null ? failure.getMessage() : cause.getMessage());
    }
}
