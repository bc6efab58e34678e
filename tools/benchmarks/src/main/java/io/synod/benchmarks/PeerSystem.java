package io.synod.benchmarks;

import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark.Storage;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Testbed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Another replicated log, which runs as three servers on this machine. The module {@code peers} has its programs. */
enum PeerSystem {
    JGROUPS("JGroups-raft", "JGroups"),
    AERON("Aeron Cluster", "Aeron"),
    ETCD("etcd", "Etcd");

    static final String PACKAGE = "io.synod.peers.";

    /** The JVM of the servers and clients in the module {@code peers}. */
    static final Jvm JVM = new Jvm(
            List.of("-Xmx1g", "-Djava.net.preferIPv4Stack=true", "--enable-native-access=ALL-UNNAMED",
                    "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"),
            Jvm.CHECKOUT.resolve("tools/benchmarks/peers/target/classes") + File.pathSeparator
                    + Jvm.CHECKOUT.resolve("tools/benchmarks/peers/target/lib/*"));

    private static final int SERVERS = 3;

    private final String title;
    private final String classPrefix;

    PeerSystem(String title, String classPrefix) {
        this.title = title;
        this.classPrefix = classPrefix;
    }

    String title() {
        return title;
    }

    /** Returns the name of one of this peer's programs, given its end, such as {@code Client}. */
    String program(String suffix) {
        return PACKAGE + classPrefix + suffix;
    }

    /**
     * Starts the servers and waits until they are ready. They run until the testbed ends its processes.
     *
     * @param directory where the servers write their logs of values
     * @param memory a directory in memory, for Aeron's drivers
     */
    void start(Testbed testbed, int port, Storage storage, Path directory, Path memory)
            throws IOException, InterruptedException {
        if (this == ETCD) {
            startEtcd(testbed, port, directory);
            return;
        }
        for (int id = 0; id < SERVERS; id++) {
            testbed.start(JVM.with("-Daeron.dir=" + memory.resolve("driver-" + id)), program("Node"),
                    List.of(id, port, storage, Files.createDirectories(directory.resolve(String.valueOf(id)))))
                    .awaitText("ready\n");
        }
    }

    /** A server of etcd is ready only when a second one runs, so all are started first. */
    private static void startEtcd(Testbed testbed, int port, Path directory) throws IOException, InterruptedException {
        String members = IntStream.range(0, SERVERS).mapToObj(id -> "n" + id + "=" + url(port + SERVERS + id))
                .collect(Collectors.joining(","));
        List<Child> servers = new ArrayList<>();
        for (int id = 0; id < SERVERS; id++) {
            String forPeers = url(port + SERVERS + id);
            String forClients = url(port + id);
            servers.add(testbed.start("etcd", List.of("etcd", "--name", "n" + id, "--data-dir",
                    directory.resolve(String.valueOf(id)).toString(), "--initial-cluster", members,
                    "--quota-backend-bytes", "8000000000", "--listen-peer-urls", forPeers,
                    "--initial-advertise-peer-urls", forPeers, "--listen-client-urls", forClients,
                    "--advertise-client-urls", forClients), Map.of()));
        }
        for (Child server : servers) {
            server.awaitText("ready to serve");
        }
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }
}
