package io.synod.node.learner.repair;

import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Something that a learner may lack, and the way to get it. A {@link Repairer} decides when and from whom. */
public interface Need {

    /** The source that stands for what the learner has by itself. */
    String OWN = "this learner";

    Subject subject();

    /** Returns who may have what is lacked, the preferred first; nobody if nothing is lacked. It must not wait. */
    List<String> sources(PeerAddresses peers);

    /**
     * Turns to one source, on a thread of its own.
     *
     * @return whether that has helped, so that the next attempt need not wait
     */
    boolean take(String source) throws IOException, InterruptedException;

    /** Returns addresses as sources. */
    static List<String> named(List<URI> peers) {
        return peers.stream().map(URI::toString).toList();
    }

    /** Returns the learner itself, followed by some peers. */
    static List<String> ownAnd(List<URI> peers) {
        return Stream.concat(Stream.of(OWN), named(peers).stream()).toList();
    }
}
