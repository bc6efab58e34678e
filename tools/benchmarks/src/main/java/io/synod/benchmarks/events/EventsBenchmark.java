package io.synod.benchmarks.events;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code tools/benchmarks/run events}. */
@Command(name = "events", description = {
        "Compares Synod with PostgreSQL as an event store: reads of streams, decisions, replays, and aggregates.",
        "Three durable replicas with the JVM options of production take turns with a primary and two standbys. "
                + "PostgreSQL must be installed. The usual run takes about 8 minutes."
})
public final class EventsBenchmark extends ClusterBenchmark {

    private enum Transport {
        UDP,
        URL
    }

    private static final int POSTGRES_PORT = 5_440;
    private static final Duration POLL = Duration.ofMillis(500);

    @Option(names = "--rows", paramLabel = "NAME", split = ",",
            description = "The loads, which always run in this order: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Row> rows = List.of(Row.values());

    @Option(names = "--turns", paramLabel = "N",
            description = "How often each system is measured in each row. Default: ${DEFAULT-VALUE}.")
    private int turns = 3;

    @Option(names = "--seconds", paramLabel = "TIME",
            description = "How long a turn lasts; half of that for aggregates. Default: ${DEFAULT-VALUE}.")
    private Span time = Span.seconds(3);

    @Option(names = "--warmup", paramLabel = "TIME",
            description = "How long Synod is under load before the first row. PostgreSQL gets a sixth of that."
                    + " Default: ${DEFAULT-VALUE}.")
    private Span warmup = Span.seconds(60);

    @Option(names = "--transport", paramLabel = "udp|url", description = "How the library connects. Default: url.")
    private Transport transport = Transport.URL;

    @Option(names = "--streams", paramLabel = "N",
            description = "How many streams of ten events the log begins with. Default: ${DEFAULT-VALUE}.")
    private int streams = 20_000;

    @Option(names = "--large-streams", paramLabel = "N",
            description = "How many streams of 2 kB are added for the large log. Default: ${DEFAULT-VALUE}.")
    private int largeStreams = 150_000;

    @Override
    protected void check() {
        Ranges.within("--turns", turns, 1, TURNS_MAX);
        Ranges.positive("--seconds", time.toDuration());
        Ranges.within("--streams", streams, 2, 100_000);
        Ranges.within("--large-streams", largeStreams, 1, 100_000_000);
        Ranges.within("--port-offset", portOffset(), 0, 50_000);
        if (isInMemory()) {
            throw new CommandFailure(ExitStatus.USAGE, "PostgreSQL is durable, so --memory would be no comparison");
        }
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Path programs = PostgresServers.find(System.getenv().getOrDefault("PATH", ""), Path.of("/usr/lib/postgresql"));
        if (rows.stream().anyMatch(Row::isCold) && Files.getFileStore(testbed.directory()).type().equals("tmpfs")) {
            throw new CommandFailure(ExitStatus.USAGE, "the cold rows need a disk, and --data lies in memory");
        }
        try (PostgresServers postgres = new PostgresServers(testbed, programs, POSTGRES_PORT + portOffset())) {
            System.err.println("Synod by " + transport + " against " + postgres.start());
            BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3", "--retention", "unlimited"),
                    Jvm.asInProduction());
            String address = transport == Transport.URL ? cluster.url() : cluster.file().toString();
            Jvm jvm = Jvm.PLAIN.with("--enable-native-access=ALL-UNNAMED").asComparedClient();
            try (Child client = testbed.start(jvm, EventsClient.class.getName(), List.of())) {
                client.tell(JsonMapper.shared().writeValueAsString(new EventsClient.Plan(
                        new EventsClient.Servers(address, cluster.data().toString()),
                        new EventsClient.Servers(postgres.url(), postgres.primary().toString()),
                        rows.stream().distinct().sorted().toList(), turns, time, warmup, streams, largeStreams)));
                follow(client);
            }
        }
    }

    /** Shows the client's progress, and then the rows that it has finished, also after a failure or an interrupt. */
    private static void follow(Child client) throws IOException, InterruptedException {
        try {
            int shown = 0;
            boolean isRunning = true;
            while (isRunning) {
                Thread.sleep(POLL);
                isRunning = client.isAlive();
                String progress = client.errors();
                System.err.print(progress.substring(shown));
                shown = progress.length();
            }
            client.requireNoFailure();
        } finally {
            System.out.print(client.output());
        }
    }
}
