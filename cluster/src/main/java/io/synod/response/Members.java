package io.synod.response;

import io.synod.protocol.Quorums;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The members of the cluster. */
@JsonDoc(name = "Members")
public record Members(
        @JsonDoc("Counts the memberships of the log; 0 before it is formed") int number,
        @JsonDoc("The protocol level that the members speak") int level,
        @JsonDoc("The first instance that they decide") long start,
        Quorums quorums,
        @JsonDoc("How many learners must hold an instance before it is trimmed") int trimQuorum,
        List<MemberInfo> acceptors,
        List<MemberInfo> proposers,
        List<MemberInfo> learners,
        @JsonDoc("Whether this proposer leads, so that it can be asked for a change") boolean leads,
        @JsonDoc("The id of the leader; -1 for none") int leader,
        @JsonDoc("What must hold before another change, and before leaving nodes may be"
                + " switched off") @Nullable String waitsFor,
        @JsonDoc("The nodes that the last change removed") List<String> leaving) {}
