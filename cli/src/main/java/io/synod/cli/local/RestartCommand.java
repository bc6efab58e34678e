package io.synod.cli.local;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.cluster.DataOption;
import io.synod.cli.cluster.LocalCluster;
import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.startup.StartUp;
import io.synod.cli.status.LocalServices;
import io.synod.protocol.RoleType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod restart}: a rolling restart of a local cluster, or of a part. */
@Command(name = "restart", description = {
        "Restarts the local cluster, all processes of one role, or one process. Also starts those that are down.",
        "Each process is restarted only when the previous one is ready and, if it is an acceptor, votes. So the "
                + "cluster keeps taking values."
})
public final class RestartCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);
    private static final int POLL_MILLIS = 200;

    @Mixin
    private final DataOption data = new DataOption();

    @Mixin
    private final ServiceSelection selection = new ServiceSelection();

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "60",
            description = "how long to wait until each process is ready (default: 60)")
    private long timeoutSeconds;

    @Override
    protected void execute() {
        DataDirectory directory = data.directory();
        ClusterPlan plan = directory.requirePlan();
        TreeSet<ServiceName> services = new TreeSet<>(plan.services());
        services.addAll(directory.started());
        services.removeIf(service -> !selection.has(service));
        if (services.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, selection.nothing(directory));
        }
        requireMemoryToSurvive(plan, services);
        Progress progress = newProgress();
        List<ServiceName> down = services.stream().filter(service -> directory.living(service) == null).toList();
        List<List<ServiceName>> steps = new ArrayList<>();
        if (!down.isEmpty()) {
            steps.add(down);
        }
        services.stream().filter(service -> !down.contains(service)).forEach(service -> steps.add(List.of(service)));
        for (List<ServiceName> step : steps) {
            StartUp startUp = StartUp.prepare(directory, plan, progress, timeoutSeconds);
            boolean worked = startUp.takesValues();
            boolean hadKeys = jwtProblems(directory, plan, step).isEmpty();
            LocalCluster.stop(directory, step);
            startUp.startMissing(step);
            List<String> faults = startUp.awaitVotes(step);
            if (!faults.isEmpty()) {
                throw new CommandFailure(ExitStatus.FAILED, String.join("\nsynod: ", faults));
            }
            if (worked) {
                startUp.awaitLeader();
            }
            if (hadKeys && !down.containsAll(step)) {
                awaitProviderKeys(directory, plan, step);
            }
        }
        out().println("restarted " + String.join(" ", services.stream().map(ServiceName::toString).toList()));
    }

    /** A service keeps the provider's keys only in memory, so further restarts would lock all JWTs out. */
    private void awaitProviderKeys(DataDirectory directory, ClusterPlan plan, List<ServiceName> step) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        for (String why = jwtProblems(directory, plan, step); !why.isEmpty(); why =
                jwtProblems(directory, plan, step)) {
            if (System.nanoTime() - endNanos > 0) {
                throw new CommandFailure(ExitStatus.FAILED,
                        step.getFirst() + " accepts no JWT, so no further process is restarted: " + why);
            }
            Pause.millis(POLL_MILLIS);
        }
    }

    private static String jwtProblems(DataDirectory directory, ClusterPlan plan, List<ServiceName> services) {
        LocalServices http = new LocalServices(directory.calls(), ANSWER_MAX);
        try {
            return services.stream().map(service -> http.get(plan.httpPort(service), "/actuator/paxos"))
                    .filter(Objects::nonNull).map(answer -> answer.body().at("/node/jwtProblem").asString(""))
                    .collect(Collectors.joining());
        } catch (CommandFailure _) {
            // Without a token the services can be restarted, but they do not report their state.
            return "";
        }
    }

    private static void requireMemoryToSurvive(ClusterPlan plan, Set<ServiceName> services) {
        if (plan.memory() && services.stream().filter(service -> service.type().hosts(RoleType.ACCEPTOR)).count() > 1) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    "the acceptors remember only in memory, so the log would be lost;"
                            + " restart one by its ID, then ./synod rejoin it before the next");
        }
    }
}
