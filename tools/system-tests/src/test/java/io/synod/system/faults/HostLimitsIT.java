package io.synod.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.Hosts;
import io.synod.system.support.Http;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.io.Writer;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service at the limits of its host, and of a request, names the cause and keeps its data. */
@Tag(Tags.FAULTS)
class HostLimitsIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String REPLICA = "replica-0";
    private static final int VALUES = 4_200;
    private static final int BODY_BYTES_MAX = 64 << 10;

    @TempDir
    private Path directory;

    @Test
    void tooManyOpenFilesAreNotTakenForAFullDisk() throws Exception {
        assumeTrue(Commands.exists("prlimit"));
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1")) {
            cluster.synod().run("submit", "before").requireOk();
            String pid = String.valueOf(cluster.pid(REPLICA));
            int files = Objects.requireNonNull(Path.of("/proc", pid, "fd").toFile().list()).length + 20;
            assertThat(Commands.run(SOON, List.of("prlimit", "--pid", pid, "--nofile=" + files)).exit()).isZero();
            List<Socket> held = new ArrayList<>();
            Synod.Running submit;
            try {
                while (held.size() < 50) {
                    held.add(new Socket("127.0.0.1", cluster.httpPort(REPLICA)));
                }
                Await.until("the cause is logged", SOON, () -> cluster.log(REPLICA).contains("Too many open files"));
                // These commits fill several segments. The acceptor goes on only if it gets a file for the next one.
                submit = cluster.synod().startWithPipe("submit", "-q", "-o", "1", "--deadline", "120s");
                try (Writer lines = submit.process().outputWriter(StandardCharsets.UTF_8)) {
                    lines.write("v\n".repeat(VALUES));
                }
                Await.until("the acceptor names the cause", SOON, () -> cluster.log(REPLICA).lines().anyMatch(
                        line -> line.contains("refuses new instances") && line.contains("Too many open files")));
                // The disk is looked at twice a second, and the lack of files lasts for several looks.
                var _ = submit.process().waitFor(Duration.ofSeconds(3));
            } finally {
                for (Socket socket : held) {
                    socket.close();
                }
            }
            submit.await(Duration.ofMinutes(2)).requireOk();
            cluster.synod().run("submit", "after").requireOk();
            assertThat(cluster.synod().run("tail", "--from", "earliest").requireOk().out()).hasLineCount(VALUES + 2);
            assertThat(cluster.log(REPLICA)).doesNotContain("disk is nearly full");
        }
    }

    @Test
    void aRootThatCannotBeWrittenIsNamedInOneLine() throws IOException {
        Requirement.NAMESPACES.orSkip(getClass(), Hosts.arePossible());
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        Commands.Ended ended = Commands.run(SOON, List.of("unshare", "--net", "--mount", "bash", "-ec", """
                ip link set lo up
                mount -t tmpfs -o ro none "$1"
                cd "$1/.."
                SYNOD_BUILD=skip SYNOD_JAVA_OPTS="-Djava.io.tmpdir=$1" exec "$0" run replica-0 \
                --paxos.cluster.replica-count=1
                """, Synod.root().resolve("synod").toString(), temporary.toString()));
        assertThat(ended.exit()).isEqualTo(1);
        assertThat(ended.output()).doesNotContain("\tat ")
                .contains(
                        "Cannot start: the web server cannot write to the directory for temporary files, " + temporary);
    }

    @Test
    void everyBodyIsBoundedWhetherItsLengthIsAnnouncedOrNot() {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "1");
                HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            cluster.submit(REPLICA, "large", "x".repeat(2 * BODY_BYTES_MAX)).requireStatus(201);
            String level = "{\"configuredLevel\":\"INFO\"}";
            String largest = level + " ".repeat(BODY_BYTES_MAX - level.length());
            for (boolean chunked : List.of(false, true)) {
                assertThat(post(http, cluster, "loggers/io.synod", largest, chunked).status()).isEqualTo(204);
                for (String call : List.of("trim", "members", "backup", "rejoin", "continue", "loggers/io.synod")) {
                    assertThat(post(http, cluster, call, largest + " ", chunked).requireStatus(400).text()).as(call)
                            .contains("the body must have at most 65536 bytes");
                }
            }
        }
    }

    private static Http.Answer post(HttpClient http, ProcessCluster cluster, String call, String json,
            boolean chunked) {
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofString(json);
        return Http.call(http,
                HttpRequest
                        .newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(REPLICA) + "/actuator/" + call))
                        .header("Content-Type", "application/json")
                        .POST(chunked ? HttpRequest.BodyPublishers.fromPublisher(body) : body).build());
    }
}
