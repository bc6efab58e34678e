package io.synod.benchmarks.cost;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.benchmarks.load.LibraryTarget;
import io.synod.protocol.SessionLimits;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run key-cost}. */
@Command(name = "key-cost", description = {
        "Compares appends with idempotency keys at two clusters, of which only one keeps old keys on disk.",
        "The library connects by URL. The warm-up lasts until the log's table of keys has overflowed."
})
public final class KeyCostBenchmark extends ClusterBenchmark {

    private static final int TURNS = 3;
    private static final int PORTS_APART = 20;

    @Option(names = "--points", paramLabel = "OUTSTANDINGxBYTES", split = ",",
            description = "The loads. Default: 1x64,32x64,1000x64.")
    private List<Point> points = List.of(Point.of(1), Point.of(32), Point.of(1_000));

    @Mixin
    private Timing timing = Timing.seconds(3, 2);

    @Override
    protected void check() {
        timing.check();
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        String with = warmed(testbed, 0, "24h");
        String without = warmed(testbed, PORTS_APART, "0");
        try (Results results = new Results("keyed appends", "calls/s", "with old keys", "without")) {
            for (int turn = 0; turn < TURNS; turn++) {
                for (Point point : points) {
                    results.turn(point.toString(), () -> load(testbed, point, with),
                            () -> load(testbed, point, without));
                }
            }
        }
    }

    /** Returns the URL of a new cluster. */
    private String warmed(Testbed testbed, int portOffset, String keptFor) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(Jvm.asInProduction());
        environment.put("PAXOS_LEARNER_KEYS_KEPT_FOR", keptFor);
        BenchCluster cluster = up(testbed, Jvm.CHECKOUT, portOffset, List.of(), environment);
        String url = cluster.url();
        for (double keys = 0; keys < SessionLimits.DEFAULT.keysMax();) {
            keys += load(testbed, Point.of(100), url).perSecond() * timing.duration().millis() / 1_000;
        }
        return url;
    }

    private Figure load(Testbed testbed, Point point, String url) throws IOException, InterruptedException {
        return testbed.load(Jvm.LIKE_BENCH, LibraryTarget.class.getName(), point, timing, url, "keyed");
    }
}
