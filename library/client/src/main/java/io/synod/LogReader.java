package io.synod;

import io.synod.cluster.TimeGate;
import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.protocol.LogPosition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log from a position onwards. At the end of the log, the reader waits for more values. The values come from
 * a learner, which is a node that keeps the log. If that learner fails, the reader switches to another learner by
 * itself. The reader skips the commands of replicated objects, and erased values unless it comes from
 * {@link Log#withErased}. Only one thread may read, but any thread may call {@link #close}.
 */
public final class LogReader<T> implements Iterable<Entry<T>>, AutoCloseable {

    /** Closing a reader ends its wait, so the length of a wait only decides how often an idle thread wakes. */
    private static final long WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LogFeed feed;
    private final Codec<T> codec;
    private final OpenReaders readers;
    private final Entries entries;
    private final ArrayDeque<StreamEntry<byte[]>> read;
    private @Nullable ConsumerClaim<T> claim;
    private volatile boolean closed;
    /** Whether the connection has closed this reader, and the application has not. */
    private volatile boolean isCutOff;

    LogReader(LogFeed feed, Codec<T> codec, boolean hasErased, OpenReaders readers) {
        this.feed = feed;
        this.readers = readers;
        this.codec = codec;
        this.entries = new Entries(TimeGate.at(feed.from()), hasErased);
        this.read = entries.all();
    }

    /** Makes this the reader of a consumer's owner. Call it before the first read. */
    void fenceBy(ConsumerClaim<T> owner) {
        claim = owner;
        feed.fence(owner.name(), owner.epoch());
    }

    /**
     * Returns the next entry. If the codec throws while it decodes the entry, this method throws that exception, and
     * the next call continues with the following entry. A suppressed exception names the position and the streams.
     *
     * @param wait how long to wait for an entry
     * @return the entry, or null if none arrived in time or the reader was closed
     * @throws LogGoneException if the next values can no longer be read
     * @throws RefusedException if the reader has ended because its {@link Synod} was closed
     * @throws SynodException if a learner refuses the reader, for example because of a wrong token
     */
    public @Nullable Entry<T> poll(Duration wait) throws InterruptedException {
        StreamEntry<T> entry = pollEntry(wait);
        return entry == null ? null : entry.withoutLabels();
    }

    /**
     * Returns the position at which this reader continues, or null if no learner has answered the reader yet. The
     * position also advances past values that the reader skips, such as those of other streams. At a learner with
     * thousands of readers, that advance may take up to 15 seconds.
     */
    public @Nullable Position position() {
        LogPosition next = feed.next();
        return !read.isEmpty() ? read.getFirst().position()
                : next == null ? null : Position.of(feed.log(), next.instance(), next.index());
    }

    /**
     * Returns false if this reader was to begin at the earliest value or at a time, and retention may have dropped
     * values that it would have got. The answer is known once {@link #position} is not null.
     */
    public boolean isComplete() {
        return entries.isComplete();
    }

    /** Returns the next entry as {@link #poll} does, together with the value's time, streams and headers. */
    public @Nullable StreamEntry<T> pollEntry(Duration wait) throws InterruptedException {
        StreamEntry<byte[]> next = pollEncoded(wait);
        return next == null ? null : decoded(next);
    }

    StreamEntry<T> decoded(StreamEntry<byte[]> entry) {
        try {
            return StreamEntry.decoded(entry, codec);
        } catch (RuntimeException e) {
            FailedValue.attach(entry, e);
            if (claim != null) {
                claim.failed(entry, e, 1);
            }
            throw e;
        }
    }

    @Nullable
    StreamEntry<byte[]> pollEncoded(Duration wait) throws InterruptedException {
        if (claim != null && !closed) {
            claim.requireNotLost();
        }
        long deadline = System.nanoTime() + Math.clamp(TimeUnit.NANOSECONDS.convert(wait), 0, Long.MAX_VALUE / 2);
        while (read.isEmpty() && !closed) {
            long left = deadline - System.nanoTime();
            if (left <= 0 && !wait.isZero()) {
                return null;
            }
            if (!readMore(Math.clamp(left, 0, WAIT_NANOS)) && wait.isZero()) {
                return null;
            }
        }
        // A loop that polls again after null would spin. A consumer's loop asks its claim whether to go on.
        if (isCutOff && claim == null) {
            throw OpenReaders.closed();
        }
        return closed ? null : read.pollFirst();
    }

    private boolean readMore(long nanos) throws InterruptedException {
        try {
            return feed.read(nanos, entries);
        } catch (Failure e) {
            if (closed) {
                return false;
            }
            throw claim == null ? SynodException.of(e) : claim.exceptionOf(e);
        }
    }

    /**
     * Returns an iterator that follows the log indefinitely. Its {@code hasNext} waits for the next entry, and returns
     * false once the reader or its {@link Synod} is closed, or the thread is interrupted.
     */
    @Override
    public Iterator<Entry<T>> iterator() {
        return new Iterator<>() {

            private @Nullable Entry<T> next;

            @Override
            public boolean hasNext() {
                try {
                    while (next == null && !closed) {
                        next = poll(Duration.ofNanos(WAIT_NANOS));
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } catch (RefusedException e) {
                    if (!closed) {
                        throw e;
                    }
                }
                return next != null;
            }

            @Override
            public Entry<T> next() {
                if (!hasNext() || next == null) {
                    throw new NoSuchElementException("the reader was closed");
                }
                Entry<T> entry = next;
                next = null;
                return entry;
            }
        };
    }

    boolean isClosed() {
        return closed;
    }

    void endWithConnection() {
        isCutOff = true;
        end();
    }

    /** Closes the reader. A call that is waiting for an entry then returns. */
    @Override
    public void close() {
        isCutOff = false;
        end();
    }

    private void end() {
        closed = true;
        readers.remove(this);
        feed.close();
    }
}
