package io.synod.system.library.embedded;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The processes of {@code examples/kv}, each an embedded member of one cluster, on free ports. */
final class KeyValueMembers implements AutoCloseable {

    static final int COUNT = 3;
    private static final Duration START_MAX = Duration.ofSeconds(90);
    private static final Duration CALL_MAX = Duration.ofSeconds(30);

    private final Path directory;
    private final List<String> options;
    private final int offset = ProcessCluster.freeOffset();
    private final Map<Integer, Process> running = new HashMap<>();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private List<Integer> listed = IntStream.range(0, COUNT).boxed().toList();

    /** @param options further arguments of each process */
    KeyValueMembers(Path directory, String... options) {
        this.directory = directory;
        this.options = List.of(options);
    }

    String addresses() {
        return IntStream.rangeClosed(0, listed.getLast()).mapToObj(id -> listed.contains(id) ? address(id) : "-")
                .collect(Collectors.joining(","));
    }

    String address(int id) {
        return "127.0.0.1:" + (7_500 + offset + id);
    }

    /** Sets the ids, in rising order, whose addresses are given to the members that start from now on. */
    void list(Integer... ids) {
        listed = List.of(ids);
    }

    /** The HTTP port of a member's replica. */
    int replicaPort(int id) {
        return 8_500 + offset + id;
    }

    private int storePort(int id) {
        return 8_900 + offset + id;
    }

    /** Starts members, and waits until each answers. */
    void start(int... ids) throws IOException {
        Path jar = Synod.root()
                .resolve("examples/kv/target/synod-example-kv-" + System.getProperty("synod.version") + ".jar");
        for (int id : ids) {
            List<String> arguments = new ArrayList<>(List.of("--synod.embedded.id=" + id,
                    "--synod.embedded.members=" + addresses(), "--server.port=" + storePort(id),
                    "--server.address=127.0.0.1"));
            arguments.addAll(options);
            launch(id, jar, arguments);
        }
        for (int id : ids) {
            awaitAnswer(id, storePort(id));
        }
    }

    /** Starts a replica-service in a member's place, on that member's stores. */
    void startService(int id, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("--paxos.id=" + id, "--paxos.cluster.replicas=" + addresses(),
                "--server.port=" + replicaPort(id), "--paxos.acceptor.data-directory=kv-data/" + id + "/acceptor",
                "--paxos.learner.data-directory=kv-data/" + id + "/learner"));
        all.addAll(List.of(arguments));
        launch(id, Synod.executableJar("replica"), all);
        awaitAnswer(id, replicaPort(id));
    }

    private void launch(int id, Path jar, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of("-Djava.io.tmpdir=" + directory, "-jar", jar.toString()));
        command.addAll(arguments);
        running.put(id, new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile())).start());
    }

    private void awaitAnswer(int id, int port) {
        Await.until("member " + id + " answers", START_MAX, () -> {
            try {
                return call(port, "GET", "/actuator/health/readiness", "").status() > 0;
            } catch (UncheckedIOException _) {
                return false;
            }
        }, () -> logText(id));
    }

    private Path log(int id) {
        return directory.resolve("member-" + id + ".log");
    }

    String logText(int id) {
        try {
            return Files.readString(log(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills members by SIGKILL, all at once. */
    void kill(int... ids) {
        IntStream.of(ids).mapToObj(running::remove).map(Process::destroyForcibly).toList()
                .forEach(process -> process.onExit().join());
    }

    /** Sends a signal, such as {@code STOP}, to a member that runs. */
    void signal(int id, String signal) {
        Commands.signal(Objects.requireNonNull(running.get(id)).pid(), signal);
    }

    /** Calls the store at a member; any thread may. */
    Http.Answer store(int id, String method, String path, String body) {
        return call(storePort(id), method, "/kv" + path, body);
    }

    private Http.Answer call(int port, String method, String path, String body) {
        return Http.call(http, HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(CALL_MAX)
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build());
    }

    @Override
    public void close() {
        kill(running.keySet().stream().mapToInt(id -> id).toArray());
        http.shutdownNow();
    }
}
