package io.synod.benchmarks.storage;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Point;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.cli.cluster.ServiceName;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run recover}. */
@Command(name = "recover", description = {
        "Measures how soon values are taken after 'synod recover'.",
        "A cluster is loaded, and then two of its three acceptors are killed and their stores deleted."
})
public final class RecoverBenchmark extends ClusterBenchmark {

    @Parameters(index = "0", arity = "0..1", paramLabel = "TIME",
            description = "How long the cluster is loaded before. Default: ${DEFAULT-VALUE}.")
    private Span load = Span.seconds(20);

    @Override
    protected void check() {
        Ranges.positive("TIME", load.toDuration());
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        BenchCluster cluster = up(testbed);
        cluster.warm(Point.BUSY, load);
        for (String acceptor : List.of("acceptor-0", "acceptor-1")) {
            cluster.processes().kill(List.of(ServiceName.parse(acceptor)));
            Testbed.delete(cluster.data().resolve("store").resolve(acceptor));
        }
        long begunNanos = System.nanoTime();
        cluster.start("recover", "--lost", "0,1", "--give-up", "--yes").await(Span.NONE);
        cluster.start("submit", "after the loss").await(Span.NONE);
        System.out.printf(Locale.ROOT, "a value was taken %.1f s after the command%n",
                (System.nanoTime() - begunNanos) / 1e9);
    }
}
