package io.synod.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples, run as their pages say. */
@Tag(Tags.LIBRARY)
class ExamplesIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Path EXAMPLES = Synod.root().resolve("examples");

    @TempDir
    private static Path directory;

    private static ProcessCluster cluster;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Process> started = new ArrayList<>();

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.up(directory, "--memory", "--replicas", "1");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    private Process java(Path out, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(out.toFile())).start();
        started.add(process);
        return process;
    }

    @Test
    void theLedgerKeepsItsBalance() throws Exception {
        Path target = EXAMPLES.resolve("ledger/target");
        for (String balance : List.of("5.0", "10.0")) {
            Path out = directory.resolve("ledger-" + balance);
            Process ledger = java(out, "-cp", target.resolve("classes") + ":" + target.resolve("lib") + "/*",
                    "ledger.Ledger", "data/cluster.properties");
            assertThat(ledger.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(out)).isEqualTo(
                    "deposited 5.00, which made it " + balance + "; the balance is " + balance + "\n");
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private Process store(int port) throws IOException {
        Path jar = EXAMPLES.resolve("kv/target/synod-example-kv-" + System.getProperty("synod.version") + ".jar");
        Path log = directory.resolve("kv-" + port + ".log");
        Process process = java(log, "-jar", jar.toString(), "--server.port=" + port, "--server.address=127.0.0.1");
        Await.until("the store at " + port + " answers", SOON, () -> {
            try {
                return call(port, "?", "GET", "").status() == 200;
            } catch (UncheckedIOException _) {
                return false;
            }
        }, () -> read(log));
        return process;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Http.Answer call(int port, String path, String method, String body) {
        URI uri = URI.create("http://127.0.0.1:" + port + "/kv" + path);
        return Http.call(http,
                HttpRequest.newBuilder(uri).timeout(SOON).method(method, BodyPublishers.ofString(body)).build());
    }

    @Test
    void theStoreIsTheSameAtEveryCopyAlsoAtOneThatWasKilled() throws Exception {
        int[] ports = {freePort(), freePort(), freePort()};
        Process killed = store(ports[0]);
        store(ports[1]);
        store(ports[2]);
        long version = call(ports[0], "/sky", "PUT", "blue").json().path("version").asLong();
        assertThat(call(ports[1], "/sky", "GET", "").json().path("value").asString()).isEqualTo("blue");

        killed.destroyForcibly().waitFor();
        assertThat(call(ports[1], "/sky?version=" + version, "PUT", "grey").status()).isEqualTo(200);
        assertThat(call(ports[2], "/sky?version=" + version, "PUT", "red").status()).isEqualTo(409);
        store(ports[0]);
        assertThat(call(ports[0], "/sky", "GET", "").json().path("value").asString()).isEqualTo("grey");
        assertThat(call(ports[0], "/nothing", "GET", "").status()).isEqualTo(404);
    }
}
