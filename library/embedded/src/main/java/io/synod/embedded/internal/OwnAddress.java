package io.synod.embedded.internal;

import static io.synod.cluster.property.PaxosProperties.ALLOW_PLAINTEXT;
import static io.synod.cluster.property.PaxosProperties.BIND_ADDRESS;
import static io.synod.cluster.property.PaxosProperties.ID;
import static io.synod.cluster.property.PaxosProperties.KEYS;
import static io.synod.cluster.property.PaxosProperties.KEY_FILE;

import io.synod.cluster.ClusterAddresses;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.logging.Logger;
import io.synod.runtime.thread.Threads;
import io.synod.udp.address.NameResolver;
import io.synod.udp.address.PeerAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Finds the address at which a member listens from its place in the list, and checks that others can use it. */
record OwnAddress(int id, String members, NameResolver resolver) {

    private static final Logger log = Logger.of(OwnAddress.class);
    private static final Duration BETWEEN_LOOKUPS = Duration.ofMillis(250);
    private static final long BETWEEN_WARNINGS_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * Returns the address, as soon as the member's name is known.
     *
     * @throws ConfigurationException if the member cannot listen there, or the thread is interrupted while it waits
     */
    InetAddress find(PropertyValues given) {
        PeerAddress own = ClusterAddresses.of(given).addresses().entrySet().stream()
                .filter(member -> member.getKey().id() == id).map(Map.Entry::getValue).findFirst()
                .orElseThrow(() -> ID.refuse(id, "must be the place of this member in '" + members + "', from 0"));
        InetAddress address = await(own.host());
        if (address.isLoopbackAddress() && ClusterAddresses.of(given).addresses().values().stream()
                .anyMatch(this::isElsewhere)) {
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

    /** An orchestrator often publishes the name of a container only after the container has started. */
    private InetAddress await(String host) {
        Threads.Interruption atShutdown = Threads.interruptAtShutdown();
        try {
            return lookUpUntilKnown(host);
        } finally {
            atShutdown.close();
        }
    }

    private InetAddress lookUpUntilKnown(String host) {
        long warningDueNanos = System.nanoTime();
        while (true) {
            try {
                return resolver.resolve(host);
            } catch (UnknownHostException e) {
                if (System.nanoTime() - warningDueNanos >= 0) {
                    warningDueNanos = System.nanoTime() + BETWEEN_WARNINGS_NANOS;
                    log.warn("Member {} waits until its own name '{}' is known ({}). If the name is wrong, correct the"
                            + " list of members. To start without the name, set {}", id, host, e.getMessage(),
                            BIND_ADDRESS);
                }
            }
            try {
                Thread.sleep(BETWEEN_LOOKUPS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw ID.refuse(id, "that member's host, '" + host + "', is not known, and the wait was interrupted");
            }
        }
    }

    /** A name that is not known yet is no name of this host's loopback. */
    private boolean isElsewhere(PeerAddress member) {
        try {
            return !resolver.resolve(member.host()).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return true;
        }
    }
}
