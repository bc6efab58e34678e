package io.synod.benchmarks.reading;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.benchmarks.reading.StreamWriters.Outcome;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run subscribers}. */
@Command(name = "subscribers", description = {
        "Measures what a replayed event costs a learner through each door, and what subscribers cost writers.",
        "The writers append to streams through the library, in turns with and without the subscribers."
})
public final class SubscribersBenchmark extends ClusterBenchmark {

    private static final byte[] GREETING = new byte[1];

    /** What a subscriber reads, and how. */
    enum Kind {
        QUIET,
        LIBRARY,
        JSON,
        BINARY
    }

    /** The outcomes of one number of writers in one turn. */
    private record OutcomePair(Outcome subscribed, Outcome without) {}

    @Option(names = "--count", paramLabel = "N",
            description = "How many subscribe; 0 measures only replays. Default: ${DEFAULT-VALUE}.")
    private int count = 2_000;

    @Option(names = "--kinds", paramLabel = "KIND", split = ",", defaultValue = "quiet,library",
            description = "quiet: each follows a quiet stream at the first learner, by a WebSocket with progress."
                    + " library: each follows a quiet stream by a reader of the library. json, binary: each follows"
                    + " all values at the first learner. Default: ${DEFAULT-VALUE}.")
    private List<Kind> kinds = List.of();

    @Option(names = "--writers", paramLabel = "N", split = ",", defaultValue = "1,100",
            description = "How many appends are under way. Default: ${DEFAULT-VALUE}.")
    private List<Integer> writers = List.of();

    @Option(names = "--events", paramLabel = "N",
            description = "How many events a replay has; 0 measures no replays. Default: ${DEFAULT-VALUE}.")
    private int events = 100_000;

    @Option(names = "--turns", paramLabel = "N",
            description = "How often each figure is measured. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Mixin
    private Timing timing = Timing.seconds(1, 2);

    private final ServiceCalls calls = ServiceCalls.plain();

    @Override
    protected void check() {
        Ranges.atLeast("--count", count, 0);
        Ranges.atLeast("--events", events, 0);
        writers.forEach(number -> Ranges.atLeast("--writers", number, 1));
        Ranges.within("--turns", turns, 1, TURNS_MAX);
        timing.check();
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = up(testbed);
        String learner = cluster.http(cluster.learner());
        try (Synod synod = Synod.connect(cluster.file())) {
            Log<byte[]> log = synod.log(Codec.BYTES);
            for (int number : writers) {
                StreamWriters.run(log, number, new Timing(timing.warmup().times(5), timing.warmup()));
            }
            if (events > 0) {
                ProcessHandle process = ProcessHandle.of(cluster.pid(cluster.learner())).orElseThrow();
                new ReplayCosts(calls, learner, process, log, events).print(turns);
            }
            if (count > 0) {
                compare(log, learner);
            }
        }
    }

    private void compare(Log<byte[]> log, String learner) throws IOException, InterruptedException {
        Map<String, List<OutcomePair>> rows = new LinkedHashMap<>();
        try {
            for (Kind kind : kinds) {
                for (int turn = 0; turn < turns; turn++) {
                    // Every second turn runs backwards, so that a machine whose speed drifts favours neither side.
                    List<Outcome> before = turn % 2 == 0 ? write(log) : List.of();
                    List<Outcome> subscribed = writeWithSubscribers(log, learner, kind);
                    List<Outcome> without = turn % 2 == 0 ? before : write(log);
                    for (int i = 0; i < writers.size(); i++) {
                        String row = kind.name().toLowerCase(Locale.ROOT) + " | " + writers.get(i);
                        OutcomePair both = new OutcomePair(subscribed.get(i), without.get(i));
                        System.err.println(line(row, List.of(both)));
                        rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(both);
                    }
                }
            }
        } finally {
            System.out.printf(Locale.ROOT, "| %,d subscribers | writers | values/s | without | ratio | p50, µs"
                    + " | without | ratio | p99, µs | without | ratio |%n%s|%n", count, "|---".repeat(11));
            rows.forEach((row, all) -> System.out.println(line(row, all)));
        }
    }

    private static String line(String row, List<OutcomePair> turns) {
        return "| " + row + " |" + cells(turns, Outcome::perSecond) + cells(turns, Outcome::p50Micros)
                + cells(turns, Outcome::p99Micros);
    }

    /** Returns the medians of a figure with and without subscribers, and the median of the turns' ratios. */
    private static String cells(List<OutcomePair> turns, ToDoubleFunction<Outcome> figure) {
        ToDoubleFunction<OutcomePair> subscribed = turn -> figure.applyAsDouble(turn.subscribed());
        ToDoubleFunction<OutcomePair> without = turn -> figure.applyAsDouble(turn.without());
        return String.format(Locale.ROOT, " %,.0f | %,.0f | %.2f |", Results.median(turns, subscribed),
                Results.median(turns, without),
                Results.median(turns, turn -> subscribed.applyAsDouble(turn) / without.applyAsDouble(turn)));
    }

    private List<Outcome> write(Log<byte[]> log) throws InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        for (int number : writers) {
            outcomes.add(StreamWriters.run(log, number, timing));
        }
        return outcomes;
    }

    private List<Outcome> writeWithSubscribers(Log<byte[]> log, String learner, Kind kind)
            throws IOException, InterruptedException {
        List<CountingReader> readers = new ArrayList<>();
        try {
            Position from = log.append(GREETING).join();
            for (int i = 0; i < count; i++) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                readers.add(switch (kind) {
                    case QUIET -> CountingReader.toStream(calls, learner, "quiet-" + i);
                    case LIBRARY -> CountingReader.of(log.stream("quiet-" + i).follow(from));
                    case JSON -> CountingReader.toAll(calls, learner, CountingReader.Frames.JSON, "latest");
                    case BINARY -> CountingReader.toAll(calls, learner, CountingReader.Frames.BINARY, "latest");
                });
            }
            greet(log, readers);
            // The code that has served the handshakes is still being compiled.
            Thread.sleep(timing.warmup().toDuration());
            List<Outcome> outcomes = write(log);
            readers.stream().map(CountingReader::ended).filter(Objects::nonNull).distinct()
                    .forEach(why -> System.out.println("a subscription has ended early: " + why));
            return outcomes;
        } finally {
            readers.forEach(CountingReader::close);
        }
    }

    /** Sends each subscriber a value, so that no subscriber is counted that does not follow the log. */
    private static void greet(Log<byte[]> log, List<CountingReader> readers) throws IOException, InterruptedException {
        for (int i = 0; i < readers.size(); i++) {
            // A failed append shows as a subscriber without a value.
            var _ = log.append(Append.of(GREETING).to("quiet-" + i));
        }
        for (CountingReader reader : readers) {
            reader.awaitValues(1);
        }
    }
}
