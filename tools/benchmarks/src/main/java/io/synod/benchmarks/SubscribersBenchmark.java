package io.synod.benchmarks;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.Ranges;
import io.synod.cluster.ServiceCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run subscribers}. */
@Command(name = "subscribers", description = {
        "Measures what subscribers of a learner receive and cost.",
        "They read its WebSocket while 'synod bench' loads the cluster. For Linux."
})
final class SubscribersBenchmark extends ClusterBenchmark {

    @Parameters(index = "0", paramLabel = "COUNT", description = "How many subscribe.")
    private int count;

    @Parameters(index = "1", paramLabel = "binary|json|idle",
            description = "What they read; idle ones are sent nothing.")
    private String kind = "";

    @Parameters(index = "2", paramLabel = "OUTSTANDING", description = "Values under way.")
    private int outstanding;

    @Option(names = "--turns", paramLabel = "N",
            description = "Loads with and without them. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Mixin
    private Timing timing = Timing.seconds(2, 10);

    private final ServiceCalls calls = ServiceCalls.plain();

    @Override
    protected void check() {
        Ranges.atLeast("COUNT", count, 1);
        Ranges.atLeast("OUTSTANDING", outstanding, 1);
        Ranges.within("--turns", turns, 1, TURNS_MAX);
        timing.check();
        if (!List.of("binary", "json", "idle").contains(kind)) {
            throw new CommandFailure(ExitStatus.USAGE, "no such kind of subscriber: " + kind + " (binary, json, idle)");
        }
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Point point = Point.of(outstanding);
        BenchCluster cluster = up(testbed);
        cluster.warm(point, timing.warmup().times(15));
        try (Results results = new Results("load", "values/s", "subscribed", "without")) {
            for (int turn = 0; turn < turns; turn++) {
                results.turn(point.toString(), () -> subscribed(cluster, point), () -> cluster.bench(point, timing));
            }
            System.out.println();
        }
    }

    private Figure subscribed(BenchCluster cluster, Point point) throws IOException, InterruptedException {
        String learner = cluster.learner();
        long megabytesBefore = cluster.megabytes(learner, "Rss");
        List<CountingReader> subscriptions = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                subscriptions.add(subscribe(cluster.http(learner)));
            }
            // The first line of bench comes a second after its warm-up, and is the sign to begin counting.
            Child bench =
                    cluster.startBench(point, new Timing(timing.warmup(), timing.duration().plus(Span.seconds(1))));
            bench.awaitText("values/s");
            long[] before = subscriptions.stream().mapToLong(CountingReader::values).toArray();
            Thread.sleep(timing.duration().toDuration());
            DoubleSummaryStatistics rates = IntStream.range(0, count)
                    .mapToDouble(i -> (subscriptions.get(i).values() - before[i]) * 1e3 / timing.duration().millis())
                    .summaryStatistics();
            System.out.printf(Locale.ROOT,
                    "received %,.0f values/s together, each %,.0f to %,.0f; the learner grew from %d to %d MB%n",
                    rates.getSum(), rates.getMin(), rates.getMax(), megabytesBefore, cluster.megabytes(learner, "Rss"));
            subscriptions.stream().map(CountingReader::ended).filter(Objects::nonNull).distinct()
                    .forEach(why -> System.out.println("ended: " + why));
            return Figure.read(bench.await(Span.NONE));
        } finally {
            subscriptions.forEach(CountingReader::close);
        }
    }

    private CountingReader subscribe(String learner) {
        return kind.equals("idle")
                ? CountingReader.idle(calls, learner)
                : CountingReader.toAll(calls, learner, CountingReader.Frames.valueOf(kind.toUpperCase(Locale.ROOT)));
    }
}
