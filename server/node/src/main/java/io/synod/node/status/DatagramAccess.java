package io.synod.node.status;

import io.synod.protocol.seal.KeyRing;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a node's datagrams are guarded, for the log, health and {@code /actuator/info}.
 *
 * @param sealed whether the node accepts only datagrams that are sealed with a key of the cluster
 * @param loopback whether only this host reaches the socket
 */
public record DatagramAccess(boolean sealed, boolean loopback) {

    /** The warning for a node that accepts datagrams from strangers. */
    public static final String WARNING =
            "Datagrams are neither encrypted nor authenticated: anyone who reaches this address"
                    + " can speak as a member of the cluster (paxos.security.allow-plaintext=true)";

    public static DatagramAccess of(@Nullable KeyRing keys, InetSocketAddress bound) {
        return new DatagramAccess(keys != null, bound.getAddress().isLoopbackAddress());
    }

    /** Returns whether the node accepts datagrams from strangers. */
    public boolean isOpen() {
        return !sealed && !loopback;
    }
}
