package io.synod.torture.cluster;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.Launch;
import io.synod.cli.shared.Pause;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs each process under a group id of its own. All processes have one address, and their outgoing connections have
 * arbitrary ports, so a firewall can tell only by the group who calls. Needs root and {@code setpriv}.
 */
public final class ProcessGroups {

    /** Systems do not give out group ids from here on. */
    private static final int GROUP_MIN = 0x7000_0000;

    private ProcessGroups() {}

    /** Returns whether this process may start others under such groups, which it finds out by trying. */
    public static boolean isPossible() {
        try {
            return new ProcessBuilder(under(GROUP_MIN, List.of("true"))).redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD).start().waitFor() == 0;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            throw Pause.interrupted();
        }
    }

    /** Returns the group id of the process that has a UDP port. */
    public static int of(int udpPort) {
        return GROUP_MIN + udpPort;
    }

    /** Returns a launch that runs the commands of another launch under their groups. */
    static Launch around(Launch launch, ClusterPlan plan) {
        return (service, token) -> under(of(plan.udpPort(service)), launch.command(service, token));
    }

    private static List<String> under(int group, List<String> command) {
        return Stream.concat(Stream.of("setpriv", "--regid=" + group, "--keep-groups"), command.stream()).toList();
    }
}
