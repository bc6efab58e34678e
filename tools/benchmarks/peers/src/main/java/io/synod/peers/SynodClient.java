package io.synod.peers;

import io.synod.benchmarks.load.LoadProgram;
import io.synod.cli.load.DatagramTarget;
import io.synod.cluster.ClusterFile;
import java.nio.file.Path;

/**
 * Puts Synod under the load of {@code synod bench}, in the same kind of process as the clients of the peers. Its own
 * argument is the cluster file.
 */
public final class SynodClient {

    private SynodClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> {
            ClusterFile cluster = ClusterFile.read(Path.of(own.getFirst()));
            return DatagramTarget.of(cluster, cluster.calls(null));
        });
    }
}
