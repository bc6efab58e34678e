package io.synod.benchmarks.comparison;

import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run sickness}. */
@Command(name = "sickness", description = {
        "Measures how long an application waits while one of three members is sick.",
        "A row takes 15 s. Needs root, loop devices, iproute2, nftables, curl, and for etcd jq and etcd-server."
})
public final class SicknessBenchmark extends TestbedBenchmark {

    @Parameters(index = "0", paramLabel = "synod|etcd", description = "The system to measure.")
    private String system = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ROWS",
            description = "A regular expression that selects rows, such as 'disk|mute:leads'. Default: all.")
    private String rows = ".";

    @Override
    protected void check() {
        PeersBenchmark.require(List.of("synod", "etcd").contains(system), "no such system: " + system);
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        ProcessBuilder script =
                new ProcessBuilder("tools/benchmarks/network/sickness", system, rows, testbed.directory().toString());
        script.command().addAll(
                PeerSystem.JVM.asComparedClient().command(PeerSystem.PACKAGE + "SicknessClient", List.of()));
        Process process = script.directory(Jvm.CHECKOUT.toFile()).inheritIO().start();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("the script sickness ended with status " + process.exitValue());
            }
        } finally {
            process.destroy();
            process.onExit().join();
        }
    }
}
