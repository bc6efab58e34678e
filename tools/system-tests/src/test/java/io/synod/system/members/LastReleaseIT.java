package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.LogConsumer;
import io.synod.protocol.Levels;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.client.Client;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The last release, as it was built, beside this version. An application with that release's library runs through
 * every step, and is never restarted (rule M26).
 */
@Tag(Tags.MEMBERS)
class LastReleaseIT {

    private static final Duration SOON = Duration.ofSeconds(90);

    /** Each round uses a stream, an object and a lock, checks what they return, and prints its number. */
    private static final String APPLICATION = """
            import io.synod.*;
            import io.synod.lock.*;

            public class Application {
                public interface Counter {
                    @Command long add();
                }

                public static class Plain implements Counter {
                    private long count;

                    public long add() {
                        return ++count;
                    }
                }

                public static void main(String[] args) throws Exception {
                    try (var synod = Synod.connect(java.nio.file.Path.of(args[0]));
                            var counter = synod.replicate("counter", Counter.class, new Plain());
                            var locks = new Locks(synod, "locks")) {
                        Log<String> log = synod.log(Codec.TEXT);
                        while (System.in.available() == 0) {
                            try (Lease lease = locks.acquire("orders")) {
                                long round = counter.call().add();
                                History<String> history = log.stream("rounds").read();
                                if (history.values().size() != round - 1) {
                                    throw new AssertionError(history.values() + " in round " + round);
                                }
                                log.append(Append.of("round " + round).to("rounds").ifUnchanged(history)).join();
                                System.out.println(round);
                            }
                            Thread.sleep(50);
                        }
                    }
                }
            }
            """;

    /** Runs a consumer before and after a line of input, and prints the number of an attempt that succeeds. */
    private static final String CONSUMER = """
            import io.synod.*;

            public class Application {
                public static void main(String[] args) throws Exception {
                    try (var synod = Synod.connect(java.nio.file.Path.of(args[0]))) {
                        for (int attempt = 0; attempt == 0 || attempt == 1 && System.in.read() > 0; attempt++) {
                            synod.log(Codec.TEXT).append(Append.of("order").to("orders")).join();
                            LogConsumer<String> mail = synod.log(Codec.TEXT).consumer("mail").streams("orders");
                            try {
                                mail.process(entry -> {
                                    mail.close();
                                    return Append.of("sent").to("mails");
                                });
                                System.out.println(attempt);
                            } catch (ConflictException e) {
                                System.out.println("conflict");
                            }
                        }
                    }
                }
            }
            """;

    @TempDir
    private Path directory;
    private LastRelease release;
    private Synod released;
    private Synod present;

    @BeforeEach
    void findTheRelease() throws IOException {
        release = LastRelease.require(LastReleaseIT.class);
        Map<String, String> shared =
                Map.of("SYNOD_DATA", directory.resolve("data").toString(), "SYNOD_JAVA_OPTS", Synod.QUICK_START);
        released = Synod.asShipped(release.script(), Files.createDirectory(directory.resolve("old")), shared);
        present = Synod.asShipped(directory, shared);
    }

    @Test
    void aLoadedClusterIsReplacedNodeByNodeGoesBackAndReachesTheNewLevel() throws IOException {
        int offset = ProcessCluster.freeOffset();
        released.run("up", "--replicas", "3", "--port-offset", String.valueOf(offset)).requireOk();
        try (ProcessCluster cluster = ProcessCluster.running(present, offset); Rounds rounds = new Rounds()) {
            rounds.awaitMore();
            for (Synod build : List.of(present, released, present)) {
                for (int id = 0; id < 3; id++) {
                    build.run("restart", "replica", String.valueOf(id)).requireOk();
                    cluster.awaitAcceptor("replica-" + id, "VOTING");
                    rounds.awaitMore();
                }
            }
            assertThat(present.run("upgrade").requireOk().out())
                    .isEqualTo("all speak protocol level " + Levels.OWN.highest() + " now\n");
            rounds.awaitMore();
            present.run("members", "replace", "replica", "0").requireOk();
            rounds.awaitMore();

            long last = rounds.end();
            assertThat(present.run("tail", "--stream", "rounds", "--from", "earliest").requireOk().out().lines())
                    .hasSize(Math.toIntExact(last)).last().asString().endsWith("round " + last);
            assertThat(cluster.exceptionsLogged()).isEmpty();
            present.run("stop", "replica", "1").requireOk();
            assertThat(released.run("restart", "replica", "1").exit()).as("a member cannot go back now").isEqualTo(1);
        }
    }

