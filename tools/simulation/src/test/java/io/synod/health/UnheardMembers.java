package io.synod.health;

import io.synod.proposer.ProposerView;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks the product's {@link ClusterReport} what {@code status} concludes from the views of simulated proposers. */
public final class UnheardMembers {

    private UnheardMembers() {}

    public static boolean isUnheard(NodeType type, int id, List<ProposerView> proposers) {
        return new ClusterReport(proposers.stream().map(UnheardMembers::reportOf).toList(), Quorums.majority(3))
                .isUnheard(report(type, id, ServiceView.NONE));
    }

    private static ServiceReport reportOf(ProposerView view) {
        Map<String, Object> fields = new HashMap<>(
                Map.of("state", view.state(), "recovering", view.recovering(), "ballot/round", view.ballot().round()));
        for (int i = 0; i < view.acceptors().size(); i++) {
            fields.put("acceptors/" + i + "/id", view.acceptors().get(i).id());
            fields.put("acceptors/" + i + "/silentMillis", view.acceptors().get(i).silentMillis());
        }
        return report(NodeType.PROPOSER, view.id(),
                pointer -> fields.getOrDefault(pointer.replace("/roles/proposer/", ""), "").toString());
    }

    private static ServiceReport report(NodeType type, int id, ServiceView view) {
        return new ServiceReport(type.label() + "-" + id, type, id, ServiceReport.Presence.RUNNING, null, true, view);
    }
}
