package io.synod.runtime.peer;

import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.codec.DatagramWriter;
import io.synod.protocol.codec.SenderHeader;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.seal.DatagramCipher;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.transport.DatagramSink;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lends out the buffers in which datagrams are built, and numbers, seals and sends the finished datagrams. Buffers are
 * reused, so their number is bounded by how many datagrams may be under construction at one time. Not thread-safe.
 */
final class DatagramSender {

    private final NodeSettings settings;
    private final Seals seals;
    private final DatagramSink network;
    private final NodeCounters counters;
    private final SenderHeader header;
    private final ArrayDeque<DatagramWriter> pool = new ArrayDeque<>();
    private long sequence;

    DatagramSender(NodeSettings settings, Seals seals, DatagramSink network, NodeCounters counters) {
        this.settings = settings;
        this.seals = seals;
        this.network = network;
        this.counters = counters;
        this.header = new SenderHeader(settings.clusterId(), settings.type(), settings.id(), settings.incarnation());
    }

    /**
     * The sequence number of the last datagram. All destinations share one sequence, so that an incarnation never uses
     * a number twice.
     */
    long sequence() {
        return sequence;
    }

    /** Returns a writer with an empty datagram, whose limit may be that of its last use. See {@link #giveBack}. */
    DatagramWriter take(Memberships claimed, LogId log) {
        DatagramWriter writer = pool.pollLast();
        if (writer == null) {
            int bytes = settings.datagramBytesMax();
            // Encryption needs a heap buffer. A node that started without keys never gets keys later, so its buffers
            // may be direct.
            boolean direct = settings.directBuffers() && settings.keys() == null;
            writer = new DatagramWriter(header, direct ? ByteBuffer.allocateDirect(bytes) : ByteBuffer.allocate(bytes));
        }
        writer.begin(claimed.newest(), log);
        return writer;
    }

    void giveBack(DatagramWriter writer) {
        pool.addLast(writer);
    }

    /** Sends the writer's datagram, and begins the next one. */
    void send(NodeId to, byte[] receiver, @Nullable SocketAddress address, DatagramWriter writer) {
        sequence++;
        counters.add(Count.DATAGRAMS_SENT, 1);
        Consumer<ByteBuffer> inProcess = network.routeInProcess(to, address);
        if (inProcess != null) {
            inProcess.accept(writer.finish(sequence));
        } else {
            DatagramCipher cipher = seals.cipherTo(to.type(), sequence);
            network.send(to, address,
                    cipher == null ? writer.finish(sequence) : writer.finishSealed(sequence, cipher, receiver));
        }
        writer.begin();
    }

    /** Releases the buffers. */
    void discard() {
        pool.clear();
    }
}
