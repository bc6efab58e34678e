package io.synod.node.learner.peer;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * The HTTP addresses of the other learners.
 *
 * @param members the learners of the newest membership
 * @param removed the learners that the last change of members has removed, which may still run
 */
public record PeerAddresses(List<URI> members, List<URI> removed) {

    public static final PeerAddresses NONE = new PeerAddresses(List.of(), List.of());

    /** Returns the members, followed by the removed learners. */
    public List<URI> all() {
        return Stream.concat(members.stream(), removed.stream()).toList();
    }
}
