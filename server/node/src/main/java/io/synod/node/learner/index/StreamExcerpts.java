package io.synod.node.learner.index;

import io.synod.learner.output.Delivered;
import io.synod.logging.Logger;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Excerpts;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.policy.erasure.Erasures;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of the log's small values in the order of their streams. A thread of its own follows the log, from the
 * first read of a single stream on. The copy only makes reads faster, so every doubt about it has the same remedy: it
 * is deleted and made again. Thread-safe.
 */
public final class StreamExcerpts implements Excerpts, AutoCloseable {

    /**
     * The directory of the excerpts in a learner's data directory. Versions 0.4.0 and 0.5.0 would not erase values in
     * them, and delete the folder {@code backup} at each start.
     */
    public static final String DIRECTORY = "backup/stream-excerpts";

    private static final Logger logger = Logger.of(StreamExcerpts.class);

    private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int STEP_INSTANCES = 1_024;
    private static final long STEP_BYTES = 512 << 10;

    /** @param skippedTo as the log said when the table was begun or checked. A skip may pass erasures */
    private record Held(ExcerptTable table, ExcerptExtent extent, long skippedTo) {}

    private record Request(Erasures erasures, long through, CompletableFuture<Boolean> isDone) {}

    private final DeliveredLog log;
    private final StreamIndex index;
    private final Path directory;
    private final IndexEngine.Opener engine;
    private final ExcerptRoom room;
    private final Scheduler scheduler;
    private final ScheduledThread thread;
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicReference<@Nullable Request> requested = new AtomicReference<>();

    /** Readers of the table hold the read lock, and the table is taken from them under the write lock. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    private volatile @Nullable Held held;
    private volatile @Nullable Exception readFailure;
    private volatile boolean closed;

    // Only the thread uses the following fields.
    private @Nullable ExcerptTable opened;
    private boolean isResumed;
    private boolean mayHaveFiles = true;
    private boolean hasFailedBefore;
    private long retryNanos;

    /** @param data the learner's data directory */
    public StreamExcerpts(DeliveredLog log, StreamIndex index, Path data, IndexEngine.Opener engine, ExcerptRoom room,
            Scheduler scheduler) {
        this.log = log;
        this.index = index;
        this.directory = data.resolve(DIRECTORY);
        this.engine = engine;
        this.room = room;
        this.scheduler = scheduler;
        this.retryNanos = scheduler.nanoTime();
        this.thread = scheduler.newThread("paxos-stream-excerpts", this::run);
    }

    /** Goes on with the excerpts that an earlier process has begun. It must be called before {@link #erase}. */
    public void resume() {
        if (!Files.notExists(directory)) {
            start();
        }
    }

    /** Has the log copied from now on. */
    public void start() {
        if (!started.get() && !closed && !started.getAndSet(true)) {
            index.start();
            thread.start();
        }
    }

    /** Returns the last instance that is copied; 0 if there are no excerpts. */
    public long lastCopied() {
        Held now = held;
        return now == null ? 0 : now.extent.next() - 1;
    }

    @Override
    public Page page(Bytes stream, long instance, int valuesWanted, boolean isBackwards) {
        start();
        if (instance > lastCopied()) {
            return Page.NONE;
        }
        lock.readLock().lock();
        try {
            Held now = held;
            ExcerptExtent.Segment segment = now == null ? null : now.extent.segmentOf(instance);
            return now == null || segment == null || !isOfTheLog(now) ? Page.NONE
                    : now.table.page(segment, stream, instance, valuesWanted, isBackwards);
        } catch (IOException | IllegalArgumentException e) {
            readFailure = e;
            return Page.NONE;
        } finally {
            lock.readLock().unlock();
        }
    }

    private boolean isOfTheLog(Held now) {
        return now.extent.log().equals(log.logId()) && now.skippedTo == log.skippedTo();
    }

    /**
     * Returns when no file of the excerpts has a value that some erasures reach (rule E3). The log must be rewritten
     * by then, or the values could be copied again. One thread calls it.
     *
     * @param erasures all unfinished erasures up to the instance {@code through}
     * @throws IOException if the files can be neither rewritten nor deleted; the call may be repeated
     */
    public void erase(Erasures erasures, long through) throws IOException, InterruptedException {
        if (started.get()) {
            Request request = new Request(erasures, through, new CompletableFuture<>());
            requested.set(request);
            thread.unpark();
            if (!scheduler.awaitDone(request.isDone, Long.MAX_VALUE) || !request.isDone.resultNow()) {
                throw new IOException("the excerpts of streams in " + directory + " cannot be deleted");
            }
        }
    }

    private void run() {
        while (!closed) {
            Request request = requested.getAndSet(null);
            boolean isBehind = false;
            try {
                isBehind = step(request);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                onFailure(e);
            }
            if (request != null) {
                request.isDone.complete(held != null || !mayHaveFiles);
            }
            if (!isBehind) {
                scheduler.park(REST_NANOS);
            }
        }
        closeTable();
    }

