package io.synod.simulation.learner;

import io.synod.node.policy.retention.RemovalGuard;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeId;
import io.synod.protocol.membership.Membership;
import io.synod.retention.Holding;
import io.synod.simulation.option.Mix;
import io.synod.simulation.world.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets the product's {@link RemovalGuard} judge a change of members, and has its consent checked (rule K7). */
public record Removals(Surroundings around) {

    /**
     * Returns why a change must not be made; null if it may. Outside the mix for history the operator confirms every
     * loss, so that the leader's other checks meet all kinds of changes.
     */
    public @Nullable String objection(Host leader, Membership present, Membership next, long trimmed) {
        List<NodeId> staying = next.layout().learnerNodes();
        List<NodeId> leaving = present.layout().learnerNodes().stream().filter(one -> !staying.contains(one)).toList();
        if (around.options().mix() != Mix.HISTORY || leaving.isEmpty()) {
            return null;
        }
        Map<NodeId, Holding> holdings = survey(leader, Stream.concat(staying.stream(), leaving.stream()).toList());
        if (staying.stream().noneMatch(one -> around.options().hasDisk(one.id()))) {
            return "the operator keeps a learner with a disk";
        }
        RemovalGuard guard = new RemovalGuard(staying, holdings, trimmed, true);
        for (NodeId leaver : leaving) {
            String objection = guard.objection(leaver);
            if (objection != null) {
                around.faults().countHistory("refused removals");
                return objection;
            }
            around.faults().countHistory("removals");
            around.trace().print(() -> leaver + " may leave: " + holdings.entrySet().stream()
                    .map(one -> one.getKey() + " " + one.getValue().inWords()).toList());
            around.copiesCheck().leaves(leaver.id(),
                    staying.stream().map(this::vouchedBy).reduce(InstanceRanges.NONE, InstanceRanges::union), trimmed);
        }
        return null;
    }

    private Map<NodeId, Holding> survey(Host leader, List<NodeId> learners) {
        Map<NodeId, Holding> holdings = new LinkedHashMap<>();
        for (NodeId learner : learners) {
            try {
                holdings.put(learner, around.http().reach(leader, learner.id()).part().held().holding());
            } catch (Refusal _) {
                // The guard must do without this learner's answer.
            }
        }
        return holdings;
    }

    private InstanceRanges vouchedBy(NodeId learner) {
        HostedLearner service = around.http().running(learner.id());
        InstanceRanges sound = around.copiesCheck().soundAt(learner.id());
        return service == null ? sound : sound.union(service.disk().table().holes().minus(service.knownHoles()));
    }
}
