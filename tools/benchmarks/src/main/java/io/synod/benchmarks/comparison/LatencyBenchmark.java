package io.synod.benchmarks.comparison;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.LoadSeries;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.benchmarks.latency.Latency;
import io.synod.benchmarks.latency.LatencyPicture;
import io.synod.benchmarks.latency.LatencyResults;
import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run latency}. */
@Command(name = "latency", description = {
        "Compares the latency of Synod and other replicated logs at fixed rates, and draws it.",
        "Each runs as three durable servers under one client, with values of 1 KiB. A latency counts from the moment at"
                + " which its value was due. The usual run takes 20 minutes. Needs root and iproute2 for the MTU of"
                + " Ethernet."
}, footer = "Options of 'synod up' may follow all others.")
public final class LatencyBenchmark extends ClusterBenchmark {

    static final Point TOP = new Point(100, 1_024);
    /** The window at a fixed rate is larger, so that a system can make up for a stall. */
    static final Point PACED = new Point(1_000, TOP.valueBytes());
    /** Each load has a new connection, which runs for so long before it is measured. */
    private static final Span SETTLING = Span.seconds(1);

    @Option(names = "--against", paramLabel = "jgroups|kafka|nats", split = ",", defaultValue = "jgroups,kafka,nats",
            description = "The peers. Default: ${DEFAULT-VALUE}.")
    private List<PeerSystem> peers = List.of();

    @Option(names = "--shares", paramLabel = "PERCENT", split = ",", defaultValue = "10,25,50,75",
            description = "The offered rates, in percent of Synod's top rate in the first turn. Default:"
                    + " ${DEFAULT-VALUE}.")
    private List<Integer> shares = List.of();

    @Option(names = "--turns", paramLabel = "N",
            description = "How often each system is started and measured. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Option(names = "--seconds", paramLabel = "N",
            description = "How long each rate is measured. Default: ${DEFAULT-VALUE}.")
    private int seconds = 10;

    @Option(names = "--warmup", paramLabel = "TIME",
            description = "How long each system is under load after its start, before it is measured. Default:"
                    + " ${DEFAULT-VALUE}.")
    private Span warmup = Span.seconds(30);

    @Option(names = "--picture", paramLabel = "FILE",
            description = "Where the SVG picture goes. Default: target/latency.svg.")
    private Path picture = Jvm.CHECKOUT.resolve("target/latency.svg");

    /** Synod's top rate in the first turn; 0 until then. All turns offer the same rates, or they had no median. */
    private double topPerSecond;

    @Override
    protected void check() {
        PeersBenchmark.require(!isInMemory(), "this comparison is of durable servers, so --memory is not possible");
        Ranges.within("--turns", turns, 1, TURNS_MAX);
        Ranges.within("--seconds", seconds, 1, 3_600);
        Ranges.within("--port-offset", portOffset(), 0, 50_000);
        PeersBenchmark.require(warmup.millis() >= 2_000, "--warmup must be 2s or more, not " + warmup);
        shares = shares.stream().map(share -> Ranges.within("--shares", share, 1, 200)).sorted().distinct().toList();
        PeersBenchmark.require(!peers.contains(PeerSystem.ETCD), "etcd has no client for a fixed rate");
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Path folder = picture.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder) || !Files.isWritable(folder) || Files.isDirectory(picture)) {
            throw new CommandFailure(ExitStatus.USAGE, "--picture cannot be written: " + picture);
        }
        peers = PeerSystem.installed(peers);
        List<String> systems = new ArrayList<>(List.of("Synod"));
        for (PeerSystem peer : peers) {
            systems.add(peer.label());
        }
        String setting = String.format(Locale.ROOT, "Three durable servers on one host, values of 1 KiB, MTU %,d",
                NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress()).getMTU());
        LatencyResults results = new LatencyResults(systems);
        try {
            for (int turn = 0; turn < turns; turn++) {
                for (int i = 0; i < systems.size(); i++) {
                    // Every second turn runs backwards, so that a machine whose speed drifts favours no system.
                    measure(testbed.directory(), turn % 2 == 0 ? i : systems.size() - 1 - i, results);
                }
            }
        } finally {
            if (topPerSecond > 0) {
                System.out.println(setting + ".\n\n" + results.toTables());
            }
            if (!results.rates().isEmpty()) {
                Files.writeString(picture, LatencyPicture.draw(results, setting));
                System.err.println("the picture is in " + picture);
            }
        }
    }

    private void measure(Path parent, int system, LatencyResults results) throws IOException, InterruptedException {
        try (Testbed testbed = new Testbed(parent)) {
            LoadSeries client = start(testbed, system);
            warm(client);
            Timing timing = new Timing(SETTLING, Span.seconds(seconds));
            Latency top = Latency.read(client.run(TOP, LoadGenerator.NO_RATE, timing));
            System.err.println(results.add(system, LoadGenerator.NO_RATE, top));
            if (topPerSecond == 0) {
                topPerSecond = top.perSecond();
            }
            for (int share : shares) {
                int rate = rate(topPerSecond * share / 100);
                System.err.println(results.add(system, rate, Latency.read(client.run(PACED, rate, timing))));
            }
        }
    }

    private LoadSeries start(Testbed testbed, int system) throws IOException, InterruptedException {
        if (system == 0) {
            BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3"), Jvm.asInProduction());
            return PeerSystem.startSynodClient(testbed, cluster);
        }
        PeerSystem peer = peers.get(system - 1);
        int port = PeerSystem.FIRST_PORT + portOffset();
        peer.start(testbed, port, Storage.DURABLE, testbed.directory());
        return peer.startClient(testbed, port, Storage.DURABLE);
    }

    /** A fixed rate makes smaller batches than a closed loop and runs other code, so both are warmed up. */
    private void warm(LoadSeries client) throws IOException, InterruptedException {
        Timing half = Timing.cold(warmup.times(0.5));
        double perSecond = Figure.read(client.run(TOP, LoadGenerator.NO_RATE, half)).perSecond();
        var _ = client.run(PACED, rate(perSecond / 2), half);
    }

    private static int rate(double perSecond) {
        return Math.clamp(Math.round(perSecond), 1, LoadGenerator.RATE_MAX);
    }
}
