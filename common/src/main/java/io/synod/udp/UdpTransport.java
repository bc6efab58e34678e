package io.synod.udp;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.transport.DatagramHandler;
import io.synod.runtime.transport.Transport;
import io.synod.udp.UdpCounters.Traffic;
import io.synod.udp.address.PeerAddress;
import io.synod.udp.address.PeerDirectory;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a loop to a socket: received batches go to the loop's handler, and the datagrams of a round are sent as one
 * batch.
 */
public class UdpTransport implements Transport {

    private final UdpEndpoint endpoint;
    private final PeerDirectory peers;
    private @Nullable DatagramBatch incoming;
    private final DatagramBatch outgoing;

    public UdpTransport(UdpEndpoint endpoint, PeerDirectory peers) {
        this.endpoint = endpoint;
        this.peers = peers;
        this.outgoing = endpoint.settings().newBatch();
    }

    public UdpEndpoint endpoint() {
        return endpoint;
    }

    public PeerDirectory peers() {
        return peers;
    }

    @Override
    public void open() throws IOException {
        endpoint.open();
        peers.start();
    }

    @Override
    public int receive(DatagramHandler handler) throws IOException {
        DatagramBatch batch = incoming;
        if (batch == null) {
            batch = endpoint.settings().newBatch();
            incoming = batch;
        }
        int received = endpoint.receive(batch);
        batch.forEach(handler);
        endpoint.judged(batch);
        return received;
    }

    @Override
    public void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram) {
        SocketAddress address = learned == null ? peers.address(to) : learned;
        if (address == null) {
            endpoint.counters().add(Traffic.UNRESOLVED, 1);
            return;
        }
        if (!outgoing.add(datagram, address)) {
            transmitAndClear();
            outgoing.add(datagram, address);
        }
    }

    @Override
    public int receiveBufferBytes() {
        return Math.max(1, endpoint.receiveBufferBytesGranted());
    }

    @Override
    public void onPathChanged(NodeId to, int bytesBefore, int bytes) {
        // The logger is looked up only now, because starting the JDK's logging would delay every command.
        System.Logger log = System.getLogger(UdpTransport.class.getName());
        if (bytes < bytesBefore) {
            log.log(System.Logger.Level.WARNING, "The path to " + to + " drops datagrams of " + bytesBefore
                    + " bytes, so this node now sends it at most " + bytes + " bytes. Check the MTUs along the path");
        } else {
            log.log(System.Logger.Level.INFO,
                    "The path to " + to + " now carries datagrams of " + bytes + " bytes instead of " + bytesBefore);
        }
    }

    @Override
    public void use(Memberships memberships) {
        if (memberships.previous() != null) {
            peers.use(memberships.previous());
        }
        peers.use(memberships.newest());
    }

    @Override
    public void expect(NodeId node, String address) {
        if (address.isEmpty()) {
            peers.restore(node);
        } else {
            peers.put(node, PeerAddress.parse(address));
        }
    }

    @Override
    public void flush() {
        if (!outgoing.isEmpty()) {
            transmitAndClear();
        }
    }

    @Override
    public void push() {
        flush();
    }

    private void transmitAndClear() {
        try {
            transmit(outgoing);
        } finally {
            outgoing.clear();
        }
    }

    /** Sends a batch that holds at least one datagram. */
    protected void transmit(DatagramBatch batch) {
        endpoint.send(batch);
    }

    @Override
    public void await(long nanosMax) throws IOException {
        endpoint.await(nanosMax);
    }

    @Override
    public void wakeup() {
        endpoint.wakeup();
    }

    @Override
    public void close() {
        peers.close();
        endpoint.close();
    }
}
