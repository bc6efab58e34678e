package io.synod.cli.local;

import io.synod.cli.cluster.ClassArchive;
import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.Installation;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.PortOwners;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.members.LocalMembers;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.startup.StartUp;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod start}: starts the missing processes of a role. */
@Command(name = "start", description = {
        "Starts the first N processes of a role, unless they already run: \"start acceptor 3\" starts acceptors 0 to "
                + "2. Roles may be started in any order.",
        "N is a count, and no id. To start one process by its name, use \"restart acceptor-1\".",
        "The first start in an empty data directory fixes the numbers of acceptors, proposers and learners: N gives "
                + "the number for ROLE, and the options give the others. While the cluster runs, a larger N adds "
                + "members. The number of clients is not fixed.",
        "A process that ran before continues where it stopped. In a cluster started with --memory, a restarted "
                + "acceptor does not vote until you run ./synod rejoin.",
        "The exit status is also 1 if a started acceptor does not vote. That acceptor keeps running, and the message "
                + "says why it does not vote."
})
public final class StartCommand extends Subcommand {

    @Mixin
    private final DataOption data = new DataOption();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Parameters(index = "0", paramLabel = "ROLE", description = "${COMPLETION-CANDIDATES}")
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private NodeType type;

    @Parameters(index = "1", paramLabel = "N", description = "how many processes of the role should run")
    private int count;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "60",
            description = "how long to wait until each process is ready (default: 60)")
    private long timeoutSeconds;

    @Override
    protected void execute() {
        DataDirectory directory = data.directory();
        requireAtMost(type.hosts(RoleType.ACCEPTOR) ? Quorums.ACCEPTORS_MAX : NodeType.IDS_MAX, "");
        ClusterPlan existing = directory.plan();
        ClusterPlan plan = existing == null ? options.newPlan(type, count) : existing;
        if (existing != null) {
            options.requireSameAs(existing, directory);
            if (isMore(existing) && !directory.living().isEmpty()) {
                addMembers(directory, existing);
                return;
            }
            requireConfigured(directory, existing);
        }
        List<ServiceName> missing = IntStream.range(0, count).mapToObj(id -> new ServiceName(type, id))
                .filter(service -> !plan.free().contains(service) && directory.living(service) == null).toList();
        List<String> faults = missing.isEmpty() ? List.of() : start(directory, plan, missing, existing == null);
        out().println(missing.isEmpty()
                ? "nothing to start: " + (type == NodeType.CLIENT && !plan.hasClientService()
                        ? "the replica takes values itself, also at the port of client 0"
                        : count + " of " + type + " run")
                : "started " + String.join(" ", missing.stream().map(ServiceName::toString).toList()));
        if (!faults.isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED, String.join("\nsynod: ", faults));
        }
    }

    private boolean isMore(ClusterPlan plan) {
        return type != NodeType.CLIENT && plan.count(type) > 0 && count > plan.count(type);
    }

    /** A cluster that runs takes in new members one by one. */
    private void addMembers(DataDirectory directory, ClusterPlan plan) {
        Progress progress = newProgress();
        LocalMembers members = new LocalMembers(directory, null, progress, Duration.ofSeconds(timeoutSeconds), false);
        List<ServiceName> added = new ArrayList<>();
        for (int id = plan.count(type); id < count; id++) {
            ServiceName service = new ServiceName(type, id);
            members.add(service, null, null);
            progress.clear();
            added.add(service);
        }
        out().println("added " + added.stream().map(ServiceName::toString).collect(Collectors.joining(" ")));
    }

    private void requireConfigured(DataDirectory directory, ClusterPlan plan) {
        if (type != NodeType.CLIENT) {
            requireAtMost(plan.count(type), plan.count(type) == 0
                    ? " (the cluster under " + directory.path() + " has no " + type + "s)"
                    : " (what " + directory.planFile() + " lists)");
        }
    }

    private void requireAtMost(int max, String why) {
        if (count < 1 || count > max) {
            throw new CommandFailure(ExitStatus.USAGE, "N is " + count + "; " + Ranges.between(1, max) + why);
        }
    }

    /**
     * Starts processes. The plan of a new cluster is kept only if the processes become ready or have created stores.
     *
     * @return a sentence for each acceptor that does not vote
     */
    private List<String> start(DataDirectory directory, ClusterPlan plan, List<ServiceName> missing, boolean isNew) {
        Progress progress = newProgress();
        PortOwners.requireFree(plan, missing);
        Installation installation = Installation.current();
        ClassArchive archive = ClassArchive.prepare(installation, progress);
        if (isNew) {
            directory.write(plan);
        }
        try {
            LocalCluster cluster = new LocalCluster(installation, directory, plan, archive);
            StartUp startUp = new StartUp(directory, plan, cluster, progress, timeoutSeconds);
            startUp.startMissing(missing);
            return startUp.awaitVotes(missing);
        } catch (CommandFailure e) {
            if (isNew && directory.living().isEmpty() && directory.stopped() == null) {
                directory.forgetPlan();
            }
            throw e;
        }
    }
}
