package io.synod.embedded.internal;

import static io.synod.cluster.PaxosProperties.ACCEPTOR_DIRECTORY;
import static io.synod.cluster.PaxosProperties.ACCEPTOR_STORAGE;
import static io.synod.cluster.PaxosProperties.ALLOW_PLAINTEXT;
import static io.synod.cluster.PaxosProperties.BIND_ADDRESS;
import static io.synod.cluster.PaxosProperties.DATAGRAM_BYTES_MAX;
import static io.synod.cluster.PaxosProperties.HTTP_BUNDLE;
import static io.synod.cluster.PaxosProperties.ID;
import static io.synod.cluster.PaxosProperties.KEYS;
import static io.synod.cluster.PaxosProperties.KEY_FILE;
import static io.synod.cluster.PaxosProperties.LEARNER_DIRECTORY;
import static io.synod.cluster.PaxosProperties.LEARNER_STORAGE;
import static io.synod.cluster.PaxosProperties.REPLICAS;
import static io.synod.cluster.PaxosProperties.REPLICA_COUNT;
import static io.synod.cluster.PaxosProperties.ROLE;

import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.ConfigurationException;
import io.synod.cluster.PropertyValues;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.NodeType;
import io.synod.protocol.ProtocolLimits;
import io.synod.udp.PeerAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an application says of its replica.
 *
 * @param members the addresses of all members; null for a single node without a port
 * @param directory null for a replica that stores nothing
 * @param properties further properties, which win over what follows from the rest
 */
public record ReplicaSettings(int id, @Nullable String members, @Nullable Path directory,
        Map<String, String> properties) {

    /**
     * Returns the checked properties of the replica.
     *
     * @throws ConfigurationException naming what is wrong
     */
    NodeDescription describe() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(ID.name(), Integer.toString(id));
        if (directory == null) {
            all.put(ACCEPTOR_STORAGE.name(), "memory");
            all.put(LEARNER_STORAGE.name(), "memory");
        } else {
            all.put(ACCEPTOR_DIRECTORY.name(), directory.toAbsolutePath().resolve("acceptor").toString());
            all.put(LEARNER_DIRECTORY.name(), directory.toAbsolutePath().resolve("learner").toString());
        }
        if (members == null) {
            all.put(REPLICA_COUNT.name(), "1");
            // No datagram leaves the process, so no interface bounds its size.
            all.put(DATAGRAM_BYTES_MAX.name(), Integer.toString(ProtocolLimits.DATAGRAM_BYTES_MAX));
        } else {
            all.put(REPLICAS.name(), members);
        }
        all.putAll(properties);
        all.put(ROLE.name(), NodeType.REPLICA.label());
        PropertyValues given = PropertyValues.of(all);
        if (given.find(HTTP_BUNDLE) != null) {
            throw HTTP_BUNDLE.refuse(given.find(HTTP_BUNDLE), "only a service has SSL bundles; call tls(...) instead");
        }
        if (members != null && given.find(BIND_ADDRESS) == null) {
            all.put(BIND_ADDRESS.name(), ownAddress(given).getHostAddress());
        }
        return NodeDescription.of(PropertyValues.of(all));
    }

    private InetAddress ownAddress(PropertyValues given) {
        PeerAddress own = ClusterAddresses.of(given).addresses().entrySet().stream()
                .filter(member -> member.getKey().id() == id).map(Map.Entry::getValue).findFirst()
                .orElseThrow(() -> ID.refuse(id, "must be the place of this member in '" + members + "', from 0"));
        InetAddress address;
        try {
            address = InetAddress.getByName(own.host());
        } catch (UnknownHostException e) {
            throw ID.refuse(id, "that member's host, '" + own.host() + "', is not known: " + e.getMessage());
        }
        if (address.isLoopbackAddress() && ClusterAddresses.of(given).addresses().values().stream()
                .anyMatch(ReplicaSettings::isElsewhere)) {
            throw BIND_ADDRESS.refuse(null, "this member's host, '" + own.host() + "', stands for the loopback here ("
                    + address.getHostAddress() + "), where the other members cannot reach it: set it to 0.0.0.0");
        }
        if (!address.isLoopbackAddress() && given.find(KEY_FILE) == null && given.find(KEYS) == null
                && !given.get(ALLOW_PLAINTEXT)) {
            throw KEY_FILE.refuse(null,
                    "a member at " + own
                            + " needs the cluster's key: call keyFile(...) with a file whose line is '1 cluster "
                            + "' followed by 32 random bytes in Base64. All members need the same key");
        }
        try {
            if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
                throw ID.refuse(id, "that member is at " + own + ", which is no address of this host. Give this host's"
                        + " id, or behind NAT set " + BIND_ADDRESS);
            }
        } catch (SocketException e) {
            // The system does not list its addresses, so binding decides.
        }
        return address;
    }

    /** A name that is not known yet is no name of this host's loopback. */
    private static boolean isElsewhere(PeerAddress member) {
        try {
            return !InetAddress.getByName(member.host()).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return true;
        }
    }
}
