package io.synod.node.learner.call;

import io.synod.answer.ProblemType;
import io.synod.backup.StoreListing;
import io.synod.logging.Logger;
import io.synod.node.problem.ProblemException;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a store that an operator offers for a repair. The learner reads the copy where it lies if it sees the
 * same files there, and is sent them otherwise. Sent files may have erased values, so they are also deleted if the
 * command has died: after a silence, and when the learner stops or starts. Thread-safe.
 */
public final class OfferedCopy {

    /** Takes something from a copy. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(Path directory) throws IOException, InterruptedException;
    }

    private static final Logger logger = Logger.of(OfferedCopy.class);
    private static final Duration END_MAX = Duration.ofSeconds(1);

    private final UploadedFiles files;
    private final Scheduler scheduler;
    private final long silenceNanosMax;
    private @Nullable String repair;
    private Path directory;
    private long usedNanos;
    private volatile @Nullable ScheduledThread watch;
    private volatile boolean isClosed;

    /** @param silenceMax for how long a command may make no call before its repair ends */
    public OfferedCopy(UploadedFiles files, Scheduler scheduler, Duration silenceMax) throws IOException {
        this.files = files;
        this.scheduler = scheduler;
        this.silenceNanosMax = silenceMax.toNanos();
        this.directory = files.path();
        files.clear();
    }

    /**
     * Begins a repair in place of any other, and returns whether the files must be sent.
     *
     * @param store where the command sees the store
     * @param fingerprint that of the command's {@link StoreListing}
     */
    public synchronized boolean begin(String name, String store, String fingerprint, long bytes) throws IOException {
        repair = null;
        files.clear();
        boolean needsFiles = !sees(store, fingerprint);
        if (needsFiles) {
            files.requireRoom(bytes);
        }
        directory = needsFiles ? files.path() : Path.of(store);
        repair = name;
        usedNanos = scheduler.nanoTime();
        if (watch == null) {
            watch = scheduler.newTask("paxos-offered-copy", this::endIfSilent);
            watch.start();
        }
        return needsFiles;
    }

    private static boolean sees(String store, String fingerprint) {
        try {
            return StoreListing.of(Path.of(store)).fingerprint().equals(fingerprint);
        } catch (IOException | InvalidPathException ofAnotherHost) {
            return false;
        }
    }

    /** See {@link UploadedFiles#put}. */
    public synchronized void put(String name, String file, long bytes, String sha256, InputStream body)
            throws IOException {
        requireBegun(name);
        files.put(file, bytes, sha256, body);
        usedNanos = scheduler.nanoTime();
    }

    /** Lets a reader use the copy, which stays meanwhile. */
    public synchronized <T> T read(String name, Reader<T> reader) throws IOException, InterruptedException {
        requireBegun(name);
        T read = reader.read(directory);
        usedNanos = scheduler.nanoTime();
        return read;
    }

    private void requireBegun(String name) {
        if (isClosed || !name.equals(repair)) {
            throw ProblemException.conflict(ProblemType.NO_STORE, "this repair has ended, since another has begun, the"
                    + " learner was restarted, or the command was silent for too long: run the command again");
        }
    }

    /** Ends a repair, unless another has taken its place. */
    public synchronized void end(String name) throws IOException {
        if (name.equals(repair)) {
            repair = null;
            files.clear();
        }
    }

    /** Returns after how many nanoseconds to look again; {@link Scheduler#END} if nothing is left to do. */
    private synchronized long endIfSilent() {
        long leftNanos = usedNanos + silenceNanosMax - scheduler.nanoTime();
        if (leftNanos > 0 && !isClosed) {
            return leftNanos;
        }
        repair = null;
        try {
            files.clear();
        } catch (IOException e) {
            logger.error("Delete {}, which may have erased values. The learner cannot: {}", files.path(), e.toString());
        }
        watch = null;
        return Scheduler.END;
    }

    /** Deletes the files, at once or after the call that is under way. */
    public void close() {
        isClosed = true;
        ScheduledThread last = watch;
        if (last != null) {
            last.unpark();
            var unused = last.join(END_MAX);
        }
    }
}
