package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.file.StoreFiles;
import io.synod.protocol.Levels;
import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.client.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The last release beside this version. The release's clients share one new cluster of this version. */
@Tag(Tags.MEMBERS)
@Tag(Tags.SLOW)
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fields are set before the first test
class LastReleaseIT {

    private static final Duration SOON = Duration.ofSeconds(90);

    private Path directory;
    private Release release;
    private @Nullable ProcessCluster shared;

    @BeforeAll
    void startSharedCluster(@TempDir Path folder) {
        directory = folder;
        release = Release.last(getClass());
        shared = ProcessCluster.up(present(folder), "--replicas", "1");
    }

    @AfterAll
    void stopSharedCluster() {
        if (shared != null) {
            shared.close();
        }
    }

    /** An application with the release's library runs through every step, and is never restarted (rule M26). */
    @Test
    void aLoadedClusterIsReplacedNodeByNodeGoesBackAndIsUpgraded(@TempDir Path folder) throws IOException {
        Synod released = released(folder);
        Synod present = present(folder);
        int offset = ProcessCluster.freeOffset();
        released.run("up", "--replicas", "3", "--port-offset", String.valueOf(offset)).requireOk();
        try (ProcessCluster cluster = ProcessCluster.running(present, offset);
                var rounds = start(present, ReleasedApplication.ROUNDS)) {
            rounds.awaitMore();
            upgrade(cluster, rounds);
            requireRefusedAndUnchanged(present, released);
            for (int id = 0; id < 3; id++) {
                goBack(cluster, released, id);
                rounds.awaitMore();
            }
            upgrade(cluster, rounds);
            assertThat(present.run("upgrade").requireOk().out()).isEqualTo(release.upgradeMessage() + "\n");
            rounds.awaitMore();
            present.run("members", "replace", "replica", "0").requireOk();
            rounds.awaitMore();

            long last = rounds.end();
            assertThat(present.run("tail", "--stream", "rounds", "--from", "earliest").requireOk().out().lines())
                    .hasSize(Math.toIntExact(last)).last().asString().endsWith("round " + last);
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    /** Each start converts two stores. No acceptor rejoins, which would give its store another id. */
    private static void upgrade(ProcessCluster cluster, ReleasedApplication rounds) {
        for (int id = 0; id < 3; id++) {
            String replica = "replica-" + id;
            JsonNode storageId = cluster.role(replica, "acceptor").required("storageId");
            assertThat(stores(cluster.synod(), id)).allMatch(store -> Files.isDirectory(store.resolve("engine")));

            cluster.synod().run("restart", "replica", String.valueOf(id)).requireOk();

            cluster.awaitAcceptor(replica, "VOTING");
            assertThat(cluster.role(replica, "acceptor").required("storageId")).isEqualTo(storageId);
            assertThat(stores(cluster.synod(), id)).noneMatch(store -> Files.exists(store.resolve("engine")));
            rounds.awaitMore();
        }
    }

    /** Leaves replica 0 stopped. */
    private static void requireRefusedAndUnchanged(Synod present, Synod released) throws IOException {
        present.run("stop", "replica", "0").requireOk();
        Map<Path, Long> before = checksums(stores(present, 0));

        Synod.Result refused = released.run("start", "replica", "3");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("its format is 3", "start the version that wrote it");
        assertThat(checksums(stores(present, 0))).isEqualTo(before);
    }

    /** Takes the steps of "Going back" in {@code docs/operate/upgrading.md}. */
    private static void goBack(ProcessCluster cluster, Synod released, int id) throws IOException {
        String replica = "replica-" + id;
        if (cluster.services().contains(replica)) {
            Await.until(replica + " may stop", SOON, () -> released.run("status", "--ok-to-stop", replica).exit() == 0);
            released.run("stop", "replica", String.valueOf(id)).requireOk();
        }
        Path data = cluster.synod().data();
        Path converted = Files.createDirectory(data.resolve("converted-" + id));
        Files.move(data.resolve("store/" + replica + "/store"), converted.resolve("store"));
        Files.move(data.resolve("store/" + replica + "-learner"), converted.resolve("learner"));
        assertThat(released.run("start", "replica", "3").err()).contains(replica + " does not vote");
        released.run("rejoin", "acceptor", String.valueOf(id)).requireOk();
        Await.until("the cluster is healthy", SOON, () -> released.run("status").out().contains("Healthy"));
    }

    /** Returns the stores of a replica's acceptor and learner. */
    private static List<Path> stores(Synod launcher, int replica) {
        return Stream.of("", "-learner")
                .map(role -> launcher.data().resolve("store/replica-" + replica + role + "/store")).toList();
    }

    private static Map<Path, Long> checksums(List<Path> stores) throws IOException {
        Map<Path, Long> checksums = new TreeMap<>();
        for (Path store : stores) {
            for (Path file : StoreFiles.tree(store)) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file));
                checksums.put(file, checksum.getValue());
            }
        }
        return checksums;
    }

    @Test
    void anApplicationWorksInANewClusterAndAfterItsRestore() throws IOException {
        Synod present = shared().synod();
        assertThat(shared().paxos("replica-0").at("/cluster/level").asInt()).isEqualTo(Levels.OWN.highest());
        runBriefly();
        present.run("backup", "backup").requireOk();
        present.run("restore", "--cluster", clusterFile(present).toString(), "backup", "--yes").requireOk();
        runBriefly();
        Synod released = released(directory);
        released.run("submit", "a value").requireOk();
        released.run("status").requireOk();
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
        String url = "synod://127.0.0.1:" + shared().httpPort("replica-0");

        assertThat(run("env", "PYTHONPATH=" + python.resolve("src"), Client.python(),
                python.resolve("examples/bank.py"), url))
                .containsExactly("[True, True, False]", "{'account-a': 20, 'account-b': 80}");
        assertThat(run("node", "bank.mjs", url)).containsExactly("3 of 10 transfers were made",
                "checking: 10, savings: 90");
    }

    @Test
    void theReleasedLibraryTakesAConsumerOverWhereItsOwnerLeftIt() throws Exception {
        try (var synod = io.synod.Synod.connect(clusterFile(shared().synod()))) {
            var log = synod.log(Codec.TEXT);
            ConsumerClaim<String> owner = Objects.requireNonNull(log.consumer("mail").claim());
            owner.move(log.append(Append.of("handled").to("orders")).join().next());
            try (var attempts = start(shared().synod(), ReleasedApplication.CONSUMER)) {
                Await.until("it has ordered", SOON, () -> log.stream("orders").read().values().contains("order"));
                owner.close();
                attempts.end();
                assertThat(attempts.out()).isEqualTo("0\n1\n");
            }
            assertThat(log.stream("mails").read().values()).containsExactly("sent order", "sent order");
        }
    }

    private ProcessCluster shared() {
        return Objects.requireNonNull(shared);
    }

    /** Returns this version's launcher for the cluster in a folder. */
    private static Synod present(Path folder) {
        return Synod.asShipped(folder, environment(folder));
    }

    /** Returns the release's launcher for the cluster in a folder. */
    private Synod released(Path folder) throws IOException {
        return Synod.asShipped(release.script(), Files.createDirectory(folder.resolve("old")), environment(folder));
    }

    private ReleasedApplication start(Synod launcher, String source) throws IOException {
        return new ReleasedApplication(release, launcher.data(), source);
    }

    private static Path clusterFile(Synod launcher) {
        return launcher.data().resolve("cluster.properties");
    }

    private static Map<String, String> environment(Path folder) {
        return Map.of("SYNOD_DATA", folder.resolve("data").toString(), "SYNOD_JAVA_OPTS", Synod.QUICK_START);
    }

    private List<String> run(Object... words) {
        Commands.Ended ended = Commands.run(directory, SOON, Stream.of(words).map(String::valueOf).toList());
        assertThat(ended.exit()).as(ended.output()).isZero();
        return ended.output().lines().toList();
    }

    private void runBriefly() throws IOException {
        try (var rounds = start(shared().synod(), ReleasedApplication.ROUNDS)) {
            rounds.awaitMore();
            rounds.end();
        }
    }
}
