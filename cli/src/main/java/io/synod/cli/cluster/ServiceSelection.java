package io.synod.cli.cluster;

import io.synod.protocol.NodeType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** Which processes of a cluster a command is about: all, those of a role, or one. */
final class ServiceSelection {

    @Parameters(index = "0", arity = "0..1", paramLabel = "ROLE",
            description = "${COMPLETION-CANDIDATES}; all roles if left out")
    private @Nullable NodeType type;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID",
            description = "the process' id; all processes of the role if left out")
    private @Nullable Integer id;

    boolean has(ServiceName service) {
        return (type == null || service.type() == type) && (id == null || service.id() == id);
    }

    /** Says that none of them runs; of an id that the cluster has not, which there are. */
    String nothing(DataDirectory directory) {
        ClusterPlan plan = directory.plan();
        NodeType role = type;
        Integer number = id;
        String where = " (" + directory.path() + ")";
        if (plan == null || role == null || number == null || role == NodeType.CLIENT) {
            return "none of " + describe() + " runs here" + where;
        }
        int count = plan.count(role);
        return number >= 0 && number < count ? role + " " + number + " does not run here" + where
                : "there is no " + role + " " + number + " here" + where + "; the cluster has "
                        + (count == 0 ? "no " + role + "s" : count == 1 ? role + " 0" : role + "s 0 to " + (count - 1));
    }

    private String describe() {
        return type == null ? "the cluster's processes" : id == null ? "the " + type + "s" : type + " " + id;
    }
}
