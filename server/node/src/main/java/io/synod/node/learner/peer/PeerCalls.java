package io.synod.node.learner.peer;

import io.synod.cluster.http.ServiceCalls;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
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

    /**
     * Says why a call has failed, for the log. A peer that is down is ordinary, so the text names the exception's class
     * only where the message says little without it, as when the message is only a path or a host.
     */
    public static String why(Throwable failure) {
        String message = failure.getMessage();
        boolean isOnlyAName = failure instanceof FileSystemException || failure instanceof UnknownHostException;
        return failure instanceof IOException && message != null && !isOnlyAName ? message : failure.toString();
    }
}
