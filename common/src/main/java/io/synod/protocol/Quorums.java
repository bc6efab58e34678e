package io.synod.protocol;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The quorum sizes for a given number of acceptors. Every phase-1 quorum intersects every phase-2 quorum, which is all
 * that safety requires (Howard, Malkhi, Spiegelman: Flexible Paxos, 2016).
 *
 * @param acceptors how many acceptors the cluster has, 1 to {@link #ACCEPTORS_MAX}
 * @param phase1 how many promises make a phase-1 quorum
 * @param phase2 how many acceptors must accept at the same ballot to decide an instance
 */
public record Quorums(int acceptors, int phase1, int phase2) {

    /**
     * The maximum number of acceptors that a cluster may have. The limit exists because sets of acceptors are kept as
     * the bits of an {@code int}.
     */
    public static final int ACCEPTORS_MAX = 31;

    public Quorums {
        if (acceptors < 1 || acceptors > ACCEPTORS_MAX) {
            throw new IllegalArgumentException(
                    "the number of acceptors is " + acceptors + "; allowed are 1 to " + ACCEPTORS_MAX);
        }
        requireSize("phase-1", phase1, acceptors);
        requireSize("phase-2", phase2, acceptors);
        if (phase1 + phase2 <= acceptors) {
            throw new IllegalArgumentException("phase-1 quorum " + phase1 + " and phase-2 quorum " + phase2
                    + " need not meet among " + acceptors + " acceptors; their sum must be greater than " + acceptors);
        }
    }

    private static void requireSize(String which, int size, int acceptors) {
        if (size < 1 || size > acceptors) {
            throw new IllegalArgumentException(
                    "the " + which + " quorum is " + size + "; allowed are 1 to " + acceptors + " (the acceptors)");
        }
    }

    /** Returns the quorum sizes that require a majority in both phases. */
    public static Quorums majority(int acceptors) {
        int majority = acceptors / 2 + 1;
        return new Quorums(acceptors, majority, majority);
    }

    /**
     * Compares all fields. A record's generated {@code equals} and {@code hashCode} are linked on first use, which
     * slows a node's startup, so both are written explicitly.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Quorums that && acceptors == that.acceptors && phase1 == that.phase1
                && phase2 == that.phase2;
    }

    @Override
    public int hashCode() {
        return Objects.hash(acceptors, phase1, phase2);
    }
}
