package io.synod.benchmarks;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.benchmarks.load.LibraryTarget;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.property.Ranges;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run transports}. */
@Command(name = "transports", description = {
        "Compares the library when it is connected by URL and over UDP.",
        "The services have the JVM options of production. Each turn connects by URL to another learner."
})
final class TransportsBenchmark extends ClusterBenchmark {

    @Parameters(index = "0", arity = "0..1", paramLabel = "TURNS",
            description = "How often each load runs. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Option(names = "--points", paramLabel = "OUTSTANDINGxBYTES", split = ",",
            description = "The loads. Default: 1x64,100x64,1000x64,100x1024.")
    private List<Point> points = List.of(Point.of(1), Point.of(100), Point.of(1_000), new Point(100, 1_024));

    @Option(names = "--operation", paramLabel = "NAME",
            description = "append, keyed, call, read, lock or one-lock. Default: ${DEFAULT-VALUE}.")
    private String operation = "append";

    @Mixin
    private Timing timing = Timing.seconds(15, 5);

    @Override
    protected void check() {
        Ranges.within("TURNS", turns, 1, TURNS_MAX);
        timing.check();
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of(), Jvm.asInProduction());
        String all = Files.readString(cluster.data().resolve("url")).strip();
        List<PeerAddress> hosts = ConnectionString.parse(all).hosts();
        // The string lists the learners first, and then the client-services.
        List<String> urls = hosts.stream().limit(ClusterFile.read(cluster.file()).learnerAddresses().size())
                .map(host -> all.replaceFirst("(://(?:[^@]*@)?)[^?]*", "$1" + host)).toList();
        // Each learner must have compiled its code for both transports before the first turn.
        for (String url : urls) {
            var _ = load(testbed, points.getLast(), url);
        }
        var _ = load(testbed, points.getLast(), cluster.file());
        try (Results results = new Results(operation, "calls/s", "URL", "UDP")) {
            for (int turn = 0; turn < turns; turn++) {
                String url = urls.get(turn % urls.size());
                for (Point point : points) {
                    results.turn(point.toString(), () -> load(testbed, point, url),
                            () -> load(testbed, point, cluster.file()));
                }
            }
        }
    }

    private Figure load(Testbed testbed, Point point, Object cluster) throws IOException, InterruptedException {
        return testbed.load(Jvm.LIKE_BENCH, LibraryTarget.class.getName(), point, timing, cluster, operation);
    }
}
