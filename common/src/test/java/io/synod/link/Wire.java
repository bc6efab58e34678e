package io.synod.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.codec.Acknowledgement;
import io.synod.protocol.codec.DatagramReader;
import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.SenderHeader;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.message.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * One direction between two links, in simulated time: datagrams take a millisecond, and those that a test names are
 * lost.
 */
final class Wire {

    static final long MILLIS = 1_000_000;
    static final int DATAGRAM_BYTES = 1_472;

    private static final long CLUSTER = 7;

    /** One end, with what its node would count and hand to roles. */
    static final class End implements LinkPool.Counters {
        final LinkPool pool;
        final List<Message> received = new ArrayList<>();
        Link link;
        int bufferBytes = 4 << 20;
        long firstBytes;
        long repeatedBytes;
        int givenUp;
        int dropped;

        End(long incarnation, long heldBytesMax) {
            pool = new LinkPool(incarnation, DATAGRAM_BYTES, heldBytesMax, this);
            link = new Link(pool, false);
        }

        @Override
        public void fragmentSent(int bytes, boolean repeat) {
            firstBytes += repeat ? 0 : bytes;
            repeatedBytes += repeat ? bytes : 0;
        }

        @Override
        public void messagesGivenUp(int messages) {
            givenUp += messages;
        }

        @Override
        public void reassembliesDropped(int messages) {
            dropped += messages;
        }
    }

    private record Travelling(long dueNanos, long order, ByteBuffer datagram) {}

    /** Is asked with the number of each datagram, from 1. */
    LongPredicate loses = _ -> false;

    /** Gives the time that each datagram takes. */
    LongSupplier delayNanos = () -> MILLIS;

    /** Is given each datagram before its checksum is made. */
    Consumer<ByteBuffer> garbles = _ -> {};

    long datagrams;

    private final End from;
    private final End to;
    private final ByteBuffer memory = ByteBuffer.allocate(DATAGRAM_BYTES);
    private final DatagramWriter writer =
            new DatagramWriter(new SenderHeader(CLUSTER, NodeType.PROPOSER, 0, 1), memory);
    private final DatagramReader reader = new DatagramReader(CLUSTER, DatagramReader.ANY_IDS, Levels.OWN);
    private final PriorityQueue<Travelling> travelling =
            new PriorityQueue<>(Comparator.comparingLong(Travelling::dueNanos).thenComparingLong(Travelling::order));

    Wire(End from, End to) {
        this.from = from;
        this.to = to;
        writer.begin(Membership.configured(Levels.LINKS, new ClusterLayout(1, 1, 1, false), Quorums.majority(1), 1),
                LogId.UNKNOWN);
    }

    /** Sends what the near end lets go, as a node does at the end of a round. */
    void send(long nowNanos) {
        from.link.transmit((fragment, message) -> {
            assertThat(writer.append(fragment, message)).isTrue();
            leave(nowNanos);
        }, nowNanos);
        Acknowledgement owed =
                from.link.acknowledgeNanos() <= nowNanos ? from.link.takeAcknowledgement(from.bufferBytes) : null;
        if (owed != null) {
            assertThat(writer.append(owed)).isTrue();
            leave(nowNanos);
        }
        from.pool.expire(nowNanos);
    }

    private void leave(long nowNanos) {
        from.link.stamp(writer, nowNanos);
        garbles.accept(memory);
        ByteBuffer datagram = writer.finish(++datagrams);
        if (!loses.test(datagrams)) {
            travelling.add(new Travelling(nowNanos + delayNanos.getAsLong(), datagrams,
                    ByteBuffer.allocate(datagram.remaining()).put(datagram).flip()));
        }
        writer.begin();
    }

    /** Gives the far end what has arrived. */
    void arrive(long nowNanos) {
        while (!travelling.isEmpty() && travelling.element().dueNanos <= nowNanos) {
            if (reader.readHeader(travelling.remove().datagram) == null && reader.readMessages() == null) {
                take(nowNanos);
            }
        }
    }

    private void take(long nowNanos) {
        to.link.onFeedback(reader.linkFrames(), nowNanos);
        for (int i = 0; i < reader.linkFrames().fragments().size(); i++) {
            to.link.onFragment(reader.linkFrames(), i, nowNanos);
        }
        for (Bytes joined = to.link.poll(); joined != null; joined = to.link.poll()) {
            if (reader.readJoined(joined) == null) {
                to.received.add(reader.messages().getFirst());
            }
        }
    }
}
