package io.synod.link;

import io.synod.protocol.codec.EncodedMessage;
import io.synod.protocol.codec.LinkFragment;
import io.synod.protocol.codec.MessageType;
import io.synod.protocol.message.Message;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The messages of a link from when they are given to it until all their fragments are acknowledged, in order and bounded
 * in bytes. It cuts them into numbered fragments as these are first sent. Not thread-safe.
 */
final class SendQueue {

    /** With so many bytes waiting a link takes no further message. */
    private static final long BYTES_MAX = 32L << 20;

    /** So much may wait for a client whatever waits for others, so that slow clients do not starve the rest. */
    private static final long CLIENT_BYTES_MIN = 128 << 10;

    /** A peer lags if so many bytes wait for it, and some of them for so long. */
    private static final long LAG_BYTES = 4 << 20;

    private static final long LAG_NANOS = 1_000_000_000L;

    /** What a message costs beside its bytes. */
    private static final int OVERHEAD_BYTES = 256;

    /**
     * A message in the queue.
     *
     * @param first the number of its first fragment
     * @param end the number after that of its last
     * @param queuedNanos when it was given to the link
     */
    record Queued(MessageKey key, EncodedMessage message, long first, long end, long queuedNanos) {}

    private final LinkPool pool;
    private final boolean forClient;
    private final ArrayDeque<Queued> all = new ArrayDeque<>(4);

    /** Those of which a fragment was never sent. */
    private final ArrayDeque<Queued> unsent = new ArrayDeque<>(4);

    private final Set<MessageKey> keys = new LinkedHashSet<>();
    private long bytes;
    private long end;

    SendQueue(LinkPool pool, boolean forClient) {
        this.pool = pool;
        this.forClient = forClient;
        this.end = pool.firstNumber();
    }

    /** Adds a message, unless the same is in the queue or there is no room. */
    void add(MessageKey key, Message message, long nowNanos) {
        if (isFull(key, nowNanos)) {
            pool.counters.messagesGivenUp(1);
        } else if (keys.add(key)) {
            EncodedMessage encoded = EncodedMessage.of(message);
            int fragments = LinkFragment.count(encoded.length(), pool.chunkBytes);
            Queued queued = new Queued(key, encoded, end, end + fragments, nowNanos);
            all.add(queued);
            unsent.add(queued);
            end += fragments;
            bytes += cost(queued);
            pool.queued(forClient, fragments, cost(queued));
        }
    }

    private boolean isFull(MessageKey key, long nowNanos) {
        if (forClient && bytes >= CLIENT_BYTES_MIN && !pool.mayQueueForClient()) {
            return true;
        }
        // An acceptor that is slower than a quorum must not have much to work off when its vote is needed.
        return bytes >= BYTES_MAX
                || key.type() == MessageType.ACCEPT && bytes >= LAG_BYTES && hasAnyOf(nowNanos - LAG_NANOS);
    }

    private static long cost(Queued queued) {
        return queued.message.length() + (long) OVERHEAD_BYTES;
    }

    /** Returns the message of the lowest number that was never sent, which is sent now. */
    Queued send(long number) {
        Queued first = unsent.getFirst();
        if (number + 1 == first.end) {
            unsent.removeFirst();
        }
        return first;
    }

    /** Forgets the messages that lie wholly below a number. */
    void removeBelow(long number) {
        while (!all.isEmpty() && all.getFirst().end <= number) {
            Queued done = all.removeFirst();
            keys.remove(done.key);
            bytes -= cost(done);
            pool.unqueued(forClient, cost(done));
        }
    }

    /** Gives up all messages. */
    void clear() {
        pool.counters.messagesGivenUp(all.size());
        unsent.clear();
        removeBelow(end);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** The number that the next message begins with. */
    long end() {
        return end;
    }

    /** Returns whether a message is in the queue that was added at a time or before. */
    boolean hasAnyOf(long nanos) {
        return !all.isEmpty() && all.getFirst().queuedNanos <= nanos;
    }
}
