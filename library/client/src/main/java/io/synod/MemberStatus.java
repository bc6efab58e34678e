package io.synod;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * What an embedded {@link Member} knows at one moment. A member that is cut off knows nothing new, so only a call such
 * as {@link Synod#position} shows that the cluster answers. Immutable.
 *
 * @param id this member's id, from 0
 * @param state whether this member votes
 * @param leader the id of the member that leads; empty while this member knows of none
 * @param members the {@code host:port} of each present member, by rising id. The text is empty for a single node, which
 *     has no port
 * @param instancesBehind how many {@linkplain Position#instance instances} this member knows to be decided and does not
 *     have yet; 0 or more
 * @param problems one line for each reason why the cluster cannot count on this member, with the remedy if there is
 *     one. The list is empty while the member takes part, or only waits for the others to form the cluster
 */
public record MemberStatus(int id, State state, OptionalInt leader, Map<Integer, String> members, long instancesBehind,
        List<String> problems) {

    /** Whether a member votes. */
    public enum State {
        /** The member began without data, and waits for the others, to form a cluster or to learn that there is one. */
        FORMING,
        /** The member votes. */
        VOTING,
        /** The member was told to {@linkplain Member#rejoin rejoin}, and has not finished. */
        REJOINING,
        /**
         * The member does not vote: it has lost its data, was removed or is not added yet, has failed, or is closed.
         */
        OUT
    }

    /** Copies the members and the problems. */
    public MemberStatus {
        members = Collections.unmodifiableMap(new TreeMap<>(members));
        problems = List.copyOf(problems);
    }

    /** Returns whether this member votes. */
    public boolean votes() {
        return state == State.VOTING;
    }

    /** Returns whether this member is the leader. */
    public boolean leads() {
        return leader.equals(OptionalInt.of(id));
    }
}
