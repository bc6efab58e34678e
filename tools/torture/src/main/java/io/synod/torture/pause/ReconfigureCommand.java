package io.synod.torture.pause;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.load.ClosedLoopLoad;
import io.synod.cli.load.generator.LoadStatistics;
import io.synod.cli.load.generator.LoadValues;
import io.synod.cli.remote.ClientProcess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.OnSignal;
import io.synod.cli.shared.Progress;
import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.cluster.ClientNode;
import io.synod.cluster.ClusterFile;
import io.synod.protocol.NodeType;
import io.synod.torture.cluster.OwnCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code synod reconfigure} measures what a change of acceptors costs under load, and what a failover costs. The help
 * does not list it.
 */
@Command(
        name = "reconfigure",
        hidden = true,
        description = {
                "Adds and removes acceptors of a temporary cluster under load. Measures how long delivery pauses and "
                        + "when throughput recovers. For comparison, it measures kills of the leader too.",
                "The exit status is 0 only if no value was refused or lost."
        })
public final class ReconfigureCommand implements Callable<Integer> {

    /** Something that is done under load. */
    @FunctionalInterface
    private interface Disturbance {
        void happen() throws Exception;
    }

    /** An acceptor that comes or goes. */
    private record Change(int acceptor, boolean member) {
        @Override
        public String toString() {
            return (member ? "add" : "remove") + " acceptor " + acceptor;
        }
    }

    private static final List<String> PROPERTIES = List.of("paxos.learner.can-trim=true");
    private static final List<Change> CHANGES =
            List.of(new Change(3, true), new Change(4, true), new Change(4, false), new Change(3, false));
    private static final long WAIT_SECONDS_MAX = 60;
    private static final Duration CHANGE_MAX = Duration.ofSeconds(WAIT_SECONDS_MAX);
    private static final long LOOK_MILLIS = 5;
    private static final long AFTERWARDS_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final int VALUE_BYTES = 64;
    private static final long WINDOW_BYTES = 16L << 20;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "3",
            description = "How many times to kill the leader before the acceptors change. Default: ${DEFAULT-VALUE}.")
    private int kills;

    @Option(names = {"-o", "--outstanding"}, paramLabel = "N", defaultValue = "1000",
            description = "How many values may be in flight at a time. Default: ${DEFAULT-VALUE}.")
    private int outstanding;

    @Option(names = "--warmup", paramLabel = "TIME", converter = Durations.class,
            description = "How long the load runs before the first measurement. Default: 15s.")
    private Duration warmup = Duration.ofSeconds(15);

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Progress progress = new Progress(spec.commandLine().getErr(), Progress.isTerminal());
        OwnCluster cluster = OwnCluster.prepare("reconfigure", 3, 2, 1, PROPERTIES, progress);
        LoadStatistics statistics = new LoadStatistics(1);
        try (OnSignal _ = OnSignal.undo(cluster::close); OwnCluster running = cluster) {
            running.startAll(WAIT_SECONDS_MAX);
            measure(running, statistics);
        }
        cluster.delete();
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "%d values delivered, %d refused, %d lost%n", statistics.delivered(),
                statistics.refused(), statistics.lost());
        out.flush();
        return (statistics.refused() + statistics.lost() == 0 ? ExitStatus.OK : ExitStatus.FAILED).code();
    }

    private void measure(OwnCluster cluster, LoadStatistics statistics) throws InterruptedException {
        ClusterFile file = cluster.file();
        ClientSettings settings = file.clientSettings().withWindow(outstanding, WINDOW_BYTES).withLocates(false);
        LoadValues values = new LoadValues(VALUE_BYTES, false, 1, outstanding);
        try (ClientProcess process = ClientProcess.start(file, new ClosedLoopLoad(
                new Client(settings, ClientNode.newRandom()), statistics, outstanding, values, (_, _) -> {}))) {
            FailoverCommand.awaitMore(statistics);
            TimeUnit.NANOSECONDS.sleep(warmup.toNanos());
            for (int i = 0; i < kills; i++) {
                measure("leader killed", () -> FailoverCommand.end(cluster, cluster::kill, statistics), process,
                        statistics);
            }
            for (Change change : CHANGES) {
                measure(change.toString(), () -> make(cluster, change), process, statistics);
            }
        }
    }

    private void measure(String name, Disturbance disturbance, ClientProcess process, LoadStatistics statistics)
            throws InterruptedException {
        FutureTask<Void> task = new FutureTask<>(() -> {
            disturbance.happen();
            return null;
        });
        Thread.ofPlatform().name("disturbance").daemon().start(task);
        DeliveryTrace trace = new DeliveryTrace();
        long doneNanos = 0;
        for (long now = System.nanoTime(); doneNanos == 0 || now - doneNanos < AFTERWARDS_NANOS; now =
                System.nanoTime()) {
            process.requireAlive();
            trace.add(now, statistics.delivered());
            doneNanos = doneNanos == 0 && task.isDone() ? now : doneNanos;
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
        try {
            task.get();
        } catch (ExecutionException e) {
            throw new CommandFailure(ExitStatus.FAILED, name + ": " + e.getCause(), e);
        }
        PrintWriter out = spec.commandLine().getOut();
        long backNanos = trace.backNanos();
        out.printf(Locale.ROOT, "%-20s nothing delivered for %5.0f ms, throughput back after %s%n", name,
                trace.pauseNanos() / 1e6,
                backNanos == Long.MAX_VALUE ? "never" : "%.1f s".formatted(backNanos / 1e9));
        out.flush();
    }

    private static void make(OwnCluster cluster, Change change) throws InterruptedException {
        ServiceName acceptor = new ServiceName(NodeType.ACCEPTOR, change.acceptor);
        if (!change.member) {
            cluster.leave(acceptor, cluster.changeMembers(acceptor, false, CHANGE_MAX));
            return;
        }
        cluster.join(acceptor);
        long end = System.nanoTime() + CHANGE_MAX.toNanos();
        while (true) {
            try {
                cluster.changeMembers(acceptor, true, CHANGE_MAX);
                return;
            } catch (CommandFailure e) {
                // The cluster refuses the change until the new acceptor has started.
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        }
    }
}
