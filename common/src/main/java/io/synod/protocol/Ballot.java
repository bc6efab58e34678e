package io.synod.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A ballot number, ordered by round, then proposer id, then the proposer's incarnation. Because the incarnation is part
 * of the ballot, a restarted proposer cannot propose another value at a ballot that it used before the restart (rule
 * S1).
 *
 * @param round the round, from 1; 0 only in {@link #NONE}
 * @param proposerId the id of the proposer that chose the ballot
 * @param incarnation the random number that the proposer's process drew at its start
 */
public record Ballot(long round, int proposerId, long incarnation) implements Comparable<Ballot> {

    /** The placeholder for no ballot. It is lower than any ballot that a proposer can choose. */
    public static final Ballot NONE = new Ballot(0, 0, 0);

    @Override
    public int compareTo(Ballot other) {
        int byRound = Long.compare(round, other.round);
        if (byRound != 0) {
            return byRound;
        }
        int byProposer = Integer.compare(proposerId, other.proposerId);
        return byProposer != 0 ? byProposer : Long.compare(incarnation, other.incarnation);
    }

    public boolean isAbove(Ballot other) {
        return compareTo(other) > 0;
    }

    public boolean isBelow(Ballot other) {
        return compareTo(other) < 0;
    }

    /** Returns the higher of two ballots. */
    public static Ballot max(Ballot a, Ballot b) {
        return a.compareTo(b) >= 0 ? a : b;
    }

    @Override
    public String toString() {
        return this.equals(NONE) ? "none" : round + "." + proposerId + "." + Long.toHexString(incarnation);
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Ballot that && round == that.round && proposerId == that.proposerId
                && incarnation == that.incarnation;
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Long.hashCode(round) + proposerId) + Long.hashCode(incarnation);
    }
}
