package io.synod.proposer;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster as a proposer knows them, and the progress of a change. Immutable.
 *
 * @param members the newest members
 * @param start the first instance that these members decide
 * @param leads whether this proposer leads, so that it can be asked for a change
 * @param leaderId the id of the leader as far as this proposer knows, or -1
 * @param waitsFor what must happen before another change can be made, and before the leaving nodes may be switched off;
 *     null for nothing
 * @param leaving the nodes that the newest change removed
 */
public record MembersView(
        Membership members, long start, boolean leads, int leaderId, @Nullable String waitsFor, List<NodeId> leaving) {

    public MembersView {
        leaving = List.copyOf(leaving);
    }
}
