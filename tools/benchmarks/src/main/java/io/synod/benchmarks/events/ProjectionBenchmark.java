package io.synod.benchmarks.events;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.Synod;
import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Figure;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Testbed;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code tools/benchmarks/run projection}. */
@Command(name = "projection", description = {
        "Measures the projection of examples/bookings: a rebuild against plain batched inserts, and takeovers.",
        "PostgreSQL must be installed. The usual run takes about 2 minutes."
})
public final class ProjectionBenchmark extends ClusterBenchmark {

    private static final int POSTGRES_PORT = 5_440;
    private static final int OUTSTANDING = 100;
    private static final int WARMUP_TURNS = 2;

    @Option(names = "--events", paramLabel = "N",
            description = "How many events a rebuild reads. Default: ${DEFAULT-VALUE}.")
    private int events = 200_000;

    @Option(names = "--turns", paramLabel = "N",
            description = "How many rebuilds and takeovers are measured. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Option(names = "--with", paramLabel = "OPTION",
            description = "An option of the example's JVM, such as one that records a profile. May be repeated.")
    private List<String> jvmOptions = List.of();

    private interface Filling {
        void begin() throws SQLException;
    }

    private interface Instances {
        Child start(int number) throws IOException, InterruptedException;
    }

    @Override
    protected void check() {
        Ranges.within("--events", events, 1, 2_000_000);
        Ranges.within("--turns", turns, 1, TURNS_MAX);
        Ranges.within("--port-offset", portOffset(), 0, 50_000);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Path programs = PostgresServers.find(System.getenv().getOrDefault("PATH", ""), Path.of("/usr/lib/postgresql"));
        try (PostgresServers postgres = new PostgresServers(testbed, programs, POSTGRES_PORT + portOffset())) {
            System.err.println(postgres.start(0));
            BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3", "--retention", "unlimited"),
                    Jvm.asInProduction());
            String url = cluster.url();
            String database = postgres.url() + "&reWriteBatchedInserts=true";
            Instances instances = number -> startExample(testbed, url, database + "&ApplicationName=" + number);
            try (Synod synod = Synod.connect(url); SalesTable table = new SalesTable(database)) {
                Log<String> log = synod.log(Codec.TEXT);
                for (int first = 1; first <= events; first += OUTSTANDING) {
                    IntStream.range(first, Math.min(first + OUTSTANDING, events + 1)).mapToObj(seat -> book(log, seat))
                            .toList().forEach(CompletableFuture::join);
                }
                Child owner = instances.start(0);
                table.awaitSeat(events);
                measureRebuilds(log, table);
                measureTakeovers(log, table, owner, instances);
            }
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    private Child startExample(Testbed testbed, String url, String database) throws IOException, InterruptedException {
        Path jar = Jvm.CHECKOUT.resolve(
                "examples/bookings/target/synod-example-bookings-" + System.getProperty("synod.version") + ".jar");
        Child example = testbed.start("examples/bookings",
                new Jvm(jvmOptions, jar.toString()).command("org.springframework.boot.loader.launch.JarLauncher",
                        List.of("--server.address=127.0.0.1", "--server.port=0")),
                Map.of("SYNOD_URL", url, "SPRING_DATASOURCE_URL", database));
        example.awaitText("Started BookingsServer");
        return example;
    }

    private static CompletableFuture<Position> book(Log<String> log, int seat) {
        String show = SalesTable.showOf(seat);
        String event = JsonNodeFactory.instance.objectNode().put("type", "Booked").put("show", show).put("seat", seat)
                .put("guest", "ann").put("cents", seat).toString();
        return log.append(Append.of(event).to("seat/" + show + "/" + seat, "guest/ann"));
    }

    private void measureRebuilds(Log<String> log, SalesTable table) throws IOException, InterruptedException {
        try (Results results = new Results("load", "rows/s", "rebuild", "plain inserts")) {
            for (int turn = -WARMUP_TURNS; turn < turns; turn++) {
                results.turn(turn < 0 ? "warming up" : "warm",
                        () -> fill(table, () -> log.consumer("sales").resetToEarliest()),
                        () -> fill(table, () -> table.insert(events)));
            }
        }
    }

    private Figure fill(SalesTable table, Filling filling) throws IOException, InterruptedException {
        try {
            table.execute("truncate sales");
            long began = System.nanoTime();
            filling.begin();
            table.awaitSeat(events);
            double seconds = (System.nanoTime() - began) / 1e9;
            table.requireEachOnce(events);
            return new Figure(events / seconds, 0);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    /** A takeover lasts from the owner's SIGTERM until the standby has committed a row. */
    private void measureTakeovers(Log<String> log, SalesTable table, Child first, Instances instances)
            throws IOException, InterruptedException, SQLException {
        table.execute("alter table sales add writer text default current_setting('application_name')");
        List<Long> millis = new ArrayList<>();
        Child owner = first;
        int seat = events;
        for (int turn = 1; turn <= turns; turn++) {
            Child standby = instances.start(turn);
            // The standby needs a moment to connect and to begin its wait.
            Thread.sleep(Duration.ofSeconds(1));
            long began = System.nanoTime();
            ProcessHandle.of(owner.pid()).orElseThrow().destroy();
            do {
                seat++;
                book(log, seat).join();
                table.awaitSeat(seat);
            } while (!table.newest("writer").equals(String.valueOf(turn)));
            millis.add((System.nanoTime() - began) / 1_000_000);
            System.err.println("takeover: " + millis.getLast() + " ms");
            owner.close();
            owner = standby;
        }
        owner.close();
        table.requireEachOnce(seat);
        System.out.printf(Locale.ROOT, "%ntakeover after SIGTERM: median %.0f ms, longest %d ms%n",
                Results.median(millis, Long::doubleValue), Collections.max(millis));
    }
}
