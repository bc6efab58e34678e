package io.synod.node.learner.peer;

import io.synod.cluster.http.ServiceCalls;
import io.synod.node.learner.log.StreamOrigins;
import io.synod.protocol.LogId;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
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
    PeerSource at(URI peer) {
        return new PeerSource(peer, this);
    }

    /** Returns a peer's {@linkplain StreamOrigins#offer offer} for a gap in the origins of a log's streams. */
    public byte[] originsAt(URI peer, LogId log, StreamOrigins.Gap gap) throws IOException {
        return at(peer).origins(log, gap);
    }

    /** Returns what a peer holds of a log. */
    public HeldLog heldAt(URI peer, LogId log) throws IOException {
        return at(peer).held(log);
    }

    PeerSource at(String peer) {
        return at(URI.create(peer));
    }
}
