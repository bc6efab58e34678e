package io.synod.benchmarks.comparison;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.LoadSeries;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run peers}. */
@Command(name = "peers", description = {
        "Compares Synod with other replicated logs.",
        "Each runs as three servers under one client; Synod sealed, with the JVM options of production. The usual run"
                + " takes a quarter of an hour."
})
public final class PeersBenchmark extends ClusterBenchmark {

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    @Option(names = "--against", paramLabel = "jgroups|kafka|nats", split = ",", defaultValue = "jgroups",
            description = "The peers. Default: ${DEFAULT-VALUE}. A peer whose server is not on the path is left out.")
    private List<PeerSystem> peers = List.of();

    @Option(names = "--points", paramLabel = "OUTSTANDINGxBYTES", split = ",",
            defaultValue = "1x64,10x64,100x64,1000x64,100x1024", description = "The loads. Default: ${DEFAULT-VALUE}.")
    private List<Point> points = List.of();

    @Option(names = "--storage", paramLabel = "memory|durable", split = ",", defaultValue = "memory,durable",
            description = "Where values are kept. Default: ${DEFAULT-VALUE}.")
    private List<Storage> storages = List.of();

    @Option(names = "--turns", paramLabel = "N",
            description = "How often each system is started and measured, one after the other. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Option(names = "--seconds", paramLabel = "N",
            description = "How long each point is under load, of which the last two thirds are measured."
                    + " Default: ${DEFAULT-VALUE}.")
    private int seconds = 15;

    @Override
    protected void check() {
        require(!isInMemory(), "the peers must know the storage: write --storage memory");
        Ranges.within("--turns", turns, 1, TURNS_MAX);
        Ranges.within("--seconds", seconds, 1, 3_600);
        Ranges.within("--port-offset", portOffset(), 0, 50_000);
        require(!peers.contains(PeerSystem.ETCD), "etcd has no client that appends");
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new CommandFailure(ExitStatus.USAGE, problem);
        }
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        peers = PeerSystem.installed(peers);
        List<String> columns = new ArrayList<>(List.of("Synod"));
        for (PeerSystem peer : peers) {
            columns.add(peer.label());
        }
        try (Results results =
                new Results("storage | bytes | outstanding", "values/s", columns.toArray(String[]::new))) {
            for (int turn = 0; turn < turns; turn++) {
                for (Storage storage : storages) {
                    measureSynod(testbed.directory(), storage, results);
                    for (int i = 0; i < peers.size(); i++) {
                        measurePeer(testbed.directory(), peers.get(i), storage, results, i + 1);
                    }
                }
            }
        }
    }

    private void measureSynod(Path parent, Storage storage, Results results) throws IOException, InterruptedException {
        try (Testbed testbed = new Testbed(parent)) {
            BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, storage.upOptions(), Jvm.asInProduction());
            measure(PeerSystem.startSynodClient(testbed, cluster), storage, results, 0);
        }
    }

    private void measurePeer(Path parent, PeerSystem peer, Storage storage, Results results, int column)
            throws IOException, InterruptedException {
        boolean usesSharedMemory = storage == Storage.MEMORY && Files.isWritable(SHARED_MEMORY);
        try (Testbed testbed = new Testbed(usesSharedMemory ? SHARED_MEMORY : parent)) {
            int port = PeerSystem.FIRST_PORT + portOffset();
            peer.start(testbed, port, storage, testbed.directory());
            measure(peer.startClient(testbed, port, storage), storage, results, column);
        }
    }

    private void measure(LoadSeries client, Storage storage, Results results, int column)
            throws IOException, InterruptedException {
        Span third = Span.seconds(seconds).times(1 / 3.0);
        Timing timing = new Timing(third, third.times(2));
        // Servers begin with code that is not compiled yet. One client appends at all points and warms up once.
        var _ = client.run(Point.BUSY, LoadGenerator.NO_RATE, timing);
        for (Point point : points) {
            results.add(storage + " | " + point.valueBytes() + " | " + point.outstanding(), column,
                    Figure.read(client.run(point, LoadGenerator.NO_RATE, timing)));
        }
    }
}
