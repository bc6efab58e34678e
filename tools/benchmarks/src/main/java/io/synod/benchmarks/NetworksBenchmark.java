package io.synod.benchmarks;

import io.synod.benchmarks.harness.Jvm;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code tools/benchmarks/run networks}. */
@Command(name = "networks", description = {
        "Compares Synod with JGroups-raft on networks with the MTU of Ethernet.",
        "It runs 'peers' on each, in a network namespace of its own. The usual run takes 40 minutes. Needs"
                + " root, iproute2, "
                + "and for far and lossy gcc, iptables and libnetfilter-queue-dev."
}, footer = "Options of 'peers', such as --turns 1 or --replicas 3, may follow all others.")
final class NetworksBenchmark implements Callable<Integer> {

    private static final String SLOW_LOADS = "--storage durable --points 1x64,1000x1024,2x1048576";

    /**
     * A network, with the options of the script {@code within} that make it and those of {@code peers} that load it.
     */
    enum Network {
        NEAR("MTU 1,500", "", "--points 1x64,10x64,100x64,1000x64,100x1024"),
        FAR("80 ms round trip, 100 Mbit/s", " --delay 40 --mbit 100", SLOW_LOADS),
        LOSSY("2 ms round trip, 1 % loss, 100 Mbit/s", " --delay 1 --loss 1 --mbit 100", SLOW_LOADS);

        private final String title;
        private final String shape;
        private final String loads;

        Network(String title, String shape, String loads) {
            this.title = title;
            this.shape = shape;
            this.loads = loads;
        }
    }

    @Option(names = "--on", paramLabel = "near|far|lossy", split = ",", defaultValue = "near,far,lossy",
            description = "The networks: near has no other bound; far has a round trip of 80 ms, lossy one of 2 ms and "
                    + "1 %% loss, both at 100 Mbit/s. Default: ${DEFAULT-VALUE}.")
    private List<Network> networks = List.of();

    @Unmatched
    private List<String> peersOptions = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        for (Network network : networks) {
            System.out.println(network.title + ":\n");
            Process peers = new ProcessBuilder(command(network)).inheritIO().start();
            if (peers.waitFor() != 0) {
                throw new CommandFailure(ExitStatus.FAILED,
                        "the comparison at " + network.title + " ended with status " + peers.exitValue());
            }
            System.out.println();
        }
        return 0;
    }

    private List<String> command(Network network) {
        Path benchmarks = Jvm.CHECKOUT.resolve("tools/benchmarks");
        List<String> command = new ArrayList<>(List.of(benchmarks.resolve("network/within").toString()));
        command.addAll(List.of(("--mtu 1500" + network.shape + " --").split(" ")));
        command.addAll(List.of(benchmarks.resolve("run").toString(), "peers"));
        List<String> usual = List.of(("--against jgroups " + network.loads).split(" "));
        for (int i = 0; i < usual.size(); i += 2) {
            String option = usual.get(i);
            if (peersOptions.stream().noneMatch(given -> given.equals(option) || given.startsWith(option + "="))) {
                command.addAll(usual.subList(i, i + 2));
            }
        }
        command.addAll(peersOptions);
        return command;
    }
}