    /** Returns whether more is to be done at once. */
    private boolean step(@Nullable Request request) throws IOException {
        if (!isResumed) {
            isResumed = true;
            takeOver();
        }
        Exception failure = readFailure;
        if (failure != null) {
            throw new IOException("a read has failed: " + failure, failure);
        }
        Held now = held;
        if (now == null) {
            return (request != null || isDue()) && beginAnew();
        }
        if (!room.suffices(now.extent) || !isOfTheLog(now) || now.extent.next() < log.first()
                || now.extent.first() > log.first() && !index.isGrowing()) {
            return beginAnew();
        }
        if (request != null) {
            carryOut(request, now);
            return true;
        }
        return follow(now);
    }

    private boolean isDue() {
        return scheduler.nanoTime() - retryNanos >= 0;
    }

    /** Keeps the table of an earlier process, unless it is ahead of the log or has not seen an erasure to its end. */
    private void takeOver() throws IOException {
        mayHaveFiles = !Files.notExists(directory);
        if (mayHaveFiles) {
            long skippedTo = log.skippedTo();
            ExcerptTable table = openTable();
            ExcerptExtent stored = table.extent();
            if (stored != null && stored.next() <= log.last() + 1
                    && !log.erasures().hasAnyFrom(stored.erasedThrough() + 1)) {
                // A crash may have interrupted a drop, and no erasure would find those values.
                table.dropBefore(stored.first());
                held = new Held(table, stored, skippedTo);
            }
        }
    }

    /** Deletes the table, and returns whether another one could be begun. */
    private boolean beginAnew() throws IOException {
        delete();
        if (!isDue() || !log.logId().isKnown() || log.last() == 0 || !room.suffices(null)) {
            return false;
        }
        mayHaveFiles = true;
        Files.createDirectories(Objects.requireNonNull(directory.getParent()));
        long first = log.first();
        held = new Held(openTable(), new ExcerptExtent(log.logId(), log.erasedThrough(), first, first, List.of()),
                log.skippedTo());
        return true;
    }

    private boolean follow(Held now) throws IOException {
        ExcerptExtent extent = copy(now.table, now.extent).cut(log.first());
        if (extent.equals(now.extent)) {
            return false;
        }
        now.table.commit(extent);
        held = new Held(now.table, extent, now.skippedTo);
        if (extent.first() > now.extent.first()) {
            now.table.dropBefore(extent.first());
        }
        return extent.next() <= index.lastIndexed();
    }

    /** Stays behind the index, which is needed more, and which knows the instances without streams. */
    private ExcerptExtent copy(ExcerptTable table, ExcerptExtent from) throws IOException {
        long last = Math.min(index.lastIndexed(), log.last());
        ExcerptExtent.Segment segment = from.openSegment(log.first(), log.last());
        long next = index.afterPlain(from.log(), from.next());
        long bytes = 0;
        try {
            for (int left = STEP_INSTANCES; next <= last && left > 0 && bytes < STEP_BYTES; left--, next++) {
                Delivered delivered = log.unmasked(next);
                if (delivered == null) {
                    break;
                }
                bytes += table.add(segment.first(), delivered);
            }
        } catch (RecordDamagedException e) {
            return from.extended(segment, next, bytes).afterHole();
        } catch (ProblemException ignored) {
            // The store cannot open a file for now, and the next step tries again.
        }
        return from.extended(segment, next, bytes);
    }

    private void carryOut(Request request, Held now) throws IOException {
        for (ExcerptExtent.Segment segment : now.extent.segments()) {
            now.table.erase(segment.first(), request.erasures, () -> !closed && room.suffices(now.extent));
        }
        ExcerptExtent extent = now.extent.erased(request.through);
        now.table.commit(extent);
        // A reader may hold a file that was purged. An engine that has just been opened has no such files.
        closeTable();
        ExcerptTable table = openTable();
        if (!extent.equals(table.extent())) {
            throw new IOException("the last commit was lost");
        }
        StoreFiles.syncDirectory(directory);
        held = new Held(table, extent, now.skippedTo);
    }

    private void onFailure(Throwable failure) {
        closeTable();
        logger.warn("The excerpts of streams in {} are deleted, and will be made again {}. Until then, reads of"
                + " streams are slower: {}", directory, hasFailedBefore ? "in a minute" : "now", failure.toString());
        retryNanos = scheduler.nanoTime() + (hasFailedBefore ? RETRY_NANOS : 0);
        hasFailedBefore = true;
        try {
            delete();
        } catch (IOException | UncheckedIOException e) {
            logger.warn("{} cannot be deleted: {}", directory, e.toString());
        }
    }

    private void delete() throws IOException {
        closeTable();
        if (mayHaveFiles) {
            ExcerptRoom.delete(directory);
            mayHaveFiles = false;
        }
    }

    private ExcerptTable openTable() throws IOException {
        ExcerptTable table = new ExcerptTable(engine.open(directory));
        opened = table;
        return table;
    }

    private void closeTable() {
        ExcerptTable table = opened;
        opened = null;
        lock.writeLock().lock();
        try {
            held = null;
            readFailure = null;
        } finally {
            lock.writeLock().unlock();
        }
        if (table != null) {
            table.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.unpark();
        // Another node may open the directory next.
        var unused = thread.join(Duration.ofSeconds(10));
    }
}
