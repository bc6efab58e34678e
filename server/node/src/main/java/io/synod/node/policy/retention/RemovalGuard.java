package io.synod.node.policy.retention;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a change of members would take the last copy of a part of the log out of the cluster (rule K7).
 *
 * @param staying the learners after the change
 * @param holdings what those learners hold that have answered, whether they stay or leave
 * @param trimmed the instance up to which only learners have the log
 * @param presumesDisks whether a learner that does not answer is taken to have a disk
 */
@Deterministic
public record RemovalGuard(List<NodeId> staying, Map<NodeId, Holding> holdings, long trimmed, boolean presumesDisks) {

    /** Returns why a learner must not be removed or moved; null if it may. */
    public @Nullable String objection(NodeId leaving) {
        Holding told = holdings.get(leaving);
        boolean moves = staying.contains(leaving);
        if (moves && told != null && told.last() > 0) {
            return null;
        }
        // A learner that is empty at its new address has left its store behind.
        Holding leaver = moves ? null : told;
        List<Holding> stayers = staying.stream().filter(holdings::containsKey).map(holdings::get).toList();
        Census left = new Census(stayers, 0, 0);
        boolean mayLeave = leaver == null ? isWhole(left) : onlyAt(leaver, left).isEmpty();
        return mayLeave ? null
                : leaving + " may have the last copy of a part of the log: it " + inWords(leaver) + ", while "
                        + staying.stream().map(node -> node + " " + inWords(holdings.get(node)))
                                .collect(Collectors.joining(", and "));
    }

    /** A silent learner may have whatever the others are known to lack. */
    private boolean isWhole(Census left) {
        if (left.holdings().stream().noneMatch(Holding::hasDisk)) {
            return !presumesDisks;
        }
        InstanceRanges needed = left.kept().union(InstanceRanges.of(lastOf(left) + 1, trimmed)).minus(left.givenUp());
        return needed.minus(left.sound()).isEmpty() && left.holdings().stream()
                .anyMatch(stayer -> !stayer.isCutShortOf(stayer.policy()) && (stayer.last() > 0 || trimmed == 0));
    }

    /** Acceptors supply the end of the log, and learners with equal limits cut its beginning at different marks. */
    private InstanceRanges onlyAt(Holding leaver, Census left) {
        if (left.holdings().stream().noneMatch(Holding::hasDisk)) {
            return leaver.sound();
        }
        long first = left.holdings().stream().filter(stayer -> stayer.satisfies(leaver.limits()))
                .mapToLong(Holding::first).max().orElse(1);
        // A learner that has gone back at its start may have later instances in a remnant (rule K11).
        InstanceRanges ahead = InstanceRanges.of(leaver.last() + 1, leaver.horizon()).intersection(left.kept())
                .minus(left.givenUp());
        return leaver.sound().union(ahead).intersection(InstanceRanges.of(first, Math.max(trimmed, lastOf(left))))
                .minus(left.sound());
    }

    private static long lastOf(Census left) {
        return left.kept().isEmpty() ? 0 : left.kept().last();
    }

    private static String inWords(@Nullable Holding holding) {
        return holding == null ? "does not say what it holds" : holding.inWords();
    }
}
