package io.synod.node.part;

import static io.synod.cluster.property.PaxosProperties.OFFLOAD;

import io.synod.cluster.ClientNode;
import io.synod.role.Role;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.transport.InProcessHost;
import io.synod.runtime.transport.Transport;
import io.synod.udp.UdpSettings;
import java.net.InetSocketAddress;

/**
 * Where a replica and the clients beside it are. They hand each other datagrams in memory.
 *
 * @param host their place in the network inside this process
 * @param hasSockets whether each also has a UDP socket, for the nodes in other processes
 * @param isAlone whether the replica can reach no other replica, neither in this process nor in another
 * @param deployment how the replica is run
 */
public record Placement(InProcessHost host, boolean hasSockets, boolean isAlone, Deployment deployment) {

    /** Returns a place of its own, for a service. */
    public static Placement withSockets() {
        return new Placement(new InProcessHost(), true, false, Deployment.ofService());
    }

    /** Returns a place of its own, for an embedded member of a cluster that spans processes. */
    public static Placement embedded() {
        return new Placement(new InProcessHost(), true, false, Deployment.EMBEDDED);
    }

    /** Returns a place of its own, for a single node without a port. */
    public static Placement alone() {
        return new Placement(new InProcessHost(), false, true, Deployment.EMBEDDED);
    }

    /** Returns a place in a cluster that is wholly inside this process. */
    public static Placement inProcess(InProcessHost host) {
        return new Placement(host, false, false, Deployment.EMBEDDED);
    }

    /**
     * Makes a client node here, which does not run yet. Its socket is at the replica's address, at a port that the
     * system chooses.
     *
     * @param replica describes the cluster, by any of its replicas
     */
    public ClientNode newClient(NodeDescription replica, Role role) {
        NodeSettings settings = ClientNode.settings(replica.cluster(), replica.datagramBytesMax())
                .withQuorums(replica.quorums()).withContinuation(replica.continuation());
        Transport socket = null;
        if (hasSockets) {
            socket = ClientNode.socket(UdpSettings.of(new InetSocketAddress(replica.udp().bind().getAddress(), 0))
                    .withOffload(replica.properties().get(OFFLOAD), replica.datagramBytesMax()), replica.cluster());
        }
        return ClientNode.of(settings, replica.keys(), host.attach(settings.nodeId(), socket), role);
    }
}
