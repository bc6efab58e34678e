package io.synod.cli.local;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.NodeType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** Selects the processes that a command acts on: all processes, the processes of a role, or one process. */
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

    /** Says that no selected process runs. If the cluster has no such id, the text lists the ids that it has. */
    String nothing(DataDirectory directory) {
        ClusterPlan plan = directory.plan();
        String where = " (" + directory.path() + ")";
        if (plan == null || type == null || id == null || type == NodeType.CLIENT) {
            return "none of " + describe() + " runs here" + where;
        }
        int count = plan.count(type);
        return id >= 0 && id < count ? type + " " + id + " does not run here" + where
                : "there is no " + type + " " + id + " here" + where + "; the cluster has "
                        + (count == 0 ? "no " + type + "s" : count == 1 ? type + " 0" : type + "s 0 to " + (count - 1));
    }

    private String describe() {
        return type == null ? "the cluster's processes" : id == null ? "the " + type + "s" : type + " " + id;
    }
}
