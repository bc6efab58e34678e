package io.synod.benchmarks;

import io.synod.benchmarks.harness.Alternation;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Results;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.benchmarks.harness.Timing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code tools/benchmarks/run alternate}. */
@Command(name = "alternate", footer = "Options of 'synod bench', such as -o 100, may follow all others.",
        description = {
                "Compares two clusters that run already.",
                "They may have different SYNOD_JAVA_OPTS, for example. Each gets a 'synod bench' of this checkout, and"
                        + " the two loads "
                        + "take turns of half a second."
        })
final class AlternateBenchmark extends TestbedBenchmark {

    @Parameters(index = "0", paramLabel = "FIRST-DATA", description = "The data directory of one cluster.")
    private Path first = Path.of("");

    @Parameters(index = "1", paramLabel = "SECOND-DATA", description = "The data directory of the other.")
    private Path second = Path.of("");

    @Parameters(index = "2", paramLabel = "WARMUP", description = "How long the loads run before they are measured.")
    private Span warmup = Span.NONE;

    @Parameters(index = "3", paramLabel = "DURATION", description = "How long they are measured.")
    private Span duration = Span.NONE;

    @Unmatched
    private List<String> benchOptions = new ArrayList<>();

    @Override
    protected void check() {
        Alternation.check(new Timing(warmup, duration));
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        try (Results results = new Results("load", "values/s", "second", "first")) {
            results.addTurn(("bench " + String.join(" ", benchOptions)).strip(),
                    Alternation.run(new Timing(warmup, duration), timing -> bench(testbed, second, timing),
                            timing -> bench(testbed, first, timing)));
        }
    }

    private Child bench(Testbed testbed, Path data, Timing timing) throws IOException {
        List<String> command = new ArrayList<>(List.of(Jvm.CHECKOUT.resolve("synod").toString(), "bench",
                "--data=" + data, "--warmup=" + timing.warmup(), "--duration=" + timing.duration(), "--format=json"));
        command.addAll(benchOptions);
        return testbed.start("synod bench", command, Map.of("SYNOD_BUILD", "skip"));
    }
}
