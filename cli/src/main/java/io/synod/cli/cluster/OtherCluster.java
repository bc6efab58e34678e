package io.synod.cli.cluster;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a local cluster that answers at the ports of another data directory. A copy of a directory has the ports, the
 * name and the keys of its original, so nothing on the network tells the two apart.
 */
public final class OtherCluster {

    private OtherCluster() {}

    /** Says which process of another directory has the place of one of this directory's; null if there is none. */
    public static @Nullable String atPortsOf(DataDirectory data, ClusterPlan plan) {
        List<ServiceName> down = plan.services().stream().filter(service -> data.living(service) == null).toList();
        if (down.isEmpty()) {
            return null;
        }
        ProcessHome homes = ProcessHome.OF_THIS_SYSTEM;
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            List<String> arguments = homes.arguments(process);
            for (ServiceName service : down) {
                int port = plan.httpPort(service);
                Path home = arguments.contains(Launch.SERVICE + service)
                        && arguments.contains(ServiceLaunch.HTTP_PORT + port) ? homes.of(process) : null;
                // A process in a container may have a port of the same number in a network of its own.
                if (home != null && !ProcessHome.isSame(home, data.path()) && !PortOwners.isTcpFree(port)) {
                    return service + " of " + data.path() + " does not run, and its port " + port
                            + " belongs to the cluster in " + home + " (process " + process.pid() + ")";
                }
            }
        }
        return null;
    }
}
