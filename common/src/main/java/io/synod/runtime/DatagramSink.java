package io.synod.runtime;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Memberships;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Sends datagrams. What cannot be sent at once may be dropped, as on any network. */
public interface DatagramSink {

    /**
     * Called on the loop's thread; must not wait, nor throw: an exception fails the node.
     *
     * @param to whom the datagram is for
     * @param learned the address of a client, or of a node that is no member; null for a configured node, whose address the sink knows
     * @param datagram the bytes from position to limit, valid only during this call
     */
    void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram);

    /** How many bytes of datagrams can wait for this node until it reads them, 1 or more. Called on the loop's thread. */
    default int receiveBufferBytes() {
        return 1 << 20;
    }

    /** Who belongs to the cluster has changed, and with it where some are. Called on the loop's thread. */
    default void use(Memberships memberships) {}

    /**
     * A node that belongs to no cluster yet is at an address. Called on the loop's thread.
     *
     * @param address {@code host:port}
     */
    default void expect(NodeId node, String address) {}
}
