package io.synod.benchmarks;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import io.synod.benchmarks.load.FloorTarget;
import io.synod.benchmarks.load.PostTarget;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run limits}. */
@Command(name = "limits", description = {
        "Compares a cluster with what this machine allows.",
        "The floor of 'synod bench' is processes that only seal, send and sync the same bytes. The floor of POST"
                + " is the same service answering without the cluster. It also measures the start, the first seconds"
                + " and memory. For Linux."
})
final class LimitsBenchmark extends ClusterBenchmark {

    private static final List<Point> POINTS =
            List.of(Point.of(1_000), new Point(100, 1_024), Point.of(100), Point.of(10), Point.of(1));
    /** The datagram of one value of 64 bytes. */
    private static final Point PING = new Point(1, 116);
    private static final Pattern SECOND = Pattern.compile("(?m)^ *\\d+ s +([\\d,]+) values/s");
    /** In a thread's {@code stat} of Linux: the name of a compiler, and its ticks in user and kernel mode. */
    private static final Pattern COMPILER = Pattern.compile("\\(C[12] Compiler[^)]*\\)(?: \\S+){11} (\\d+) (\\d+)");
    private static final int TICK_MILLIS = 10;

    @Parameters(index = "0", arity = "0..1", paramLabel = "TURNS",
            description = "How often each load runs. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Parameters(index = "1", arity = "0..1", paramLabel = "memory|durable",
            description = "The storage. Default: ${DEFAULT-VALUE}.")
    private Storage storage = Storage.DURABLE;

    @Option(names = "--first-seconds", paramLabel = "TIME",
            description = "How long a new cluster, and at the end a new client, is watched. Default: ${DEFAULT-VALUE}.")
    private Span firstSeconds = Span.seconds(30);

    @Mixin
    private Timing timing = Timing.seconds(8, 4);

    @Override
    protected void check() {
        Ranges.within("TURNS", turns, 0, TURNS_MAX);
        Ranges.positive("--first-seconds", firstSeconds.toDuration());
        timing.check();
        if (isInMemory()) {
            throw new CommandFailure(ExitStatus.USAGE, "the floor must know the storage: write 'memory' after TURNS");
        }
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, storage.upOptions(), Map.of());
        System.out.println(cluster.startLine());
        printMemory(cluster, "idle");
        printFirstSeconds(cluster, "the cluster");
        try (Results results = new Results("load", "values/s", "Synod", "floor")) {
            for (int turn = 0; turn < turns; turn++) {
                for (Point point : POINTS) {
                    results.turn(point.toString(), () -> cluster.bench(point, timing),
                            () -> floor(testbed, point, storage, "whole"));
                }
                if (storage == Storage.DURABLE) {
                    results.add("bare ping without syncs", 1, floor(testbed, PING, Storage.MEMORY, "bare"));
                    results.add("bare ping with syncs", 1, floor(testbed, PING, Storage.DURABLE, "bare"));
                    measureHttp(testbed, cluster.http("client-0"), results, turn == 0);
                }
            }
        }
        System.out.println();
        printMemory(cluster, "after all loads");
        printFirstSeconds(cluster, "a new client");
    }

    private Figure floor(Testbed testbed, Point point, Storage of, String extent)
            throws IOException, InterruptedException {
        return testbed.load(Jvm.LIKE_A_SERVICE, FloorTarget.class.getName(), point, timing, testbed.directory(), of,
                extent);
    }

    private void measureHttp(Testbed testbed, String service, Results results, boolean isCold)
            throws IOException, InterruptedException {
        String post = PostTarget.class.getName();
        if (isCold) {
            testbed.load(Jvm.LIKE_A_SERVICE, post, Point.of(100),
                    new Timing(timing.warmup().times(3), timing.duration()), service, "POST");
        }
        for (int connections : List.of(100, 10, 1)) {
            Point point = Point.of(connections);
            results.turn("POST by " + connections,
                    () -> testbed.load(Jvm.LIKE_A_SERVICE, post, point, timing, service, "POST"),
                    () -> testbed.load(Jvm.LIKE_A_SERVICE, post, point, timing, service, "OPTIONS"));
        }
    }

    private static void printMemory(BenchCluster cluster, String when) throws IOException {
        StringBuilder line = new StringBuilder("MB resident (with shared pages divided), " + when + ":");
        for (String service : cluster.services().keySet()) {
            line.append(" " + service + " " + cluster.megabytes(service, "Rss") + " ("
                    + cluster.megabytes(service, "Pss") + ")");
        }
        System.out.println(line);
    }

    private void printFirstSeconds(BenchCluster cluster, String of) throws IOException, InterruptedException {
        long compiledBefore = compilerMillis(cluster);
        Child bench = cluster.startBench(Point.of(100), Timing.cold(firstSeconds));
        bench.await(firstSeconds);
        String thousands = SECOND.matcher(bench.errors()).results()
                .map(second -> String.valueOf(Long.parseLong(second.group(1).replace(",", "")) / 1_000))
                .collect(Collectors.joining(" "));
        System.out.println("thousand values in each of the first seconds of " + of + ", 100x64: " + thousands
                + "; the services compiled for " + (compilerMillis(cluster) - compiledBefore) + " ms\n");
    }

    private static long compilerMillis(BenchCluster cluster) throws IOException {
        long ticks = 0;
        for (long pid : cluster.services().values()) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
                for (Path thread : threads) {
                    ticks += compilerTicks(thread);
                }
            }
        }
        return ticks * TICK_MILLIS;
    }

    private static long compilerTicks(Path thread) {
        try {
            Matcher stat = COMPILER.matcher(Files.readString(thread.resolve("stat")));
            return stat.find() ? Long.parseLong(stat.group(1)) + Long.parseLong(stat.group(2)) : 0;
        } catch (IOException _) {
            // The thread has ended since it was listed.
            return 0;
        }
    }
}
