package io.synod.node.status;

import io.synod.protocol.seal.KeyRing;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * How the datagrams of a node are guarded, as the log, health and {@code /actuator/info} say it.
 *
 * @param sealed whether only what is sealed with a key of the cluster is accepted
 * @param loopback whether only this host reaches the socket
 */
public record DatagramAccess(boolean sealed, boolean loopback) {

    /** What is wrong where datagrams of strangers are accepted. */
    public static final String WARNING =
            "Datagrams are neither encrypted nor authenticated: anyone who reaches this address"
                    + " can speak as a member of the cluster (paxos.security.allow-plaintext=true)";

    public static DatagramAccess of(@Nullable KeyRing keys, InetSocketAddress bound) {
        return new DatagramAccess(keys != null, bound.getAddress().isLoopbackAddress());
    }

    /** Whether datagrams of strangers are accepted. */
    public boolean isOpen() {
        return !sealed && !loopback;
    }
}
