package io.synod.benchmarks.comparison;

import io.synod.benchmarks.events.PostgresServers;
import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code tools/benchmarks/run round-trips}. */
@Command(name = "round-trips", description = {
        "Counts the round trips of each call, with a delay of 40 ms on every link.",
        "Takes about 3 minutes. Needs root, iproute2, a C compiler, PostgreSQL and etcd."
})
public final class RoundTripsBenchmark extends ClusterBenchmark {

    @Override
    protected void check() {
        PeersBenchmark.require(!isInMemory(), "the other systems are durable, so --memory would be no comparison");
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Path programs = PostgresServers.find(System.getenv().getOrDefault("PATH", ""), Path.of("/usr/lib/postgresql"));
        int port = PeerSystem.FIRST_PORT + portOffset();
        try (PostgresServers postgres = new PostgresServers(testbed, programs, port + 10)) {
            System.err.println(postgres.start());
            PeerSystem.ETCD.start(testbed, port, Storage.DURABLE, testbed.directory());
            BenchCluster cluster = up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3"), Map.of());
            System.out.print(testbed.start(PeerSystem.JVM, PeerSystem.PACKAGE + "RoundTripsClient",
                    List.of(cluster.http("replica-0"), cluster.http("replica-1"), cluster.http("replica-2"), port,
                            postgres.url()))
                    .await(Span.seconds(180)));
        }
    }
}
