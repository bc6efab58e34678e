package io.synod.node.learner.index;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.HostErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a table in step with the delivered log. Such a table only repeats what the log has, so it is
 * deleted and made again whenever it is damaged or no longer fits. After an error of the host it is only opened again,
 * since making it takes a read of the whole log. Thread-safe.
 */
final class LogFollower<T> implements AutoCloseable {

    /** How a table stands to the log after a step. */
    enum Step {
        /** The next step is due at once. */
        BEHIND,
        /** The table lacks something that cannot be taken now, so the step is tried again after a rest. */
        HINDERED,
        /** Nothing is left to do until the log changes. */
        CURRENT,
        /** The table must be made again. */
        OUTDATED
    }

    /** Code that uses a table or its engine, which stays open meanwhile. */
    @FunctionalInterface
    interface Use<A, R extends @Nullable Object> {
        R apply(A opened) throws IOException;
    }

    /**
     * What differs between two kinds of table. Only the follower's task calls the functions.
     *
     * @param title names the table in the log file
     * @param rest the time between two steps of a current table, in which instances gather for one commit
     * @param retry the longest pause after a failure that has returned
     */
    record Kind<T>(String title, Duration rest, Duration retry, Use<IndexEngine, T> open, Use<T, Step> step) {}

    private static final Logger logger = Logger.of(LogFollower.class);
    private static final Duration END_MAX = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(250).toNanos();
    private static final Pattern OF_THE_ENGINE = Pattern.compile(
            "CURRENT|IDENTITY|LOCK|LOG(\\.old\\.\\d+)?|(MANIFEST|OPTIONS)-\\d+(\\.dbtmp)?|\\d+\\.(sst|log|dbtmp)");

    private final Kind<T> kind;
    private final DeliveredLog log;
    private final Path directory;
    private final IndexEngine.Opener opener;
    private final Scheduler scheduler;
    private final ScheduledThread task;
    private final AtomicBoolean started = new AtomicBoolean();
    /** Is completed and replaced after each step. */
    private final AtomicReference<CompletableFuture<Boolean>> stepped =
            new AtomicReference<>(new CompletableFuture<>());
    /** Readers of the table hold the read lock, and the task holds the write lock to replace the table. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private @Nullable T table;
    private volatile boolean isOutdated;
    /** An error of the host that a question has met, and that the task has yet to handle. */
    private final AtomicReference<@Nullable IOException> hostError = new AtomicReference<>();
    private volatile boolean closed;

    // Only the task uses the following fields.
    private @Nullable IndexEngine engine;
    private @Nullable CompletableFuture<Boolean> awaited;
    private long lastSeen;
    private long retryNanos;
    private boolean hasFailedBefore;
    /** The last pause after an error of the host; 0 if no such error has come lately. */
    private long hostPauseNanos;
    private boolean isCheckDue;

    LogFollower(Kind<T> kind, DeliveredLog log, Path directory, IndexEngine.Opener opener, Scheduler scheduler) {
        this.kind = kind;
        this.log = log;
        this.directory = directory;
        this.opener = opener;
        this.scheduler = scheduler;
        this.retryNanos = scheduler.nanoTime();
        this.task = scheduler.newTask("paxos-" + directory.getFileName(), this::run);
    }

    /** Returns whether this process or an earlier one has begun the table. */
    boolean exists() {
        return started.get() || isOnDisk();
    }

    private boolean isOnDisk() {
        return !opener.equals(IndexEngine.Opener.MEMORY) && Files.exists(directory);
    }

    /** Has the log followed from now on. The call does not wait. */
    void start() {
        if (!started.get() && !closed && !started.getAndSet(true)) {
            task.start();
        }
    }

    /** Has the table made again. It answers no question meanwhile. */
    void rebuild() {
        isOutdated = true;
        task.unpark();
    }

