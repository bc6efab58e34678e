package io.synod.internal.read;

import io.synod.cluster.ClusterFile;
import io.synod.cluster.ServiceCalls;
import io.synod.udp.PeerAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The learners that the library reads from. Thread-safe.
 *
 * @param all at least one
 */
public record Learners(List<LearnerCalls> all) {

    /** Returns learners in other processes, by their HTTP addresses. */
    public static Learners at(ServiceCalls calls, List<PeerAddress> addresses) {
        return new Learners(addresses.stream().<LearnerCalls>map(address -> new HttpLearner(calls, address)).toList());
    }

    public static Learners of(ClusterFile cluster) {
        return at(cluster.calls(null),
                cluster.addresses().layout().learnerNodes().stream().map(cluster::http).toList());
    }

    /** Draws the learner to begin with, so that applications spread over all learners. */
    int any() {
        return ThreadLocalRandom.current().nextInt(all.size());
    }

    /** Returns a learner by any number, which counts round. */
    public LearnerCalls get(long number) {
        return all.get(Math.floorMod(number, all.size()));
    }
}
