package io.synod.node.policy.retention;

import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.role.Deterministic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether an operator may drop the beginning of the log (rule K15). The checkpoints of applications are then
 * the only record of that part. Replicated objects need no guard, since they keep their own values (rule O1).
 *
 * @param first the first instance that the deciding learner has
 * @param disks the newest checkpoint of each name, for each learner with a disk that has answered
 */
@Deterministic
public record DropGuard(long first, List<List<Offer>> disks) {

    private static final int COPIES_MIN = 2;

    /** Returns, by name, the newest checkpoints that work now, and would lose the log after them. */
    public Map<String, Long> stranded(long through) {
        Map<String, Long> newest = usable();
        newest.values().removeIf(instance -> instance >= through);
        return newest;
    }

    /** Returns the names whose checkpoints would be the only record of the dropped part, and have too few copies. */
    public List<String> uncopied(long through) {
        return usable().keySet().stream()
                .filter(name -> ofApplications().filter(one -> one.name().equals(name) && one.instance() >= through)
                        .count() < Math.min(COPIES_MIN, disks.size()))
                .toList();
    }

    private Map<String, Long> usable() {
        Map<String, Long> newest = new TreeMap<>();
        ofApplications().filter(one -> one.instance() + 1 >= first)
                .forEach(one -> newest.merge(one.name(), one.instance(), Math::max));
        return newest;
    }

    private Stream<Offer> ofApplications() {
        return disks.stream().flatMap(List::stream).filter(one -> !ObjectLayout.isCheckpointOfObject(one.name()));
    }
}
