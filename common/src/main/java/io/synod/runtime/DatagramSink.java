package io.synod.runtime;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Memberships;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Sends datagrams. A datagram that cannot be sent at once may be dropped, as on any network. */
public interface DatagramSink {

    /**
     * Sends a datagram. This method is called on the loop's thread and must not block. It must not throw, because an
     * exception fails the node.
     *
     * @param to the destination
     * @param learned the destination's address, as learned from its datagrams, if the destination is a client or is not
     *     a member; null for a configured node, whose address the sink knows
     * @param datagram the bytes from position to limit, valid only during this call
     */
    void send(NodeId to, @Nullable SocketAddress learned, ByteBuffer datagram);

    /**
     * Sends at once all datagrams that were passed to {@link #send} so far. Without this call, a sink may buffer them
     * until the round ends. Called on the loop's thread.
     */
    default void push() {}

    /** Returns the size of this node's receive buffer in bytes, 1 or more. Called on the loop's thread. */
    default int receiveBufferBytes() {
        return 1 << 20;
    }

    /**
     * Tells the sink that the members have changed, so their addresses may have changed too. Called on the loop's
     * thread.
     */
    default void use(Memberships memberships) {}

    /**
     * Tells the sink the address of a node that is not a member yet. Called on the loop's thread.
     *
     * @param address {@code host:port}
     */
    default void expect(NodeId node, String address) {}
}
