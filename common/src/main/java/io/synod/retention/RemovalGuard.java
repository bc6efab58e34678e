package io.synod.retention;

import io.synod.protocol.NodeId;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        // A learner that is still catching up may need the leaving one for the rest.
        long needed = leaver == null ? trimmed : Math.min(trimmed, leaver.last());
        Stream<Holding> copies =
                stayers.stream().filter(stayer -> stayer.store() == Holding.Store.SOUND && stayer.last() >= needed);
        boolean mayLeave = leaver == null
                ? copies.anyMatch(copy -> !copy.isCutShortOf(copy.policy()))
                        || !presumesDisks && stayers.stream().noneMatch(Holding::hasDisk)
                : !leaver.hasDisk() || leaver.last() < leaver.first() || copies.anyMatch(copy -> covers(copy, leaver));
        return mayLeave ? null
                : leaving + " may have the last copy of a part of the log: it " + inWords(leaver) + ", while "
                        + staying.stream().map(node -> node + " " + inWords(holdings.get(node)))
                                .collect(Collectors.joining(", and "));
    }

    /**
     * Learners with equal limits cut at different marks. And while retention keeps cutting, the oldest instances may
     * have no snapshot before them, so that no new learner could ever get them.
     */
    private static boolean covers(Holding stayer, Holding leaver) {
        return stayer.first() <= leaver.first() || stayer.satisfies(leaver.limits())
                || leaver.satisfies(leaver.limits()) && stayer.first() <= leaver.firstGiven();
    }

    private static String inWords(@Nullable Holding holding) {
        return holding == null ? "does not say what it holds" : holding.inWords();
    }
}
