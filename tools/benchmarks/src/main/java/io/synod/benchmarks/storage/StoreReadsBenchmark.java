package io.synod.benchmarks.storage;

import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.benchmarks.load.JsonEvents;
import io.synod.benchmarks.parts.StoreReads;
import io.synod.cluster.property.Ranges;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run store-reads}. */
@Command(name = "store-reads", description = {
        "Measures what streams cost inside a learner, without a network.",
        "One process stores, indexes and reads streams of ten JSON events."
})
public final class StoreReadsBenchmark extends TestbedBenchmark {

    private static final Jvm LEARNER =
            Jvm.PLAIN.with("-Xms512m", "-Xmx512m", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED");
    private static final Span RUN_MAX = Span.seconds(7_200);

    @Parameters(index = "0", arity = "0..1", paramLabel = "STREAMS",
            description = "How many streams there are. Default: ${DEFAULT-VALUE}.")
    private int streams = 200_000;

    @Parameters(index = "1", arity = "0..1", paramLabel = "BATCH",
            description = "How many events an instance has. Default: ${DEFAULT-VALUE}.")
    private int batch = 20;

    @Parameters(index = "2", arity = "0..1", paramLabel = "BYTES",
            description = "The size of an event. Default: ${DEFAULT-VALUE}.")
    private int bytes = 400;

    @Override
    protected void check() {
        Ranges.within("STREAMS", streams, 1_000, 100_000_000);
        Ranges.within("BATCH", batch, 1, 500);
        Ranges.within("BYTES", bytes, JsonEvents.BYTES_MIN, 2_000);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        System.out.print(testbed.start(LEARNER, StoreReads.class.getName(),
                List.of(testbed.directory().resolve("learner"), streams, batch, bytes)).await(RUN_MAX));
    }
}
