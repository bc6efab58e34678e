package io.synod.benchmarks.storage;

import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeView;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Progress;
import io.synod.cluster.http.ServiceCalls;
import io.synod.file.StoreFiles;
import io.synod.learner.view.LearnerView;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run scale}. */
@Command(name = "scale", description = {
        "Grows the log of one durable replica from size to size, and measures what an operator waits for at each.",
        "The disk needs room for the largest store twice."
})
public final class ScaleBenchmark extends TestbedBenchmark {

    private static final String REPLICA = "replica-0";
    private static final int PORT_OFFSET = 3_000;
    private static final int MEASURED_READS = 1_000;
    private static final double GIGABYTES_MIN = 0.1;
    private static final Span STEP_MAX = Span.seconds(3_600);
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(200);

    @FunctionalInterface
    private interface Condition {
        boolean holds() throws IOException;
    }

    @Option(names = "--gigabytes", paramLabel = "GB", split = ",", defaultValue = "2,20",
            description = "The sizes, in GB of events and in rising order. Default: ${DEFAULT-VALUE}.")
    private List<Double> gigabytes = new ArrayList<>();

    @Option(names = "--warmup", paramLabel = "TIME",
            description = "How long other streams are read before the measured ones. Default: ${DEFAULT-VALUE}.")
    private Span warmup = Span.seconds(10);

    private final Progress progress = new Progress(new PrintWriter(System.err, true, StandardCharsets.UTF_8), false);
    private final Map<String, List<String>> rows = new LinkedHashMap<>();
    private int step;

