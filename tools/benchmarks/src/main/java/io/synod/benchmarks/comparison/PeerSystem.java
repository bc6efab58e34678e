package io.synod.benchmarks.comparison;

import io.synod.benchmarks.harness.BenchCluster;
import io.synod.benchmarks.harness.Child;
import io.synod.benchmarks.harness.ClusterBenchmark.Storage;
import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.LoadSeries;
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
import java.util.stream.Stream;

/** Another replicated log, which runs as three servers on this machine. The module {@code peers} has its programs. */
enum PeerSystem {
    JGROUPS("JGroups-raft", "JGroups"),
    ETCD("etcd", "Etcd"),
    KAFKA("Kafka", "Kafka"),
    NATS("NATS JetStream", "Nats");

    static final String PACKAGE = "io.synod.peers.";
    /** The first port of a peer's servers, before the offset is added. */
    static final int FIRST_PORT = 8_000;

    /** The JVM of the programs in the module {@code peers}. */
    static final Jvm JVM = new Jvm(
            List.of("-Xmx1g", "-Djava.net.preferIPv4Stack=true", "--enable-native-access=ALL-UNNAMED"),
            Jvm.CHECKOUT.resolve("tools/benchmarks/peers/target/classes") + File.pathSeparator
                    + Jvm.CHECKOUT.resolve("tools/benchmarks/peers/target/lib/*"));

    /** A server has the heap and the huge pages that a service of Synod has in production. */
    private static final Jvm SERVER =
            JVM.with("-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch", "-XX:+UseTransparentHugePages");
    private static final Jvm CLIENT = JVM.asComparedClient();

    private static final int SERVERS = 3;

    private final String title;
    private final String classPrefix;

    PeerSystem(String title, String classPrefix) {
        this.title = title;
        this.classPrefix = classPrefix;
    }

    /** Returns the title, with a warning if durable servers acknowledge a value before they sync it. */
    String label() throws IOException {
        return this == NATS && !NatsServers.canSync() ? title + " (no sync)" : title;
    }

    /** Returns the name of one of this peer's programs, given its end, such as {@code Client}. */
    private String program(String suffix) {
        return PACKAGE + classPrefix + suffix;
    }

    /** Returns those of the peers whose servers this machine has, and says which ones are left out. */
    static List<PeerSystem> installed(List<PeerSystem> peers) {
        return peers.stream().distinct().filter(peer -> switch (peer) {
            case JGROUPS, KAFKA -> true;
            case ETCD -> peer.finds("etcd", "etcd-server");
            case NATS -> peer.finds(NatsServers.PROGRAM, "nats-server");
        }).toList();
    }

    private boolean finds(String program, String debianPackage) {
        boolean found = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
        if (!found) {
            System.err.println(title + " is left out: " + program + " is not on the path; install it, such as the "
                    + "package " + debianPackage);
        }
        return found;
    }

    /** Starts the client that appends values to Synod, in the same JVM as those of the peers. */
    static LoadSeries startSynodClient(Testbed testbed, BenchCluster cluster) throws IOException {
        return new LoadSeries(testbed, CLIENT, PACKAGE + "SynodClient", cluster.file());
    }

    /** Starts the client that appends values to the servers of {@link #start}. */
    LoadSeries startClient(Testbed testbed, int port, Storage storage) throws IOException {
        return new LoadSeries(testbed, CLIENT, program("Client"), port, storage);
    }

    /**
     * Starts the servers and waits until they are ready. They run until the testbed ends its processes.
     *
     * @param directory where the servers write their logs of values
     */
    void start(Testbed testbed, int port, Storage storage, Path directory) throws IOException, InterruptedException {
        List<Child> servers = new ArrayList<>();
        for (int id = 0; id < SERVERS; id++) {
            Path own = Files.createDirectories(directory.resolve(String.valueOf(id)));
            List<Object> arguments = List.of(id, port, storage, own);
            servers.add(switch (this) {
                case JGROUPS -> {
                    Child server = testbed.start(SERVER, program("Node"), arguments);
                    // Servers of JGroups that start together form separate groups at first.
                    server.awaitText(readyText());
                    yield server;
                }
                // The options of the collector are those of Kafka's own start script.
                case KAFKA -> testbed.start(
                        SERVER.with("-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20", "-XX:InitiatingHeapOccupancyPercent=35"),
                        program("Node"), arguments);
                case ETCD -> startEtcd(testbed, id, port, own);
                case NATS -> NatsServers.start(testbed, id, port, storage, own);
            });
        }
        for (Child server : servers) {
            server.awaitText(readyText());
        }
    }

    private String readyText() {
        return switch (this) {
            case JGROUPS, KAFKA -> "ready\n";
            case ETCD -> "ready to serve";
            case NATS -> "Server is ready";
        };
    }

    private static Child startEtcd(Testbed testbed, int id, int port, Path directory) throws IOException {
        String members = IntStream.range(0, SERVERS).mapToObj(each -> "n" + each + "=" + url(port + SERVERS + each))
                .collect(Collectors.joining(","));
        String forPeers = url(port + SERVERS + id);
        String forClients = url(port + id);
        return testbed.start("etcd", List.of("etcd", "--name", "n" + id, "--data-dir",
                directory.resolve("data").toString(), "--initial-cluster", members,
                "--quota-backend-bytes", "8000000000", "--listen-peer-urls", forPeers,
                "--initial-advertise-peer-urls", forPeers, "--listen-client-urls", forClients,
                "--advertise-client-urls", forClients), Map.of());
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }
}