    /** Returns the table's answer, or the other value if there is no usable table. The question must not wait. */
    <R extends @Nullable Object> R ask(R otherwise, Use<T, R> question) {
        lock.readLock().lock();
        try {
            return table == null || isOutdated ? otherwise : question.apply(table);
        } catch (IOException e) {
            if (HostErrors.isOfTheHost(e)) {
                hostError.set(e);
                task.unpark();
            } else {
                logger.warn("The {} cannot be read, and is made again: {}", kind.title, e.toString());
                rebuild();
            }
            return otherwise;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Asks now and after each step, and returns the first answer that is not null; null if none comes in time. */
    <R> @Nullable R await(Duration timeout, Supplier<@Nullable R> question) throws InterruptedException {
        start();
        long endNanos = scheduler.nanoTime() + timeout.toNanos();
        for (boolean isFirst = true;; isFirst = false) {
            CompletableFuture<Boolean> next = Objects.requireNonNull(stepped.get());
            R answer = question.get();
            long leftNanos = endNanos - scheduler.nanoTime();
            if (answer != null || closed || leftNanos <= 0) {
                return answer;
            }
            if (isFirst) {
                task.unpark();
            }
            var unused = scheduler.awaitDone(next, leftNanos);
        }
    }

    private long run() {
        try {
            if (closed) {
                closeTable();
                return Scheduler.END;
            }
            long pauseNanos = retryNanos - scheduler.nanoTime();
            return pauseNanos > 0 ? pauseNanos : follow();
        } catch (IOException | RuntimeException e) {
            long pauseNanos = HostErrors.isOfTheHost(e) ? onHostError(e) : onDamage(e);
            closeTable();
            hostError.set(null);
            retryNanos = scheduler.nanoTime() + pauseNanos;
            return pauseNanos;
        } finally {
            stepped.getAndSet(new CompletableFuture<>()).complete(true);
        }
    }

    /** Returns the pause. Rebuilding cures a damaged file, so a failure that returns has another cause. */
    private long onDamage(Exception failure) {
        Duration pause = hasFailedBefore ? kind.retry : Duration.ZERO;
        logger.warn("The {} in {} has failed, and is made again in {} s: {}", kind.title, directory, pause.toSeconds(),
                failure.toString());
        rebuild();
        hasFailedBefore = true;
        return pause.toNanos();
    }

    /** Returns the pause, which doubles while the errors go on. */
    private long onHostError(Exception failure) {
        long pauseNanosMax = kind.retry.toNanos();
        isCheckDue = hostPauseNanos > 0;
        boolean goesOn = isCheckDue && scheduler.nanoTime() - retryNanos < pauseNanosMax;
        hostPauseNanos = Math.min(goesOn ? 2 * hostPauseNanos : FIRST_PAUSE_NANOS, pauseNanosMax);
        logger.warn("The {} in {} is kept, and is opened again in {} ms: {}", kind.title, directory,
                TimeUnit.NANOSECONDS.toMillis(hostPauseNanos), HostErrors.explain(directory, failure));
        return hostPauseNanos;
    }

    /** Takes a step, and returns the time until the next one. Only a log that was idle for a whole rest is awaited. */
    private long follow() throws IOException {
        IOException met = hostError.get();
        if (met != null) {
            throw met;
        }
        CompletableFuture<Boolean> change = log.nextChange();
        boolean isIdle = lastSeen == log.last();
        lastSeen = log.last();
        Step step = log.logId().isKnown() ? step() : Step.CURRENT;
        if (step == Step.BEHIND || step == Step.OUTDATED || closed) {
            return 0;
        }
        if (step == Step.HINDERED || !isIdle || isOutdated) {
            return kind.rest.toNanos();
        }
        if (awaited == null || awaited.isDone()) {
            awaited = change;
            var unused = change.thenRun(task::unpark);
        }
        return change.isDone() ? 0 : Long.MAX_VALUE;
    }

    private Step step() throws IOException {
        if (isOutdated) {
            closeTable();
            // An operator's link to a volume that is not mounted yet must stay.
            if (isOnDisk()) {
                deleteFiles();
            }
            isOutdated = false;
        }
        if (isCheckDue && isOnDisk()) {
            readFiles();
        }
        isCheckDue = false;
        T opened = table;
        if (opened == null) {
            engine = opener.open(directory);
            opened = kind.open.apply(engine);
            publish(opened);
        }
        Step step = kind.step.apply(opened);
        if (step == Step.OUTDATED) {
            rebuild();
        }
        return step;
    }

    /** The folder may be a link to another disk or the root of a volume, and may have files of others. */
    private void deleteFiles() throws IOException {
        if (Files.isDirectory(directory)) {
            for (Path file : StoreFiles.list(directory)) {
                if (OF_THE_ENGINE.matcher(String.valueOf(file.getFileName())).matches()) {
                    StoreFiles.deleteTree(file);
                }
            }
        }
        try {
            if (!Files.isSymbolicLink(directory)) {
                Files.delete(directory);
            }
        } catch (FileSystemException ignored) {
            // The new table takes the folder as it is.
        }
    }

    /** The engine reports a bad sector as it reports an error of the host. A read of its files tells the two apart. */
    private void readFiles() throws IOException {
        for (Path file : StoreFiles.list(directory)) {
            if (file.toString().endsWith(".sst") && !closed) {
                try (InputStream in = Files.newInputStream(file)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
        }
    }

    private void publish(@Nullable T opened) {
        lock.writeLock().lock();
        try {
            table = opened;
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void closeTable() {
        publish(null);
        if (engine != null) {
            engine.close();
            engine = null;
        }
    }

    @Override
    public void close() {
        closed = true;
        task.unpark();
        // Another node may open the directory next.
        var unused = task.join(END_MAX);
    }
}