    @Override
    protected void check() {
        if (!gigabytes.stream().filter(size -> size >= GIGABYTES_MIN).distinct().sorted().toList().equals(gigabytes)) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--gigabytes is " + gigabytes + "; must be rising sizes of at least " + GIGABYTES_MIN);
        }
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        List<Long> sizes = gigabytes.stream().map(size -> Math.round(size * 1e9)).toList();
        GrowingLog growing = new GrowingLog(sizes);
        BenchCluster cluster =
                testbed.up(Jvm.CHECKOUT, PORT_OFFSET, List.of("--replicas", "1", "--retention", "unlimited"), Map.of());
        try {
            for (step = 0; step < sizes.size(); step++) {
                try (Synod synod = Synod.connect(cluster.file(), Map.of("paxos.client.deadline", "120s"))) {
                    fill(cluster, growing, synod.log(Codec.BYTES), sizes.get(step));
                    read(synod.log(Codec.BYTES));
                    countFiles(cluster);
                    erase(cluster, synod.log(Codec.BYTES));
                }
                backUpAndRestore(cluster, testbed.directory().resolve("backup"));
                addMember(cluster);
            }
        } finally {
            System.out.println(gigabytes.stream().map(size -> size + " GB")
                    .collect(Collectors.joining(" | ", "| | ", " |\n")) + "|---".repeat(sizes.size() + 1) + "|");
            rows.forEach((name, cells) -> System.out.println("| " + name + " | " + String.join(" | ", cells) + " |"));
        }
    }

    private void fill(BenchCluster cluster, GrowingLog growing, Log<byte[]> log, long size)
            throws IOException, InterruptedException {
        // The first question about streams starts the index, which then grows with the log as it does in use.
        await("the index", () -> isIndexed(cluster));
        long before = growing.bytes().get();
        long begunNanos = System.nanoTime();
        try (var _ = progress.during("filling", growing.bytes(), size)) {
            growing.growTo(step, log);
        }
        await("the index", () -> isIndexed(cluster));
        report("filling and indexing, MB/s", "%,.0f", (size - before) / 1e6 / secondsSince(begunNanos));
    }

    private void read(Log<byte[]> log) {
        List<String> probes = IntStream.range(0, GrowingLog.PROBES).mapToObj(number -> GrowingLog.probe(step, number))
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> measured = probes.subList(0, MEASURED_READS);
        List<String> warming = probes.subList(MEASURED_READS, probes.size());
        // The events of successive probes lie close together, which would flatter a cache.
        Collections.shuffle(measured, new Random(1));
        Collections.shuffle(warming, new Random(1));
        long begunNanos = System.nanoTime();
        for (int number = 0; secondsSince(begunNanos) * 1e3 < warmup.millis(); number++) {
            ErasureBenchmark.requireValues(log, warming.get(number % warming.size()), GrowingLog.EVENTS_A_STREAM);
        }
        double[] millis = measured.stream().mapToDouble(stream -> {
            long askedNanos = System.nanoTime();
            ErasureBenchmark.requireValues(log, stream, GrowingLog.EVENTS_A_STREAM);
            return secondsSince(askedNanos) * 1e3;
        }).sorted().toArray();
        report("stream read, median, ms", "%.2f", millis[millis.length / 2]);
        report("stream read, p99, ms", "%.2f", millis[millis.length * 99 / 100]);
    }

    private void countFiles(BenchCluster cluster) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + cluster.pid(REPLICA) + "/fd"))) {
            report("open files", "%,d", open.count());
        }
        report("on disk, MB", "%,.0f", StoreFiles.bytesBelow(cluster.data().resolve("store")) / 1e6);
    }

    private void erase(BenchCluster cluster, Log<byte[]> log) throws IOException, InterruptedException {
        String stream = GrowingLog.probe(step, GrowingLog.PROBES / 2);
        time("erasure", cluster, "erase", stream, "--yes", "--wait");
        ErasureBenchmark.requireValues(log, stream, 0);
    }

    /** The restored cluster takes the place of the original, so that the disk never has the log three times. */
    private void backUpAndRestore(BenchCluster cluster, Path backup) throws IOException, InterruptedException {
        time("first backup", cluster, "backup", backup);
        report("the backup, MB", "%,.0f", StoreFiles.bytesBelow(backup) / 1e6);
        cluster.start("submit", "one more").await(STEP_MAX);
        time("update by one value", cluster, "backup", backup);
        time("update with nothing new", cluster, "backup", backup);
        cluster.stop();
        time("start", cluster, "up", "--timeout", 600);
        time("update after the start", cluster, "backup", backup);
        long values = learner(cluster, REPLICA).values();
        cluster.stop();
        time("check of the backup", cluster, "backup", "--verify", backup);
        StoreFiles.deleteTree(cluster.data());
        time("restore", cluster, "restore", backup, "--port-offset", PORT_OFFSET);
        if (learner(cluster, REPLICA).values() != values) {
            throw new IOException("the restored log has another number of values than " + values);
        }
        long begunNanos = System.nanoTime();
        await("the index", () -> isIndexed(cluster));
        report("index after the restore, s", "%.1f", secondsSince(begunNanos));
        StoreFiles.deleteTree(backup);
    }

    private void addMember(BenchCluster cluster) throws IOException, InterruptedException {
        int id = step + 1;
        String added = "replica-" + id;
        long last = learner(cluster, REPLICA).delivered();
        long begunNanos = System.nanoTime();
        cluster.start("members", "add", "replica", id, "--deadline", STEP_MAX).await(STEP_MAX);
        await("the new member", () -> learner(cluster, added).held() >= last);
        report("new member, s", "%.1f", secondsSince(begunNanos));
        if (step + 1 < gigabytes.size()) {
            cluster.start("members", "remove", "replica", id).await(STEP_MAX);
            try (Stream<Path> stores = Files.list(cluster.data().resolve("store"))) {
                for (Path store : stores.filter(path -> path.getFileName().toString().contains(added)).toList()) {
                    StoreFiles.deleteTree(store);
                }
            }
        }
    }

    private static boolean isIndexed(BenchCluster cluster) throws IOException {
        JsonCalls.Response response = get(cluster, REPLICA, "/api/streams?limit=1");
        if (!response.isOk() && response.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
            throw new IOException(REPLICA + " lists no streams: " + response.problem());
        }
        return response.isOk();
    }

    private static LearnerView learner(BenchCluster cluster, String service) throws IOException {
        LearnerView learner = new NodeView(get(cluster, service, "/actuator/paxos").body()).learner();
        if (learner == null) {
            throw new IOException(service + " does not describe its learner");
        }
        return learner;
    }

    private static JsonCalls.Response get(BenchCluster cluster, String service, String path) throws IOException {
        return new JsonCalls(service, PeerAddress.parse(cluster.http(service)), ServiceCalls.plain())
                .get(path, ANSWER_MAX);
    }

    private void await(String what, Condition condition) throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        while (!condition.holds()) {
            if (secondsSince(begunNanos) * 1e3 > STEP_MAX.millis()) {
                throw new IOException(what + " has not caught up after " + STEP_MAX);
            }
            progress.state("waiting for " + what);
            Thread.sleep(POLL);
        }
    }

    private void time(String name, BenchCluster cluster, String command, Object... arguments)
            throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        cluster.start(command, arguments).await(STEP_MAX);
        report(name + ", s", "%.1f", secondsSince(begunNanos));
    }

    private void report(String name, String format, Number figure) {
        String cell = String.format(Locale.ROOT, format, figure);
        rows.computeIfAbsent(name, _ -> new ArrayList<>()).add(cell);
        progress.line(gigabytes.get(step) + " GB: " + name + ": " + cell);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