    @Test
    void anApplicationWorksInANewClusterAndAfterItsRestore() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(present, "--replicas", "1")) {
            assertThat(cluster.paxos("replica-0").at("/cluster/level").asInt()).isEqualTo(Levels.OWN.highest());
            runBriefly();
            present.run("backup", "backup").requireOk();
            present.run("restore", "--cluster", clusterFile().toString(), "backup", "--yes").requireOk();
            runBriefly();
            released.run("submit", "a value").requireOk();
            released.run("status").requireOk();
        }
    }

    @Test
    void theReleasedLibraryRunsBesideAnOwnerAndGetsItsConsumerOnlyAfterIt() throws Exception {
        try (ProcessCluster _ = ProcessCluster.up(present, "--replicas", "1");
                var synod = io.synod.Synod.connect(clusterFile())) {
            var log = synod.log(Codec.TEXT);
            LogConsumer<String> billing = log.consumer("billing").streams("rounds").lease(Duration.ofSeconds(1));
            Thread.ofPlatform().start(() -> billing.process(entry -> Append.of(entry.value()).to("bills")));
            try (billing; Rounds rounds = new Rounds()) {
                rounds.awaitMore();
                long last = rounds.end();
                Await.until("each round has a bill", SOON, () -> log.stream("bills").read().values().size() == last);
                assertThat(rounds.running.err()).doesNotContain("WARNING", "SEVERE");
            }
            ConsumerClaim<String> owner = Objects.requireNonNull(log.consumer("mail").claim());
            try (Rounds attempts = new Rounds(CONSUMER)) {
                Await.until("it has tried", SOON, () -> attempts.running.out().endsWith("\n"));
                assertThat(attempts.running.out()).isEqualTo("conflict\n");
                owner.close();
                assertThat(attempts.end()).isOne();
            }
            assertThat(log.stream("mails").read().values()).containsExactly("sent");
        }
    }

    @Test
    void aConsumerRunsWithoutAnOwnerAtReleasedServers() {
        int offset = ProcessCluster.freeOffset();
        released.run("up", "--replicas", "1", "--port-offset", String.valueOf(offset)).requireOk();
        try (ProcessCluster _ = ProcessCluster.running(present, offset)) {
            String line = present.run("submit", "one").requireOk().out();
            Synod.Result first = present.run("tail", "--consumer", "mail").requireOk();
            assertThat(first.out()).isEqualTo(line);
            assertThat(first.err()).containsOnlyOnce("runs without an owner");
            assertThat(present.run("tail", "--consumer", "mail").requireOk().out()).isEmpty();
        }
    }

    /** Each example reads, decides and appends. Its folder has the client of the release. */
    @Test
    void theReleasedClientsForPythonAndTypeScriptWorkInANewCluster() throws IOException {
        Path python = Client.PYTHON.folder(release.root());
        Path typescript = Client.TYPESCRIPT.folder(release.root());
        Requirement.LAST_RELEASE.orSkip(getClass(), Files.isDirectory(typescript.resolve("dist")));
        Requirement.PYTHON_PACKAGES.orSkip(getClass(),
                Commands.run(SOON, List.of(Client.python(), "-c", "import httpx, websockets")).exit() == 0);
        Files.createSymbolicLink(Files.createDirectory(directory.resolve("node_modules")).resolve("synod-client"),
                typescript);
        Files.copy(typescript.resolve("examples/bank.ts"), directory.resolve("bank.mts"));
        run(typescript.resolve("node_modules/.bin/tsc"), "--strict", "--target", "es2022", "--module", "nodenext",
                "--types", "node", "--typeRoots", typescript.resolve("node_modules/@types"), "bank.mts");
        try (ProcessCluster cluster = ProcessCluster.up(present, "--replicas", "1")) {
            String url = "synod://127.0.0.1:" + cluster.httpPort("replica-0");

            assertThat(run("env", "PYTHONPATH=" + python.resolve("src"), Client.python(),
                    python.resolve("examples/bank.py"), url))
                    .containsExactly("[True, True, False]", "{'account-a': 20, 'account-b': 80}");
            assertThat(run("node", "bank.mjs", url)).containsExactly("3 of 10 transfers were made",
                    "checking: 10, savings: 90");
        }
    }

    @Test
    void aClusterBeginsAtTheLevelThatUpIsGiven() {
        try (ProcessCluster cluster = ProcessCluster.up(present, "--replicas", "1", "--forming-level", "3")) {
            assertThat(cluster.paxos("replica-0").at("/cluster/level").asInt()).isEqualTo(3);
            present.run("stop").requireOk();
            assertThat(present.run("up", "--forming-level", "4").err()).contains("--forming-level is 4");
            present.run("up", "--forming-level", "3").requireOk();
        }
    }

    private List<String> run(Object... words) {
        Commands.Ended ended = Commands.run(directory, SOON, Stream.of(words).map(String::valueOf).toList());
        assertThat(ended.exit()).as(ended.output()).isZero();
        return ended.output().lines().toList();
    }

    private void runBriefly() throws IOException {
        try (Rounds rounds = new Rounds()) {
            rounds.awaitMore();
            rounds.end();
        }
    }

    private Path clusterFile() {
        return present.data().resolve("cluster.properties");
    }

    /** The running application. */
    private final class Rounds implements AutoCloseable {

        private final Synod.Running running;

        Rounds() throws IOException {
            this(APPLICATION);
        }

        Rounds(String source) throws IOException {
            List<String> command = new ArrayList<>(Synod.quickJava());
            try (Stream<Path> jars = Files.list(release.libraries())) {
                command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp",
                        jars.filter(jar -> jar.getFileName().toString().matches("synod-(client|common)-\\d.*"))
                                .map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                        Files.writeString(directory.resolve("Application.java"), source).toString(),
                        clusterFile().toString()));
            }
            Path out = directory.resolve("application.out");
            Path err = directory.resolve("application.err");
            running = new Synod.Running(
                    new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start(),
                    "application", out, err);
        }

        void awaitMore() {
            long wanted = running.out().lines().count() + 10;
            Await.until("the application goes on", SOON, () -> {
                assertThat(running.process().isAlive()).as(running::err).isTrue();
                return running.out().lines().count() >= wanted;
            });
        }

        /** Ends the application, and returns the number of its last round. */
        long end() throws IOException {
            running.process().getOutputStream().write('\n');
            running.process().getOutputStream().flush();
            return Long.parseLong(running.await(SOON).requireOk().out().lines().toList().getLast());
        }

        @Override
        public void close() {
            running.process().destroyForcibly();
        }
    }
}
