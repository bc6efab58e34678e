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
 * @param leads whether this proposer leads; only the leader can be asked to change the members
 * @param leaderId the id of the leader as far as this proposer knows, or -1
 * @param waitsFor what must still happen before the newest change is complete; null if that change is complete. While
 *     it is incomplete, no other change can be made, and the leaving nodes must keep running
 * @param leaving the nodes that the newest change removed
 */
public record MembersView(
        Membership members, long start, boolean leads, int leaderId, @Nullable String waitsFor, List<NodeId> leaving) {

    public MembersView {
        leaving = List.copyOf(leaving);
    }
}
