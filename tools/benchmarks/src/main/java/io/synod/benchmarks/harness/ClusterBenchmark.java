package io.synod.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** A benchmark that starts clusters of its own. Arguments that it does not know go to {@code synod up}. */
@Command(footer = "Options of 'synod up', such as --memory or --replicas 3, may follow all others.")
public abstract class ClusterBenchmark extends TestbedBenchmark {

    /** Where a cluster keeps what it accepts. */
    public enum Storage {
        MEMORY,
        DURABLE;

        /** Returns the options of {@code synod up} for it. */
        public List<String> upOptions() {
            return this == MEMORY ? List.of("--memory") : List.of();
        }

        @Override
        public String toString() {
            return this == MEMORY ? "memory" : "durable";
        }
    }

    /** The ports of a second cluster lie so far above those of the first. */
    protected static final int SECOND_CLUSTER = 2_000;
    protected static final int TURNS_MAX = 100;

    @Option(names = "--port-offset", paramLabel = "N", description = "Added to every port. Default: ${DEFAULT-VALUE}.")
    private int portOffset = 3_000;

    @Unmatched
    private List<String> upOptions = new ArrayList<>();

    protected int portOffset() {
        return portOffset;
    }

    /** Returns whether the user has asked for clusters that store nothing on disk. */
    protected boolean isInMemory() {
        return upOptions.contains("--memory");
    }

    /** Starts a cluster of this checkout with the user's options. */
    protected BenchCluster up(Testbed testbed) throws IOException, InterruptedException {
        return up(testbed, Jvm.CHECKOUT, 0, List.of(), Map.of());
    }

    /**
     * Starts a cluster, as {@link Testbed#up} does. Unless an option says otherwise, each learner keeps 2 GB, since a
     * full load would fill the disk within minutes.
     *
     * @param portsAbove 0, or a multiple of {@link #SECOND_CLUSTER}
     * @param options of {@code synod up}, beside the user's
     */
    protected BenchCluster up(Testbed testbed, Path checkout, int portsAbove, List<String> options,
            Map<String, String> environment) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(options);
        all.addAll(upOptions);
        if (all.stream().noneMatch(option -> option.equals("--memory") || option.startsWith("--retention"))) {
            all.addAll(List.of("--retention", "bytes=2GB"));
        }
        return testbed.up(checkout, portOffset + portsAbove, all, environment);
    }
}
