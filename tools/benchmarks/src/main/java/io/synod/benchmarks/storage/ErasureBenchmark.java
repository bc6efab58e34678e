package io.synod.benchmarks.storage;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.cli.remote.JsonCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.property.Ranges;
import io.synod.embedded.EmbeddedSynod;
import io.synod.file.StoreFiles;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code tools/benchmarks/run erasure}. */
@Command(name = "erasure", description = {
        "Erases ten values that are scattered over a long log, and measures the bytes written and the time.",
        "One durable member runs in this process. The bytes are all that the process writes, as Linux counts them."
})
public final class ErasureBenchmark extends TestbedBenchmark {

    private static final int UDP_PORT = 11_000;
    private static final int HTTP_PORT = 12_000;
    private static final int ERASED_VALUES = 10;
    private static final int VALUES_AN_APPEND = 100;
    private static final int OUTSTANDING = 16;
    private static final List<String> ERASED = List.of("first", "second", "third");
    private static final byte[] VALUE = new byte[100];
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);
    private static final Duration ERASURE_MAX = Duration.ofMinutes(10);
    /** An idle member writes less than this in a second. */
    private static final long QUIET_BYTES = 100_000;

    @Option(names = "--millions", paramLabel = "N",
            description = "How many million values of 100 bytes the log has. Default: ${DEFAULT-VALUE}.")
    private int millions = 10;

    @Override
    protected void check() {
        Ranges.within("--millions", millions, 1, 1_000);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Path data = testbed.directory().resolve("member");
        JsonCalls rest = new JsonCalls("the member", PeerAddress.parse("127.0.0.1:" + HTTP_PORT), ServiceCalls.plain());
        try (Synod member = EmbeddedSynod.member(0, "127.0.0.1:" + UDP_PORT).directory(data)
                .property("paxos.learner.retention.bytes", "unlimited").start()) {
            Log<byte[]> log = member.log(Codec.BYTES);
            fill(log);
            System.out
                    .println("| erasure | the learner's store, MB | its segments | MB written | ms until complete |"
                            + "\n|---|---|---|---|---|");
            for (String stream : ERASED) {
                requireValues(log, stream, ERASED_VALUES);
                long writtenBefore = writtenOnceQuiet();
                List<Path> files = StoreFiles.tree(data.resolve("learner/store")).stream()
                        .filter(file -> file.toString().endsWith(".segment")).toList();
                long stored = files.stream().mapToLong(file -> file.toFile().length()).sum();
                long startNanos = System.nanoTime();
                erase(rest, stream);
                long tookNanos = System.nanoTime() - startNanos;
                System.out.printf(Locale.ROOT, "| %s | %,.0f | %,d | %,.1f | %,.0f |%n", stream, stored / 1e6,
                        files.size(), (writtenOnceQuiet() - writtenBefore) / 1e6, tookNanos / 1e6);
                requireValues(log, stream, 0);
            }
        }
    }

    /** Gives each append a stream of its own, and spreads the values of the streams to erase evenly between them. */
    private void fill(Log<byte[]> log) {
        int appends = millions * (1_000_000 / VALUES_AN_APPEND);
        int distance = appends / (ERASED_VALUES * ERASED.size());
        Queue<CompletableFuture<Position>> outstanding = new ArrayDeque<>();
        // The first question about a stream starts the index, which then grows with the log as it does in use.
        requireValues(log, ERASED.getFirst(), 0);
        for (int number = 0; number < appends; number++) {
            Append<byte[]> append = Append.of(VALUE);
            for (int value = 1; value < VALUES_AN_APPEND; value++) {
                append = append.and(VALUE);
            }
            append = append.allTo("stream-" + number);
            if (number % distance == distance / 2) {
                append = append.to(ERASED.get(number / distance % ERASED.size()));
            }
            outstanding.add(log.append(append));
            if (outstanding.size() > OUTSTANDING) {
                outstanding.remove().join();
            }
        }
        outstanding.forEach(CompletableFuture::join);
    }

    static void requireValues(Log<byte[]> log, String stream, int expected) {
        int count = log.stream(stream).read().entries().size();
        if (count != expected) {
            throw new IllegalStateException(stream + " has " + count + " values instead of " + expected);
        }
    }

    private static void erase(JsonCalls rest, String stream) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + ERASURE_MAX.toNanos();
        JsonNode erasure = body(rest.post("/api/erasures",
                JsonNodeFactory.instance.objectNode().put("stream", stream).toString(), ANSWER_MAX));
        while (!erasure.path("complete").asBoolean(false)) {
            if (System.nanoTime() - endNanos > 0) {
                throw new IOException("the erasure is not complete in time: " + erasure);
            }
            Thread.sleep(10);
            erasure = body(rest.get("/api/erasures/" + erasure.path("instance").asLong(), ANSWER_MAX));
        }
    }

    private static JsonNode body(JsonCalls.Response response) throws IOException {
        if (!response.isOk()) {
            throw new IOException("the member refuses: " + response.problem());
        }
        return response.body();
    }

    /**
     * Waits until the stores and the index have finished their work in the background, and returns {@link #written}.
     */
    private static long writtenOnceQuiet() throws IOException, InterruptedException {
        long now = written();
        long before;
        do {
            before = now;
            Thread.sleep(1_000);
            now = written();
        } while (now - before > QUIET_BYTES);
        return now;
    }

    /** Returns how many bytes this process has written to files. */
    private static long written() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/io")).stream().filter(line -> line.startsWith("write_bytes:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }
}
