package io.synod.node.policy.retention;

import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Decides where the log begins for the readers of one learner, which may hold less than the cluster keeps. */
@Deterministic
public final class KeptBeginning {

    /** A member that has not said what it holds may have any instance. */
    public static final long UNKNOWN = 0;

    private KeptBeginning() {}

    /**
     * Returns the first instance that a reader of the beginning must get, or {@link #UNKNOWN}. It is never above the
     * learner's own first instance.
     *
     * @param others gives the last holding of each other member, however old, so that only a member that has never
     *     answered is silent. It is not asked if the learner holds what the policy keeps
     * @param reliesOnOtherDisks whether the acceptors have disks, while this learner has none
     */
    public static long of(Holding own, Supplier<Census> others, boolean reliesOnOtherDisks) {
        if (own.first() <= 1 || own.satisfies(own.policy())) {
            return own.first();
        }
        Census census = others.get();
        List<Holding> disks = census.holdings().stream().filter(one -> one.hasDisk() && one.last() > 0).toList();
        OptionalLong byPolicy =
                disks.stream().filter(one -> one.satisfies(one.policy())).mapToLong(Holding::first).max();
        if (byPolicy.isPresent()) {
            return Math.min(own.first(), byPolicy.getAsLong());
        }
        if ((own.hasDisk() || reliesOnOtherDisks || !disks.isEmpty()) && isInDoubt(own, census)) {
            return UNKNOWN;
        }
        // Learners with equal limits cut in turn, and by their old holdings each would send readers to the other.
        return disks.stream().filter(one -> !own.satisfies(one.limits())).mapToLong(Holding::first)
                .reduce(own.first(), Math::min);
    }

    private static boolean isInDoubt(Holding own, Census others) {
        // A disk that was empty at its last answer, and had nothing to catch up with, has stored the log since.
        boolean isUntold = others.unknown() > 0
                || others.holdings().stream().anyMatch(one -> one.hasDisk() && one.horizon() == 0);
        return own.lack().givenUpThrough() < own.first() - 1
                && (others.silent() > 0 || isUntold && own.isCutShortOf(own.policy()));
    }
}
