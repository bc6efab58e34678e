package io.synod.benchmarks.cost;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run idle}. */
@Command(name = "idle", description = {
        "Shows the processor time and the wake-ups of three idle replicas, by thread, and their memory.",
        "The replicas have the JVM options of production. They take a load, rest for the warm-up, and are then"
                + " measured. Needs Linux."
})
public final class IdleBenchmark extends ClusterBenchmark {

    /** A thread is listed if it takes at least this share of a core. */
    private static final double LISTED_SHARE_MIN = 0.000_05;

    /** What a thread has used. Each time that the thread gets a processor counts as a wake-up. */
    private record Use(String thread, long nanos, long wakeUps) {

        Use plus(Use other) {
            return new Use(thread, nanos + other.nanos, wakeUps + other.wakeUps);
        }

        Use minus(Use other) {
            return new Use(thread, nanos - other.nanos, wakeUps - other.wakeUps);
        }
    }

    /** The process's time also includes the threads that have ended. */
    private record Reading(long atNanos, long processNanos, Map<Path, Use> threads) {}

    @Option(names = "--load", paramLabel = "TIME",
            description = "How long the replicas take values first; 0s for replicas that never had any. Default:"
                    + " ${DEFAULT-VALUE}.")
    private Span load = Span.seconds(5);

    @Mixin
    private Timing timing = Timing.seconds(20, 20);

    @Override
    protected void check() {
        timing.check();
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3"), Jvm.asInProduction());
        cluster.warm(Point.of(1), load);
        Thread.sleep(timing.warmup().toDuration());
        Map<String, Reading> before = read(cluster);
        Thread.sleep(timing.duration().toDuration());
        System.out.println("| service | thread | percent of a core | wake-ups/s |");
        System.out.println("|---|---|---|---|");
        read(cluster).forEach((service, after) -> print(service, before.getOrDefault(service, after), after));
        System.out.println("\n| service |" + Footprint.HEAD + "\n|---|---|---|---|---|");
        for (Map.Entry<String, Long> service : cluster.services().entrySet()) {
            System.out.println("| " + service.getKey() + " |" + Footprint.cells(testbed, service.getValue()));
        }
    }

    private static Map<String, Reading> read(BenchCluster cluster) throws IOException {
        Map<String, Reading> readings = new TreeMap<>();
        for (Map.Entry<String, Long> service : cluster.services().entrySet()) {
            long nanos = ProcessHandle.of(service.getValue()).flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow(() -> new IOException(service.getKey() + " has ended")).toNanos();
            readings.put(service.getKey(), new Reading(System.nanoTime(), nanos, threads(service.getValue())));
        }
        return readings;
    }

    private static Map<Path, Use> threads(long pid) throws IOException {
        Map<Path, Use> threads = new HashMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    String[] figures = Files.readString(task.resolve("schedstat")).strip().split(" ", -1);
                    threads.put(task, new Use(Files.readString(task.resolve("comm")).strip(),
                            Long.parseLong(figures[0]), Long.parseLong(figures[2])));
                } catch (NoSuchFileException e) {
                    // The thread has just ended. Its time is still part of the process's time.
                }
            }
        }
        return threads;
    }

    private static void print(String service, Reading before, Reading after) {
        double nanos = (double) (after.atNanos - before.atNanos);
        Map<String, Use> byName = new HashMap<>();
        after.threads.forEach((task, use) -> byName.merge(use.thread,
                use.minus(before.threads.getOrDefault(task, new Use(use.thread, 0, 0))), Use::plus));
        Use all = new Use("**all**", after.processNanos - before.processNanos,
                byName.values().stream().mapToLong(Use::wakeUps).sum());
        Stream<Use> listed = byName.values().stream().filter(use -> use.nanos >= LISTED_SHARE_MIN * nanos)
                .sorted(Comparator.comparingLong(Use::nanos).reversed());
        Stream.concat(Stream.of(all), listed).forEach(use -> System.out.printf(Locale.ROOT,
                "| %s | %s | %.2f | %.1f |%n", service, use.thread, 100.0 * use.nanos / nanos,
                1e9 * use.wakeUps / nanos));
    }
}
