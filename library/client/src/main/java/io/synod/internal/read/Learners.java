package io.synod.internal.read;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.ServiceCalls;
import io.synod.protocol.NodeId;
import io.synod.udp.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The learners of a cluster, as they are called over HTTP.
 *
 * @param calls how the learners are called
 * @param addresses where the learners answer, at least one
 */
public record Learners(ServiceCalls calls, List<PeerAddress> addresses) {

    public static Learners of(ClusterFile cluster) {
        List<PeerAddress> addresses = new ArrayList<>();
        for (NodeId node : cluster.addresses().layout().learnerNodes()) {
            addresses.add(cluster.http(node));
        }
        return new Learners(cluster.calls(null), List.copyOf(addresses));
    }

    /** Draws the learner to begin with, so that applications spread over all learners. */
    int any() {
        return ThreadLocalRandom.current().nextInt(addresses.size());
    }

    public PeerAddress address(int number) {
        return addresses.get(Math.floorMod(number, addresses.size()));
    }

    public int count() {
        return addresses.size();
    }
}
