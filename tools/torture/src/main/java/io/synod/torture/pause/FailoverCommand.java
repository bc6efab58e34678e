package io.synod.torture.pause;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.load.ClosedLoopLoad;
import io.synod.cli.load.generator.LoadStatistics;
import io.synod.cli.load.generator.LoadValues;
import io.synod.cli.remote.ClientProcess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.Quorums;
import io.synod.protocol.RoleType;
import io.synod.torture.cluster.OwnCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code synod failover} measures under load for how long nothing is decided when the leader is killed or stopped. The
 * help does not list it.
 */
@Command(
        name = "failover",
        hidden = true,
        description = {
                "Repeatedly kills or stops the leader of a temporary cluster under load, and measures how long "
                        + "delivery pauses.",
                "The exit status is 0 only if every pause was shorter than a second."
        })
public final class FailoverCommand implements Callable<Integer> {

    /** Without trims acceptors are full after some thirty kills. */
    private static final List<String> PROPERTIES = List.of("paxos.learner.can-trim=true");

    private static final long WAIT_SECONDS_MAX = 60;
    private static final long POLL_MILLIS = 10;
    private static final int VALUE_BYTES = 64;
    private static final double PAUSE_SECONDS_MAX = 1;
    private static final int SEVERAL = 1_000;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "100",
            description = "How many times to kill or stop the leader. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(names = {"-o", "--outstanding"}, paramLabel = "N", defaultValue = "100",
            description = "How many values may be in flight at a time. Default: ${DEFAULT-VALUE}.")
    private int outstanding;

    @Option(names = "--proposers", paramLabel = "N", defaultValue = "2",
            description = "How many proposers the cluster has. Default: ${DEFAULT-VALUE}.")
    private int proposers;

    @Option(names = "--replicas", paramLabel = "N",
            description = "Use a cluster of N replicas, 3 or more, instead of a process for each role.")
    private @Nullable Integer replicas;

    @Option(names = "--orderly", description = "Stop the leader with SIGTERM instead of killing it.")
    private boolean orderly;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Progress progress = new Progress(spec.commandLine().getErr(), Progress.isTerminal());
        if (replicas != null && spec.commandLine().getParseResult().hasMatchedOption("--proposers")) {
            throw new CommandFailure(ExitStatus.USAGE, "--replicas and --proposers exclude each other");
        }
        OwnCluster cluster = replicas == null ? OwnCluster.prepare("failover", 3, proposers, 1, PROPERTIES, progress)
                : OwnCluster.prepareReplicas("failover",
                        Ranges.within("--replicas", replicas, 3, Quorums.ACCEPTORS_MAX), PROPERTIES, progress);
        Histogram pauses = new Histogram(3);
        try (OnSignal _ = OnSignal.undo(cluster::close); OwnCluster running = cluster) {
            running.startAll(WAIT_SECONDS_MAX);
            measure(running, pauses);
        }
        cluster.delete();
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT,
                "leader %s %d times; nothing delivered for, in ms: min %.0f, p50 %.0f, p90 %.0f, max %.0f%n",
                orderly ? "stopped" : "killed", kills, pauses.getMinValue() / 1e6,
                pauses.getValueAtPercentile(50) / 1e6,
                pauses.getValueAtPercentile(90) / 1e6, pauses.getMaxValue() / 1e6);
        out.flush();
        return (pauses.getMaxValue() / 1e9 < PAUSE_SECONDS_MAX ? ExitStatus.OK : ExitStatus.FAILED).code();
    }

    private void measure(OwnCluster cluster, Histogram pauses) throws InterruptedException {
        ClusterFile file = cluster.file();
        LoadStatistics statistics = new LoadStatistics(1);
        ClientSettings settings = file.clientSettings().withWindow(outstanding, 16L << 20).withLocates(false);
        LoadValues values = new LoadValues(VALUE_BYTES, false, 1, outstanding);
        try (ClientProcess process = ClientProcess.start(file, new ClosedLoopLoad(
                new Client(settings, ClientNode.newRandom()), statistics, outstanding, values, (_, _) -> {}))) {
            awaitMore(statistics);
            for (int i = 1; i <= kills; i++) {
                process.requireAlive();
                long pauseNanos = end(cluster, orderly ? cluster::stop : cluster::kill, statistics);
                pauses.recordValue(pauseNanos);
                spec.commandLine().getErr().printf(Locale.ROOT, "%d: %.0f ms%n", i, pauseNanos / 1e6);
                spec.commandLine().getErr().flush();
            }
        }
    }

    /** Ends the leader once, and brings it back. Returns the longest time in which nothing was delivered meanwhile. */
    static long end(OwnCluster cluster, Consumer<List<ServiceName>> how, LoadStatistics statistics)
            throws InterruptedException {
        ServiceName leader = awaitLeader(cluster, null);
        statistics.takeLongestPauseNanos();
        how.accept(List.of(leader));
        awaitLeader(cluster, leader);
        awaitMore(statistics);
        long pauseNanos = statistics.takeLongestPauseNanos();
        cluster.start(leader);
        await("all proposers", () -> cluster.services().stream()
                .filter(service -> service.type().hosts(RoleType.PROPOSER))
                .allMatch(service -> cluster.get(service, "/actuator/health/readiness") != null));
        awaitMore(statistics);
        return pauseNanos;
    }

    private static ServiceName awaitLeader(OwnCluster cluster, @Nullable ServiceName not) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        while (System.nanoTime() - deadline < 0) {
            ServiceName leader = cluster.leader();
            if (leader != null && !leader.equals(not)) {
                return leader;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        throw new CommandFailure(ExitStatus.FAILED, "no leader within " + WAIT_SECONDS_MAX + " s");
    }

    static void awaitMore(LoadStatistics statistics) throws InterruptedException {
        long enough = statistics.delivered() + SEVERAL;
        await("deliveries", () -> statistics.delivered() >= enough);
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(ExitStatus.FAILED, "no " + what + " within " + WAIT_SECONDS_MAX + " s");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
