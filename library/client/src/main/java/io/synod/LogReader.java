package io.synod;

import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.protocol.stream.Place;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log from a position on, and waits for more at its end. It goes on at another learner by itself. Commands of replicated objects are
 * passed over. One thread reads; {@link #close}
 * may be called by any.
 */
public final class LogReader<T> implements Iterable<Entry<T>>, AutoCloseable {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LogFeed feed;
    private final Codec<T> codec;
    private final Entries entries = new Entries();
    private final ArrayDeque<StreamEntry<byte[]>> read = entries.all();
    private volatile boolean closed;

    LogReader(LogFeed feed, Codec<T> codec) {
        this.feed = feed;
        this.codec = codec;
    }

    /**
     * Returns the next entry. What the codec throws is thrown here, and the next call returns the entry after that one.
     *
     * @param wait how long to wait for it
     * @return null if there is none in time, or the reader was closed
     * @throws LogGoneException if what follows cannot be read any more
     * @throws SynodException if no learner lets it be read
     */
    public @Nullable Entry<T> poll(Duration wait) throws InterruptedException {
        StreamEntry<T> entry = pollEntry(wait);
        return entry == null ? null : new Entry<>(entry.position(), entry.value());
    }

    /** Returns where this reader goes on, which moves also while no value is for it; null until a learner has sent something. */
    public @Nullable Position position() {
        Place next = feed.next();
        return !read.isEmpty() ? read.getFirst().position()
                : next == null ? null : Position.of(feed.log(), next.instance(), next.index());
    }

    /** As {@link #poll}, with the value's time, streams and headers. */
    public @Nullable StreamEntry<T> pollEntry(Duration wait) throws InterruptedException {
        long deadline = System.nanoTime() + wait.toNanos();
        while (read.isEmpty() && !closed) {
            long left = deadline - System.nanoTime();
            if (left <= 0 && !wait.isZero()) {
                return null;
            }
            if (!readMore(Math.clamp(left, 0, WAIT_NANOS)) && wait.isZero()) {
                return null;
            }
        }
        StreamEntry<byte[]> next = closed ? null : read.pollFirst();
        return next == null ? null : next.with(codec.decode(next.value()));
    }

    private boolean readMore(long nanos) throws InterruptedException {
        try {
            return feed.read(nanos, entries);
        } catch (Failure e) {
            throw SynodException.of(e);
        }
    }

    /**
     * Goes through the log without an end: {@code hasNext} waits for the next entry, and is false once the reader is closed or the thread is
     * interrupted.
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

    /** Ends the reading, also one that waits. */
    @Override
    public void close() {
        closed = true;
        feed.close();
    }
}
