package io.synod.node.learner.peer;

import io.synod.cluster.http.ServiceCalls;
import io.synod.runtime.thread.Scheduler;
import java.net.URI;
import java.util.function.Supplier;

/**
 * What a learner needs to call the other learners. Thread-safe.
 *
 * @param addresses supplies the HTTP addresses of the other learners; it is asked repeatedly, since members change
 * @param http carries the calls
 * @param seals opens the peers' answers
 * @param membership decides whether a peer's log may be taken
 * @param scheduler has the threads that make the calls
 */
public record PeerCalls(Supplier<PeerAddresses> addresses, ServiceCalls http, PeerSeals seals,
        PeerMembership membership, Scheduler scheduler) {

    /** @param peer the peer's HTTP address, such as {@code http://10.0.0.5:8800} */
    public PeerSource at(URI peer) {
        return new PeerSource(peer, this);
    }

    public PeerSource at(String peer) {
        return at(URI.create(peer));
    }
}
