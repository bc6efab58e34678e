package io.synod.runtime.transport;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Memberships;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transport of a node at an {@link InProcessHost}. Datagrams for nodes of the same network go into the queues of
 * those nodes. All other datagrams go through this node's socket, if the node has a socket. A full queue drops
 * datagrams, as a full receive buffer does.
 */
public final class InProcessTransport implements Transport {

    private static final int QUEUE_BYTES_MAX = 8 << 20;
    private static final int RECEIVED_TOGETHER_MAX = 256;

    /**
     * The address of a node in the in-process network. Each transport has exactly one address object, so addresses are
     * compared by identity.
     */
    private static final class Address extends SocketAddress {

        private final transient InProcessTransport transport;

        Address(InProcessTransport transport) {
            this.transport = transport;
        }

        @Override
        public String toString() {
            return "in-process/" + transport.node;
        }
    }

    private record Datagram(byte[] bytes, Address source, InProcessTransport destination) {}

    private final InProcessHost host;
    private final NodeId node;
    private final @Nullable Transport socket;
    private final Address address = new Address(this);
    private final ConcurrentLinkedQueue<Datagram> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedBytes = new AtomicInteger();
    /** The datagrams of this round for nodes of the in-process network. Only the loop's thread uses the list. */
    private final List<Datagram> outgoing = new ArrayList<>();
    private volatile @Nullable Thread waiting;
    private volatile boolean woken;
    private volatile boolean closed;

    InProcessTransport(InProcessHost host, NodeId node, @Nullable Transport socket) {
        this.host = host;
        this.node = node;
        this.socket = socket;
    }

    /**
     * Returns whether a source address belongs to a node of an in-process network. The result is always false for a
     * datagram that came from a socket.
     */
    public static boolean isInProcess(SocketAddress source) {
        return source instanceof Address;
    }

    @Override
    public void open() throws IOException {
        if (socket != null) {
            socket.open();
        }
    }

    @Override
    public int receive(DatagramHandler handler) throws IOException {
        host.awaitRunning();
        int received = 0;
        for (Datagram next = queue.poll(); next != null; next =
                received < RECEIVED_TOGETHER_MAX ? queue.poll() : null) {
            queuedBytes.addAndGet(-next.bytes.length);
            handler.handle(ByteBuffer.wrap(next.bytes), next.source);
            received++;
        }
        return socket == null ? received : received + socket.receive(handler);
    }

    @Override
    public void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram) {
        Consumer<ByteBuffer> route = routeInProcess(to, learned);
        if (route != null) {
            route.accept(datagram);
        } else if (socket != null) {
            socket.send(to, learned, datagram);
        }
    }

    @Override
    public @Nullable Consumer<ByteBuffer> routeInProcess(NodeId to, @Nullable SocketAddress learned) {
        InProcessTransport near = learned == null ? host.find(to) : learned instanceof Address at ? at.transport : null;
        if (near == null) {
            return null;
        }
        return datagram -> {
            byte[] bytes = new byte[datagram.remaining()];
            datagram.get(bytes);
            outgoing.add(new Datagram(bytes, address, near));
        };
    }

    @Override
    public void flush() throws IOException {
        host.awaitRunning();
        // Datagrams for other machines are sent first, because their answers take longer.
        if (socket != null) {
            socket.flush();
        }
        handOver();
    }

    @Override
    public void push() {
        host.awaitRunning();
        if (socket != null) {
            socket.push();
        }
        handOver();
    }

    @Override
    public void onPathChanged(NodeId to, int bytesBefore, int bytes) {
        if (socket != null) {
            socket.onPathChanged(to, bytesBefore, bytes);
        }
    }

    /** Puts the datagrams for nodes of the in-process network into the queues of those nodes. */
    private void handOver() {
        for (Datagram datagram : outgoing) {
            datagram.destination.take(datagram, host);
        }
        InProcessTransport last = null;
        for (Datagram datagram : outgoing) {
            if (!datagram.destination.equals(last) && datagram.destination.waiting != null) {
                last = datagram.destination;
                last.wakeup();
            }
        }
        outgoing.clear();
    }

    private void take(Datagram datagram, InProcessHost from) {
        if (!closed && from.reaches(host) && queuedBytes.get() + datagram.bytes.length <= QUEUE_BYTES_MAX) {
            queuedBytes.addAndGet(datagram.bytes.length);
            queue.add(datagram);
        }
    }

    @Override
    public void await(long nanosMax) throws IOException {
        // Set the field before checking the queue. A sender that adds a datagram after the check then sees the field,
        // and wakes this loop.
        waiting = Thread.currentThread();
        if (queue.isEmpty() && socket != null) {
            socket.await(nanosMax);
        } else if (queue.isEmpty() && !woken) {
            LockSupport.parkNanos(this, nanosMax);
            // An interrupted thread would never park again, so the interrupt is cleared and counts as one wake-up.
            Thread.interrupted();
        }
        waiting = null;
        woken = false;
    }

    @Override
    public void wakeup() {
        if (socket != null) {
            socket.wakeup();
        } else {
            woken = true;
            LockSupport.unpark(waiting);
        }
    }

    @Override
    public int receiveBufferBytes() {
        return socket == null ? QUEUE_BYTES_MAX : Math.min(QUEUE_BYTES_MAX, socket.receiveBufferBytes());
    }

    @Override
    public void use(Memberships memberships) {
        if (socket != null) {
            socket.use(memberships);
        }
    }

    @Override
    public void expect(NodeId expected, String at) {
        if (socket != null) {
            socket.expect(expected, at);
        }
    }

    @Override
    public void close() {
        closed = true;
        host.detach(node, this);
        queue.clear();
        if (socket != null) {
            socket.close();
        }
    }
}
