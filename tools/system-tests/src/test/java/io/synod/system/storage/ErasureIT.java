package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Log;
import io.synod.Position;
import io.synod.embedded.EmbeddedSynod;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.system.support.http.Guarded;
import io.synod.system.support.http.HttpLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Erased bytes leave every file, and nothing else changes. {@link ReleasedDataIT} erases among separate roles. */
@Tag(Tags.STORAGE)
@Order(3)
class ErasureIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String MARKER = "Zq7xK2vWm9Rt";
    /** The marker is there twice, since a write-ahead log cuts its records at the ends of its blocks. */
    private static final String SECRET = MARKER + " lives at " + MARKER;
    private static final String STREAM = "user-17";
    private static final String FIRST = "replica-0";
    private static final String DOWN = "replica-2";
    private static final List<String> REPLICAS = List.of(FIRST, "replica-1", DOWN);
    /** Learners compare their hashes at each multiple of this many instances. */
    private static final int HASH_INSTANCES = 1_024;

    @TempDir
    private Path directory;

    /** The positions of the first value of the stream, of its keyed value, and of its last value. */
    private record Written(Position first, Position keyed, Position last) {}

    @Test
    @Tag(Tags.SLOW)
    void aMarkerLeavesEveryFileOfAClusterUnderLoadAndOfItsBackups() throws IOException {
        eraseUnderLoad((_, log, written) -> requireSameVerdicts(log, written));
    }

    @Test
    void aMemberThatJoinsAfterAnErasureGetsNoMarkerAndTheSameHashes() throws IOException {
        eraseUnderLoad((cluster, log, written) -> {
            List<JsonNode> expected = ErasedLogs.read(cluster, FIRST);
            cluster.synod().run("members", "add", "replica", "3").requireOk();
            ErasedLogs.requireBeginning(cluster, "replica-3", expected);
            assertThat(Traces.of(MARKER, cluster.synod().data())).isEmpty();
            requireSameVerdicts(log, written);
            requireHashesAgree(cluster, log);
            assertThat(Traces.of(MARKER, cluster.synod().data())).as("the retry goes with the next erasure").isEmpty();
        });
    }

    /** What a test does with the loaded cluster once the erasure is complete. */
    private interface Afterwards {
        void check(ProcessCluster cluster, Log<String> log, Written written);
    }

    private void eraseUnderLoad(Afterwards afterwards) throws IOException {
        Path incremental = directory.resolve("incremental");
        List<JsonNode> expected;
        try (ProcessCluster cluster = ProcessCluster.up(folder("old"), "--replicas", "3");
                io.synod.Synod application = connect(cluster);
                HttpLoad load = new HttpLoad(cluster)) {
            Log<String> log = application.log(Codec.TEXT);
            Written written = writeMarkers(log);
            cluster.put(FIRST, "/api/checkpoints/" + cluster.delivered(FIRST) + "?name=books", "balance 12")
                    .requireStatus(201);
            expected = ErasedLogs.without(STREAM, ErasedLogs.read(cluster, DOWN));
            backUp(cluster, incremental);
            // A backup that is killed leaves its copy at the learner.
            cluster.post(DOWN, "/actuator/backup", "{\"copy\":\"abandoned\"}").requireStatus(200);
            JsonNode ballot = ballot(cluster);
            cluster.kill(DOWN);
            assertThat(Traces.of(MARKER, incremental)).isNotEmpty();
            for (String replica : REPLICAS) {
                assertThat(stores(cluster, replica)).noneMatch(store -> Traces.of(MARKER, store).isEmpty());
            }

            long decided = load.decided();
            eraseWhileOneIsDown(cluster, expected, ballot);
            assertThat(load.decided()).isGreaterThan(decided);
            assertThat(Traces.of(MARKER, cluster.synod().data())).isEmpty();
            REPLICAS.forEach(replica -> ErasedLogs.requireBeginning(cluster, replica, expected));
            for (Path backup : List.of(incremental, directory.resolve("full"))) {
                backUp(cluster, backup);
                assertThat(Traces.of(MARKER, backup)).isEmpty();
            }
            assertThat(log.stream(STREAM).read().values()).isEmpty();
            assertThat(log.stream("orders").read().values()).containsExactly("of another person");

            afterwards.check(cluster, log, written);
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
        try (ProcessCluster cluster = ProcessCluster.restored(folder("new"), incremental, "--acceptors", "1")) {
            ErasedLogs.requireBeginning(cluster, "learner-0", expected);
            assertThat(cluster.get("learner-0", "/api/checkpoints/latest?name=books").text()).isEqualTo("balance 12");
            cluster.synod().run("submit", "after").requireOk();
            awaitComplete(cluster, "learner-0");
            assertThat(Traces.of(MARKER, cluster.synod().data())).isEmpty();
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    private static Append<String> keyed() {
        return Append.of("keyed " + SECRET).to(STREAM).header("name", MARKER).withKey("signup-17");
    }

    private static Written writeMarkers(Log<String> log) {
        Position first = log.append(Append.of(SECRET).to(STREAM)).join();
        log.append(Append.of("only in a header").to(STREAM).header("name", MARKER)).join();
        Position keyed = log.append(keyed()).join();
        assertThat(log.append(keyed()).join()).isEqualTo(keyed);
        assertThatThrownBy(log.append(Append.of("refused " + SECRET).to(STREAM).ifUnchanged(STREAM, first))::join)
                .hasCauseInstanceOf(ConflictException.class);
        Position last = log.append(Append.of(SECRET).to("orders", STREAM).and("of another person").to("orders")).join();
        return new Written(first, keyed, last);
    }

    private static void eraseWhileOneIsDown(ProcessCluster cluster, List<JsonNode> expected, JsonNode ballot) {
        Synod synod = cluster.synod();
        Synod.Running erase = synod.startWithPipe("erase", STREAM, "--yes", "--wait");
        Await.until("only the replica that is down holds up the erasure", SOON,
                () -> waitsOnlyForTheReplicaThatIsDown(cluster, ballot), () -> latest(cluster, FIRST) + erase.err());
        Await.until("the command names the replica", SOON, () -> erase.err().contains("learner 2"), erase::err);
        assertThat(synod.run("status").out()).containsPattern("rasure.*(learner|replica).2");
        assertThat(erase.process().isAlive()).isTrue();
        ErasedLogs.requireBeginning(cluster, FIRST, expected);
        stores(cluster, FIRST).forEach(store -> assertThat(Traces.of(MARKER, store)).isEmpty());
        stores(cluster, DOWN).forEach(store -> assertThat(Traces.of(MARKER, store)).isNotEmpty());

        synod.run("up").requireOk();
        erase.await(SOON).requireOk();
    }

    /**
     * After an election, which a short pause of either replica causes, the acceptors that run stay missing too. They
     * may purge the batches of the former ballot only when every learner holds those instances (rule E9).
     */
    private static boolean waitsOnlyForTheReplicaThatIsDown(ProcessCluster cluster, JsonNode ballotBefore) {
        List<String> missing = latest(cluster, FIRST).path("missing").valueStream().map(JsonNode::asString)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!ballot(cluster).equals(ballotBefore)) {
            missing.removeIf(member -> member.matches("acceptor [01]") && Traces
                    .of(MARKER, stores(cluster, member.replace("acceptor ", "replica-")).getFirst()).isEmpty());
        }
        return missing.equals(List.of("acceptor 2", "learner 2"));
    }

    private static JsonNode ballot(ProcessCluster cluster) {
        return cluster.role(FIRST, "acceptor").required("promised");
    }

    private static void requireSameVerdicts(Log<String> log, Written written) {
        assertThat(log.append(keyed()).join()).isEqualTo(written.keyed());
        for (Position outdated : List.of(written.first(), written.last())) {
            assertThatThrownBy(log.append(Append.of("late").ifUnchanged(STREAM, outdated))::join).cause()
                    .isInstanceOfSatisfying(ConflictException.class,
                            conflict -> assertThat(conflict.conflicts().getFirst().actual()).isEqualTo(outdated));
        }
        log.append(Append.of("in time").ifUnchanged(STREAM, written.last().next())).join();
    }

    /** A learner stops if its hash differs. The erasure is complete only after all have reported later instances. */
    private static void requireHashesAgree(ProcessCluster cluster, Log<String> log) {
        long compared = (cluster.delivered(FIRST) / HASH_INSTANCES + 1) * HASH_INSTANCES;
        long reached = 0;
        while (reached <= compared) {
            reached = log.append("filler").join().instance();
        }
        cluster.synod().run("erase", STREAM, "--yes", "--wait").requireOk();
        awaitComplete(cluster, "replica-3");
        log.append("after the comparison").join();
        for (String replica : List.of(FIRST, "replica-1", DOWN, "replica-3")) {
            cluster.get(replica, "/api/position").requireStatus(200);
            assertThat(cluster.role(replica, "learner").path("state").asString()).isIn("CURRENT", "BEHIND");
        }
    }

    @Test
    void anErasureIsFinishedAfterAKillAndABackupWaitsForIt() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(folder("cluster"), "--replicas", "1")) {
            List<String> streams = List.of("killed-at-once", "killed-meanwhile", "backed-up");
            try (io.synod.Synod application = connect(cluster)) {
                Log<String> log = application.log(Codec.TEXT);
                for (int round = 0; round < 300; round++) {
                    for (String stream : streams) {
                        log.append(Append.of((MARKER + stream).repeat(1_000)).to(stream).and("kept " + round)
                                .to("kept")).join();
                    }
                }
            }
            List<JsonNode> expected = ErasedLogs.read(cluster, FIRST);
            Path segments = learnerDirectory(cluster, FIRST).resolve("store/log");
            for (String stream : streams.subList(0, 2)) {
                assertThat(Traces.of(MARKER + stream, segments)).isNotEmpty();
                Set<String> files = namesIn(segments);
                erase(cluster, stream);
                if (stream.equals("killed-meanwhile")) {
                    Await.until("the learner writes a file", SOON, () -> !namesIn(segments).equals(files));
                }
                cluster.kill(FIRST);
                cluster.synod().run("up").requireOk();

                expected = ErasedLogs.without(stream, expected);
                ErasedLogs.requireBeginning(cluster, FIRST, expected);
                awaitComplete(cluster, FIRST);
                assertThat(Traces.of(MARKER + stream, cluster.synod().data())).isEmpty();
                ErasedLogs.requireBeginning(cluster, FIRST, expected);
            }

            erase(cluster, "backed-up");
            // The command line takes longer to start than the erasure takes.
            cluster.post(FIRST, "/actuator/backup", "{\"copy\":\"early\"}").requireStatus(200);
            assertThat(Traces.of(MARKER, learnerDirectory(cluster, FIRST).resolve("backup"))).isEmpty();
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    @Test
    void anEmbeddedMemberErasesOnlyForAnOperator() throws IOException {
        Guarded guarded = Guarded.make(directory, null);
        Path data = folder("member");
        int udpPort = 7_500 + ProcessCluster.freeOffset();
        int port = udpPort + 1_000;
        String request = "{\"stream\":\"" + STREAM + "\"}";
        try (io.synod.Synod member = EmbeddedSynod.member(0, "127.0.0.1:" + udpPort).directory(data)
                .tokensFile(guarded.entries()).tokenFile(guarded.tokenFile("submitter")).start()) {
            Log<String> log = member.log(Codec.TEXT);
            Written written = writeMarkers(log);
            guarded.call(port, "POST", "/api/erasures", null, request).requireStatus(401);
            guarded.call(port, "POST", "/api/erasures", "reader", request).requireStatus(403);
            guarded.call(port, "POST", "/api/erasures", "submitter", request).requireStatus(403);
            assertThat(log.stream(STREAM).read().values()).hasSize(4);
            assertThat(Traces.of(MARKER, data)).isNotEmpty();

            String progress = "/api/erasures/" + guarded.call(port, "POST", "/api/erasures", "operator", request)
                    .requireStatus(200).json().required("instance").asLong();

            assertThat(log.stream(STREAM).read().values()).isEmpty();
            Await.until("the erasure is complete", SOON,
                    () -> guarded.call(port, "GET", progress, "reader").json().required("complete").asBoolean(),
                    () -> guarded.call(port, "GET", progress, "reader").text());
            assertThat(Traces.of(MARKER, data)).isEmpty();
            requireSameVerdicts(log, written);
        }
    }

    private static void erase(ProcessCluster cluster, String stream) {
        cluster.post(FIRST, "/api/erasures", "{\"stream\":\"" + stream + "\"}").requireStatus(200);
    }

    private static JsonNode latest(ProcessCluster cluster, String learner) {
        return cluster.get(learner, "/api/erasures/latest?linearizable=false").requireStatus(200).json();
    }

    private static void awaitComplete(ProcessCluster cluster, String learner) {
        Await.until("the erasure is complete", SOON, () -> latest(cluster, learner).required("complete").asBoolean(),
                () -> latest(cluster, learner));
        assertThat(latest(cluster, learner).required("instance").asLong()).isPositive();
    }

    private static void backUp(ProcessCluster cluster, Path backup) {
        cluster.synod().run("backup", backup.toString()).requireOk();
    }

    private static Set<String> namesIn(Path folder) {
        return Stream.of(Objects.requireNonNull(folder.toFile().list())).collect(Collectors.toSet());
    }

    /** Returns the data directories of a replica's acceptor and of its learner. */
    private static List<Path> stores(ProcessCluster cluster, String replica) {
        return List.of(cluster.synod().data().resolve("store/" + replica), learnerDirectory(cluster, replica));
    }

    private static Path learnerDirectory(ProcessCluster cluster, String replica) {
        return cluster.synod().data().resolve("store/" + replica + "-learner");
    }

    private static io.synod.Synod connect(ProcessCluster cluster) {
        return io.synod.Synod.connect(cluster.synod().data().resolve("cluster.properties"));
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }
}
