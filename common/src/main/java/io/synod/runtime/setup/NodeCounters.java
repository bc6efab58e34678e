package io.synod.runtime.setup;

import io.synod.link.LinkPool;
import io.synod.protocol.codec.RejectReason;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The counters of a node. The loop's thread writes them, and any thread may read them. They only rise, except for the
 * gauges {@link Count#WAITING_MESSAGES} and {@link Count#WAITING_BYTES}, which are published at the end of each round.
 */
@SuppressWarnings("EnumOrdinal") // the ordinal is only an array index, and is never stored or sent
public final class NodeCounters {

    /** What a node counts, besides its rejections. */
    public enum Count {
        DATAGRAMS_RECEIVED,
        DATAGRAMS_SENT,
        /** Messages that came from other nodes and were given to a role. */
        MESSAGES_RECEIVED,
        /** Messages put into datagrams. */
        MESSAGES_SENT,
        /** Messages that were sent between the node's own roles, but were dropped because too many waited. */
        LOCAL_DROPPED,
        /** Messages that were dropped because too many waited for a commit, or because a commit failed. */
        WAITING_DROPPED,
        /** Incomplete messages that were dropped after a timeout, or to make room for other messages. */
        REASSEMBLIES_DROPPED,
        /** Messages that were dropped because they were for a client that is not known, or no longer known. */
        UNKNOWN_DESTINATION,
        /** Message bytes that were sent over links (connections to peers), not counting retransmissions. */
        LINK_BYTES,
        /** Bytes that were retransmitted over links (connections to peers). */
        LINK_BYTES_REPEATED,
        /**
         * Messages that links have dropped, for example because too many bytes were queued, or because the peer was
         * silent or had restarted.
         */
        LINK_GIVEN_UP,
        /** How many messages wait for a commit. */
        WAITING_MESSAGES,
        /** How many bytes of messages wait for a commit. */
        WAITING_BYTES,
        /** How many commits were reported durable. */
        COMMITS,
        /** Valid received datagrams that were sealed with a key other than this node's sending key. */
        OTHER_KEY
    }

    private static final int FIXED = Count.values().length;

    private final AtomicLongArray counters = new AtomicLongArray(FIXED + RejectReason.values().length);

    /** Datagrams, or messages in them, that were rejected for the given reason. */
    public long rejected(RejectReason reason) {
        return get(index(reason));
    }

    /** Datagrams, or messages in them, rejected for any reason. */
    public long rejectedTotal() {
        long total = 0;
        for (int i = FIXED; i < counters.length(); i++) {
            total += get(i);
        }
        return total;
    }

    public void countRejected(RejectReason reason) {
        add(index(reason), 1);
    }

    /** Returns the adapter through which the links update these counters. */
    public LinkPool.Counters ofLinks() {
        return new LinkPool.Counters() {
            @Override
            public void fragmentSent(int bytes, boolean repeat) {
                add(repeat ? Count.LINK_BYTES_REPEATED : Count.LINK_BYTES, bytes);
            }

            @Override
            public void messagesGivenUp(int messages) {
                add(Count.LINK_GIVEN_UP, messages);
            }

            @Override
            public void reassembliesDropped(int messages) {
                add(Count.REASSEMBLIES_DROPPED, messages);
            }
        };
    }

    public void publishWaiting(int messages, long bytes) {
        counters.setOpaque(Count.WAITING_MESSAGES.ordinal(), messages);
        counters.setOpaque(Count.WAITING_BYTES.ordinal(), bytes);
    }

    private static int index(RejectReason reason) {
        return FIXED + reason.ordinal();
    }

    public long get(Count count) {
        return get(count.ordinal());
    }

    private long get(int index) {
        return counters.getOpaque(index);
    }

    public void add(Count count, long amount) {
        add(count.ordinal(), amount);
    }

    /** Only the loop's thread writes, so no atomic addition is needed. */
    private void add(int index, long amount) {
        counters.setOpaque(index, counters.getPlain(index) + amount);
    }
}
