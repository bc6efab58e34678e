package io.synod.system.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.FreePorts;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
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

/** The example that connects to a cluster, run as its page says, against the smallest one. */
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
    void theLedgerHasOneBalanceByClusterFileAndByUrl() throws Exception {
        String url = Files.readString(directory.resolve("data/url")).strip();
        Path target = EXAMPLES.resolve("ledger/target");
        for (String balance : List.of("5.0", "10.0")) {
            Path out = directory.resolve("ledger-" + balance);
            Process ledger = java(out, "-cp", target.resolve("classes") + ":" + target.resolve("lib") + "/*",
                    "ledger.Ledger", balance.equals("5.0") ? "data/cluster.properties" : url);
            assertThat(ledger.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(out)).isEqualTo(
                    "deposited 5.00, which made it " + balance + "; the balance is " + balance + "\n");
        }
    }

    @Test
    void theBookingsEmbedANodeIfTheyAreGivenNoCluster() throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of("-jar", ExampleLoad.bookingsJar(), "--server.address=127.0.0.1", "--server.port=0",
                "--logging.pattern.console=%m%n"));
        try (Program bookings = new Program(directory, command)) {
            bookings.awaitLine("Started BookingsServer");
            assertThat(directory.resolve("bookings-data")).isNotEmptyDirectory();
        }
    }

    @Test
    void withoutASharedDatabaseEachProcessOfTheBookingsFillsItsOwnTable() throws IOException {
        List<Integer> ports = List.of(FreePorts.ofMember(), FreePorts.ofMember());
        try (Program one = bookingsAt(ports.getFirst()); Program two = bookingsAt(ports.getLast())) {
            List.of(one, two).forEach(program -> program.awaitLine("Started BookingsServer"));
            String at = Http.send(http, ofShow(ports.getFirst(), "seats/1,2?guest=ann&cents=1")
                    .PUT(BodyPublishers.noBody()).build()).headers().firstValue("Written-At").orElseThrow();
            for (int port : ports) {
                assertThat(Http.call(http, ofShow(port, "takings?after=" + at).build()).text()).contains("\"sold\":2,");
            }
        }
    }

    private static Program bookingsAt(int port) throws IOException {
        List<String> command = new ArrayList<>(Synod.quickJava());
        command.addAll(List.of("-jar", ExampleLoad.bookingsJar(), "--server.address=127.0.0.1", "--server.port=" + port,
                "--logging.pattern.console=%m%n", "--synod.cluster-file=data/cluster.properties"));
        return new Program(directory, command);
    }

    private static HttpRequest.Builder ofShow(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/shows/tosca/" + path)).timeout(SOON);
    }

    @Test
    void oneReplicaIsOneProcessThatAlsoAnswersAtThePortOfAClientService() {
        assertThat(cluster.services()).containsExactly("replica-0");
        for (String service : List.of("replica-0", "client-0")) {
            URI values = URI.create("http://127.0.0.1:" + cluster.httpPort(service) + "/api/values");
            assertThat(Http.call(http, HttpRequest.newBuilder(values).POST(BodyPublishers.ofString(service)).build())
                    .status()).isEqualTo(201);
        }
        cluster.synod().run("status").requireOk();
    }
}
