package io.synod.benchmarks.storage;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.cli.remote.JsonCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.Ranges;
import io.synod.file.StoreFiles;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code tools/benchmarks/run healing}. */
@Command(name = "healing", description = {
        "Flips one bit in the long log of a learner, and then deletes one file. Measures what healing fetches.",
        "The disk needs room for the log twice."
})
public final class HealingBenchmark extends TestbedBenchmark {

    private static final String LEARNER = "learner-0";
    private static final int PORT_OFFSET = 3_000;
    private static final int MEGABYTES_MIN = 200;
    private static final long FILE_BYTES_MIN = 1 << 20;
    private static final Span START_MAX = Span.seconds(300);
    private static final Duration REPAIR_MAX = Duration.ofMinutes(30);

    @Option(names = "--megabytes", paramLabel = "MB", description = "The size of the log. Default: ${DEFAULT-VALUE}.")
    private int megabytes = 20_000;

    @Override
    protected void check() {
        Ranges.atLeast("--megabytes", megabytes, MEGABYTES_MIN);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = testbed.up(Jvm.CHECKOUT, PORT_OFFSET,
                List.of("--acceptors", "1", "--learners", "2", "--retention", "unlimited"), Map.of());
        Path log = cluster.data().resolve("store").resolve(LEARNER).resolve("store/log");
        while (StoreFiles.bytesBelow(log) < megabytes * 1_000_000L) {
            cluster.warm(new Point(500, 8_192), Span.seconds(Math.ceilDiv(megabytes, 2_000)));
        }
        System.out.println(
                "| damage | the store, MB | the file, MB | instances repaired | MB fetched |\n|---|---|---|---|---|");
        for (boolean deletes : List.of(false, true)) {
            cluster.start("stop", "learner", 0).await(START_MAX);
            // A pass reaches the oldest file first. What is fetched does not depend on the file's place.
            Path file = StoreFiles.tree(log).stream()
                    .filter(one -> one.toString().endsWith(".segment") && one.toFile().length() > FILE_BYTES_MIN)
                    .sorted().findFirst().orElseThrow();
            long fileBytes = Files.size(file);
            damage(file, deletes);
            cluster.start("start", "learner", 2).await(START_MAX);
            JsonNode healed = scrubUntilHealed(cluster);
            System.out.printf(Locale.ROOT, "| %s | %,.0f | %.1f | %,d | %.2f |%n", deletes ? "a file" : "a bit",
                    StoreFiles.bytesBelow(log) / 1e6, fileBytes / 1e6, healed.path("healedInstances").asLong(),
                    healed.path("fetchedBytes").asLong() / 1e6);
        }
    }

    private static void damage(Path file, boolean deletes) throws IOException {
        if (deletes) {
            Files.delete(file);
        } else {
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
        }
    }

    private static JsonNode scrubUntilHealed(BenchCluster cluster) throws IOException, InterruptedException {
        JsonCalls learner = new JsonCalls(LEARNER, PeerAddress.parse(cluster.http(LEARNER)), ServiceCalls.plain());
        var _ = learner.post("/actuator/scrub", "{}", REPAIR_MAX);
        for (long begunNanos = System.nanoTime(); System.nanoTime() - begunNanos < REPAIR_MAX.toNanos();) {
            Thread.sleep(200);
            JsonNode history = learner.get("/actuator/paxos", REPAIR_MAX).body().path("history");
            if (history.path("healedInstances").asLong(0) > 0 && history.path("holes").asString().isEmpty()) {
                return history;
            }
        }
        throw new IOException(LEARNER + " has not healed in time");
    }
}
