package io.synod.cli.members;

import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.MembersCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.LocalServices;
import io.synod.cli.status.ServiceState;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod upgrade}: raises the protocol level once every service can speak it. */
@Command(name = "upgrade", description = {
        "Finishes an upgrade: switches the cluster to the newest protocol level that all its services support.",
        "Until you run this command, you can go back to the previous version. Afterwards, members that do not support "
                + "the new level are refused. Clients keep working.",
        "A leader raises a log to level 7 by itself, unless no learner has a disk."
})
public final class UpgradeCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Option(names = "--deadline", paramLabel = "TIME", converter = Durations.class,
            description = "how long to wait until the upgrade is complete (default: 60s)")
    private Duration deadline = Duration.ofSeconds(60);

    @Override
    protected void execute() {
        Progress progress = newProgress();
        ClusterFile file = cluster.read();
        MembersCalls members = new MembersCalls(file, cluster.calls(file), deadline, progress::state);
        int present = members.look().level();
        List<ServiceState> services = read(file).services();
        List<ServiceState> silent = services.stream().filter(service -> service.highestLevel() == 0).toList();
        if (!silent.isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed: the protocol level that " + names(silent)
                    + " can speak is not known; 'synod status' says whether it runs");
        }
        int highest = services.stream().mapToInt(ServiceState::highestLevel).max().orElse(0);
        List<ServiceState> old = services.stream().filter(service -> !canRunAt(highest, service)).toList();
        if (!old.isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed: " + names(old)
                    + " must be of the new version first, which speaks protocol level " + highest);
        }
        if (highest > present) {
            raise(members, highest);
            progress.clear();
        }
        out().println("all speak protocol level " + highest + (highest > present ? " now" : " already"));
    }

    private static void raise(MembersCalls members, int level) {
        try {
            members.change(Map.of("level", level));
        } catch (CommandFailure e) {
            // The leader refuses a change that it has made by itself meanwhile (rule M27).
            if (e.status() != ExitStatus.REFUSED || members.look().level() < level) {
                throw e;
            }
        }
    }

    private static boolean canRunAt(int level, ServiceState service) {
        boolean isClient = service.name().type() == NodeType.CLIENT;
        return service.highestLevel() >= (isClient ? Math.min(level, Levels.OF_CLIENTS) : level);
    }

    private ClusterState read(ClusterFile file) {
        LocalServices http = new LocalServices(cluster.calls(file), ANSWER_MAX);
        if (cluster.isRemote()) {
            ClusterState state = ClusterState.read(http.roster(file), http);
            // No level cuts off a client (rule M26), so a stopped client-service does not block the upgrade.
            return new ClusterState(state.services().stream()
                    .filter(service -> service.name().type() != NodeType.CLIENT || service.runs()).toList(),
                    state.quorums(), state.former());
        }
        DataDirectory directory = DataDirectory.of(cluster.directory());
        return ClusterState.read(directory, directory.requirePlan(), http);
    }

    private static String names(List<ServiceState> services) {
        return services.stream().map(service -> service.name().toString()).collect(Collectors.joining(", "));
    }
}
