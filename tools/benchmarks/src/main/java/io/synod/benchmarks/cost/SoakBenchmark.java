package io.synod.benchmarks.cost;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Testbed;
import io.synod.cluster.property.Ranges;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tools/benchmarks/run soak}. */
@Command(name = "soak", description = {
        "Shows whether heap, native memory, threads and open files level off under a long mixed load.",
        "Three durable replicas have the JVM options of production. Every heap is touched at the start, so resident"
                + " memory grows only with native memory. Needs Linux."
})
public final class SoakBenchmark extends ClusterBenchmark {

    private static final String[] FIXED_HEAP = {"-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch"};

    @Option(names = "--minutes", paramLabel = "N", description = "How long the load runs. Default: ${DEFAULT-VALUE}.")
    private int minutes = 60;

    @Option(names = "--every", paramLabel = "N",
            description = "The minutes between two rows of a process. Default: ${DEFAULT-VALUE}.")
    private int every = 5;

    @Option(names = "--retention", paramLabel = "LIMITS", description = "As in 'synod up'. Default: ${DEFAULT-VALUE}.")
    private String retention = "bytes=64MB";

    @Override
    protected void check() {
        Ranges.atLeast("--minutes", minutes, 1);
        Ranges.within("--every", every, 1, minutes);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(Jvm.asInProduction());
        environment.put("SYNOD_JAVA_OPTS",
                String.join(" ", FIXED_HEAP) + " " + System.getenv().getOrDefault("SYNOD_JAVA_OPTS", ""));
        BenchCluster cluster =
                up(testbed, Jvm.CHECKOUT, 0, List.of("--replicas", "3", "--retention", retention), environment);
        Map<String, Long> processes = cluster.services();
        Child load = testbed.start(Jvm.LIKE_BENCH.with(FIXED_HEAP), SoakLoad.class.getName(), List.of(cluster.url()));
        processes.put("application", load.pid());
        System.out.println("| minute | process |" + Footprint.HEAD + "\n|---|---|---|---|---|---|");
        long begunNanos = System.nanoTime();
        for (int minute = every; minute <= minutes; minute += every) {
            TimeUnit.NANOSECONDS.sleep(begunNanos + TimeUnit.MINUTES.toNanos(minute) - System.nanoTime());
            load.requireNoFailure();
            for (Map.Entry<String, Long> process : processes.entrySet()) {
                System.out.println(
                        "| " + minute + " | " + process.getKey() + " |" + Footprint.cells(testbed, process.getValue()));
            }
            System.err.println(load.output().lines().toList().getLast() + ", "
                    + (StoreFiles.bytesBelow(cluster.data().resolve("store")) >> 20) + " MB in all stores");
        }
        System.err.print(load.errors());
        if (load.errors().contains(SoakLoad.FAILED)) {
            throw new IOException("calls have failed, although the cluster had no fault");
        }
    }
}
