package io.synod.node.learner.call;

import io.synod.learner.session.ConsumerState;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Draws the random numbers that identify claims. A node without a port serves only its own process, so its owners end
 * when it does (rule W3). Such a node begins all numbers of one run alike, and so knows the owners of former runs, also
 * if their claims are delivered only now. Thread-safe.
 */
public final class ClaimNumbers {

    private static final long RUN_BITS = -1L << Integer.SIZE;

    private final RandomGenerator random;
    private final boolean isAlone;
    private final long run;

    /** @param isAlone whether the node has no port */
    public ClaimNumbers(RandomGenerator random, boolean isAlone) {
        this.random = random;
        this.isAlone = isAlone;
        this.run = isAlone ? random.nextLong() & RUN_BITS : 0;
    }

    long draw() {
        return isAlone ? run | (random.nextLong() & ~RUN_BITS) : random.nextLong();
    }

    /** Returns whether an owner has ended with a former run of this node. */
    boolean hasEnded(ConsumerState.@Nullable Owner owner) {
        return isAlone && owner != null && (owner.call() & RUN_BITS) != run;
    }
}
