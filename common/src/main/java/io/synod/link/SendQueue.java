package io.synod.link;

import io.synod.protocol.codec.EncodedMessage;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.MessageType;
import io.synod.protocol.message.Message;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The queue of a link's messages, in order and bounded in bytes. A message stays in the queue until all its fragments
 * are acknowledged. A message is cut into numbered fragments only when the fragments are first sent. Not thread-safe.
 */
final class SendQueue {

    /** A link takes no further message while this many bytes are queued. */
    private static final long BYTES_MAX = 32L << 20;

    /**
     * A link to a client may always queue this many bytes, however much is queued for other clients, so that slow
     * clients do not starve the other clients.
     */
    private static final long CLIENT_BYTES_MIN = 128 << 10;

    /**
     * A peer counts as lagging if this many bytes are queued for it, and some of them have waited for
     * {@code LAG_NANOS}.
     */
    private static final long LAG_BYTES = 4 << 20;

    private static final long LAG_NANOS = 1_000_000_000L;

    /** The bytes of bookkeeping for each message. They count towards the queue's limit. */
    private static final int OVERHEAD_BYTES = 256;

    /**
     * A message in the queue.
     *
     * @param chunkBytes the length of each of its fragments except the last
     * @param first the number of its first fragment
     * @param end the number of its last fragment plus one
     * @param queuedNanos when it was given to the link
     */
    record Queued(MessageKey key, EncodedMessage message, int chunkBytes, long first, long end, long queuedNanos) {}

    private final LinkPool pool;
    private final boolean forClient;
    private final ArrayDeque<Queued> all = new ArrayDeque<>(4);

    /** The messages that still have a fragment that was never sent. */
    private final ArrayDeque<Queued> unsent = new ArrayDeque<>(4);

    private final Set<MessageKey> keys = new LinkedHashSet<>();
    private long bytes;
    /** The size of the accepts of which no fragment was sent yet. */
    private long waitingAcceptBytes;
    private long end;

    SendQueue(LinkPool pool, boolean forClient) {
        this.pool = pool;
        this.forClient = forClient;
        this.end = pool.firstNumber();
    }

    /**
     * Adds a message, unless an identical message is already queued or there is no room.
     *
     * @param acceptBytesMax an accept is dropped if accepts of this many bytes wait for their first transmission
     */
    void add(MessageKey key, Message message, int chunkBytes, long acceptBytesMax, long nowNanos) {
        if (isFull(key, acceptBytesMax, nowNanos)) {
            pool.counters.messagesGivenUp(1);
        } else if (keys.add(key)) {
            append(key, EncodedMessage.of(message), chunkBytes, nowNanos);
        }
    }

    private void append(MessageKey key, EncodedMessage message, int chunkBytes, long queuedNanos) {
        int fragments = LinkFragment.count(message.length(), chunkBytes);
        Queued queued = new Queued(key, message, chunkBytes, end, end + fragments, queuedNanos);
        all.add(queued);
        unsent.add(queued);
        end += fragments;
        waitingAcceptBytes += acceptBytes(queued);
        bytes += cost(queued);
        pool.queued(forClient, fragments, cost(queued));
    }

    /**
     * Cuts the messages into shorter fragments, which are numbered from {@link #end} on. A message of which every
     * fragment was sent is given up instead. It may have arrived, and the peer would take it a second time.
     */
    void cutAgain(int chunkBytes) {
        List<Queued> kept = List.copyOf(unsent);
        dropAll(all.size() - kept.size());
        for (Queued queued : kept) {
            keys.add(queued.key);
            append(queued.key, queued.message, chunkBytes, queued.queuedNanos);
        }
    }

    private boolean isFull(MessageKey key, long acceptBytesMax, long nowNanos) {
        if (forClient && bytes >= CLIENT_BYTES_MIN && !pool.mayQueueForClient()) {
            return true;
        }
        // Drop accepts for a lagging acceptor, so that it has no long backlog to work through when a quorum needs its
        // vote.
        boolean lags = waitingAcceptBytes >= acceptBytesMax || bytes >= LAG_BYTES && hasAnyOf(nowNanos - LAG_NANOS);
        return bytes >= BYTES_MAX || key.type() == MessageType.ACCEPT && lags;
    }

    private static int acceptBytes(Queued queued) {
        return queued.key.type() == MessageType.ACCEPT ? queued.message.length() : 0;
    }

    private static long cost(Queued queued) {
        return queued.message.length() + (long) OVERHEAD_BYTES;
    }

    /**
     * Marks fragment {@code number} as sent, and returns its message. {@code number} must be the lowest fragment number
     * that was never sent.
     */
    Queued send(long number) {
        Queued first = unsent.getFirst();
        if (number == first.first) {
            waitingAcceptBytes -= acceptBytes(first);
        }
        if (number + 1 == first.end) {
            unsent.removeFirst();
        }
        return first;
    }

    /** Removes the messages whose fragments all lie below {@code number}. */
    void removeBelow(long number) {
        while (!all.isEmpty() && all.getFirst().end <= number) {
            Queued done = all.removeFirst();
            keys.remove(done.key);
            bytes -= cost(done);
            pool.unqueued(forClient, cost(done));
        }
    }

    /** Drops all messages, and counts them as given up. */
    void clear() {
        dropAll(all.size());
    }

    private void dropAll(int givenUp) {
        pool.counters.messagesGivenUp(givenUp);
        unsent.clear();
        waitingAcceptBytes = 0;
        removeBelow(end);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** The number that the first fragment of the next message will get. */
    long end() {
        return end;
    }

    /** Returns whether the queue holds a message that was added at or before the given time. */
    boolean hasAnyOf(long nanos) {
        return !all.isEmpty() && all.getFirst().queuedNanos <= nanos;
    }
}
