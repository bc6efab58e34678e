package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Levels;
import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * The data of released versions opens whole. {@code docs/reference/older-versions.md} lists the formats, and each has
 * a fixture here or in {@link AcceptorFormatTests}.
 */
@Tag(Tags.STORAGE)
@Isolated("its ports are fixed")
class ReleasedDataIT {

    private static final int FIXTURE_PORT_OFFSET = 5_300;
    private static final int PORT_OFFSET_OF_030 = 6_000;
    private static final int PORT_OFFSET_OF_040 = 6_500;
    private static final int PORT_OFFSET_OF_050 = 6_600;
    private static final int PORT_OFFSET_SINCE_050 = 6_000;

    @TempDir
    private Path directory;

    private byte[] resource(String name) {
        try (InputStream in = Objects.requireNonNull(ReleasedDataIT.class.getResourceAsStream("/" + name))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void unpack(String archive) throws IOException, InterruptedException {
        Path file = Files.write(directory.resolve(archive), resource(archive));
        Process tar =
                new ProcessBuilder("tar", "xJf", file.toString()).directory(directory.toFile()).inheritIO().start();
        assertThat(tar.waitFor(30, TimeUnit.SECONDS) && tar.exitValue() == 0).as("tar unpacks " + archive).isTrue();
    }

    private static void awaitRaised(ProcessCluster cluster, String learner) {
        Await.until("the learner reads at level 7", Duration.ofSeconds(60),
                () -> cluster.role(learner, "learner").path("level").asInt() == Levels.FLOOR);
    }

    /** With no command, the log reaches level 7, and then takes a conditional append and an erasure (rule M27). */
    private static void requireRaised(ProcessCluster cluster, String learner) {
        awaitRaised(cluster, learner);
        String end = cluster.get(learner, "/api/values?stream=raised&from=latest").requireStatus(200).json()
                .required("next").asString();
        String ifEmpty = """
                {"values":[{"value":"first","streams":["raised"]}],"if":[{"stream":"raised","unchangedSince":"%s"}]}"""
                .formatted(end);
        cluster.append(learner, "raised-1", ifEmpty).requireStatus(201);
        cluster.append(learner, "raised-2", ifEmpty).requireStatus(409);
        assertThat(cluster.post(learner, "/api/erasures?stream=raised", "{}").requireStatus(200).json().path("found")
                .asBoolean()).isTrue();
    }

    @Test
    void aClusterOfFormat1ContinuesWithAllThatItHad() throws IOException, InterruptedException {
        unpack("released-19f5f1d.tar.xz");
        Synod synod = new Synod(directory);
        try (ProcessCluster cluster = ProcessCluster.resume(synod, FIXTURE_PORT_OFFSET)) {
            String stored = new String(resource("released-19f5f1d.jsonl"), StandardCharsets.UTF_8);
            for (String learner : new String[] {"0", "1"}) {
                assertThat(synod.run("tail", "--from", "earliest", "--format", "json", "--learner", learner).requireOk()
                        .out()).as("learner %s", learner).isEqualTo(stored);
            }
            assertThat(cluster.get("learner-0", "/api/checkpoints/latest").text()).isEqualTo("sum so far: 6");
            assertThat(cluster.submit("client-0", "order-1", "keyed").text())
                    .isEqualTo("{\"instance\":18,\"index\":0,\"logId\":"
                            + cluster.get("learner-0", "/api/values").json().required("logId") + "}");
            assertThat(synod.run("submit", "and on").requireOk().out()).endsWith("\tand on\n");
            assertThat(synod.data().resolve("store/acceptor-0/store/identity.properties")).content()
                    .as("an earlier version refuses it by this").contains("format=3\n");
            assertThat(synod.data().resolve("store/learner-1/store/identity.properties")).content()
                    .as("an earlier version refuses it by this").contains("format=3\n");
            requireRaised(cluster, "learner-0");
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    @Test
    void valuesOfVersion030AreKeptByTheRaiseAndCanBeErased() throws IOException, InterruptedException {
        unpack("released-c1daebd1.tar.xz");
        Synod synod = new Synod(directory);
        List<String> ofStream = List.of("cargo 16", "crate 16");
        try (ProcessCluster cluster = ProcessCluster.resume(synod, PORT_OFFSET_OF_030)) {
            List<JsonNode> stored = ErasedLogs.read(cluster, "learner-0");
            assertThat(stored).hasSize(3_225);
            awaitRaised(cluster, "learner-1");
            ErasedLogs.requireBeginning(cluster, "learner-1", stored);
            ofStream.forEach(text -> assertThat(Traces.of(text, synod.data())).isNotEmpty());

            synod.run("erase", "ship-1", "--yes", "--wait").requireOk();

            ofStream.forEach(text -> assertThat(Traces.of(text, synod.data())).isEmpty());
            for (String learner : List.of("learner-0", "learner-1")) {
                ErasedLogs.requireBeginning(cluster, learner, ErasedLogs.without("ship-1", stored));
            }
            requireRaised(cluster, "learner-0");
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    @Test
    void aClusterOfVersion060ContinuesWithAllThatItHad() throws IOException, InterruptedException {
        requireContinued("released-cd276529.tar.xz");
    }

    @Test
    void aClusterOfVersion050ContinuesWithAllThatItHad() throws IOException, InterruptedException {
        requireContinued("released-367a2001.tar.xz");
    }

    private void requireContinued(String archive) throws IOException, InterruptedException {
        unpack(archive);
        try (ProcessCluster cluster = ProcessCluster.resume(new Synod(directory), PORT_OFFSET_SINCE_050)) {
            requireValuesOfFixture(cluster, "0");
            requireValuesOfFixture(cluster, "1");
            requireStateOfFixture(cluster);
        }
    }

    @Test
    void aBackupOfVersion060IsRestoredWithAllThatItHad(@TempDir Path empty) throws IOException, InterruptedException {
        requireRestored("released-cd276529.tar.xz", empty);
    }

    @Test
    void aBackupOfVersion050IsRestoredWithAllThatItHad(@TempDir Path empty) throws IOException, InterruptedException {
        requireRestored("released-367a2001.tar.xz", empty);
    }

    private void requireRestored(String archive, Path empty) throws IOException, InterruptedException {
        unpack(archive);
        try (ProcessCluster cluster = ProcessCluster.restored(empty, directory.resolve("backup"), "--acceptors", "1")) {
            requireValuesOfFixture(cluster, "0");
            requireStateOfFixture(cluster);
        }
    }

    /** The archive's {@code values.jsonl} has what the release printed for the same command. */
    private void requireValuesOfFixture(ProcessCluster cluster, String learner) throws IOException {
        assertThat(cluster.synod().run("tail", "--from", "earliest", "--format", "json", "--learner", learner)
                .requireOk().out().lines()).as("learner %s", learner)
                .containsExactlyElementsOf(Files.readAllLines(directory.resolve("values.jsonl")));
    }

    private static void requireStateOfFixture(ProcessCluster cluster) {
        assertThat(cluster.get("learner-0", "/api/checkpoints/latest").text()).isEqualTo("state at 40");
        assertThat(cluster.submit("client-0", "order-4711", "with a key").text()).startsWith("{\"instance\":48,");
        assertThat(cluster.synod().run("erasures").requireOk().out()).contains("guest-1");
        assertThat(cluster.synod().run("tail", "--from", "earliest", "--stream", "repair-1").requireOk().out())
                .hasLineCount(3).endsWith("step 2\n");
        assertThat(cluster.get("learner-0", "/api/consumers/state?name=invoices").text())
                .contains("\"position\":\"2106:0\"", "\"parked\":[{\"position\":\"2105:0\"");
        assertThat(cluster.synod().run("submit", "and on").requireOk().out()).endsWith("\tand on\n");
        requireRaised(cluster, "learner-0");
        assertThat(cluster.exceptionsLogged()).isEmpty();
    }

    /**
     * Each of the three learners has about twenty SST files, and has found the same damage in one of them. Learner 0
     * keeps the damaged file, which a conversion must not delete.
     */
    @Test
    @Tag(Tags.SLOW)
    void aClusterOfVersion070ContinuesWithItsHoleErasuresAndVotes() throws IOException, InterruptedException {
        unpack("released-75ede733.tar.xz");
        Synod synod = new Synod(directory);
        Path dropped = synod.data().resolve("store/replica-0-learner/store/dropped");
        assertThat(synod.run("up").err()).contains("cannot be converted, and is unchanged", dropped.toString());
        Files.move(dropped, directory.resolve("dropped"));
        try (ProcessCluster cluster = ProcessCluster.resume(synod, PORT_OFFSET_SINCE_050)) {
            for (int id = 0; id < 3; id++) {
                JsonNode acceptor = cluster.role("replica-" + id, "acceptor");
                assertThat(acceptor.required("trimPoint").asLong()).isGreaterThanOrEqualTo(85);
                assertThat(acceptor.required("highestInstance").asLong()).isGreaterThanOrEqualTo(122);
                requireValuesAroundTheHole(cluster, "replica-" + id, id);
            }
            requireStateOfVersion070(cluster, "replica-0");
            requireRaised(cluster, "replica-0");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aBackupOfVersion070IsRestoredWithItsHoleAndErasures(@TempDir Path empty)
            throws IOException, InterruptedException {
        unpack("released-75ede733.tar.xz");
        try (ProcessCluster cluster = ProcessCluster.restored(empty, directory.resolve("backup"), "--acceptors", "1")) {
            requireValuesAroundTheHole(cluster, "learner-0", 0);
            requireStateOfVersion070(cluster, "learner-0");
        }
    }

    /** The archive's {@code values.jsonl} has what the release printed from instance 8 on. */
    private void requireValuesAroundTheHole(ProcessCluster cluster, String learner, int id) throws IOException {
        assertThat(cluster.synod().run("tail", "--from", "8", "--format", "json", "--learner", String.valueOf(id))
                .requireOk().out().lines()).as(learner)
                .containsExactlyElementsOf(Files.readAllLines(directory.resolve("values.jsonl")));
        assertThat(cluster.get(learner, "/api/values?limit=2").requireStatus(200).text()).contains("with a key",
                "order 1 placed");
        assertThat(cluster.get(learner, "/api/values?from=5").requireStatus(500).text()).contains("\"damagedFrom\":5",
                "\"continuesAt\":8");
    }

    private static void requireStateOfVersion070(ProcessCluster cluster, String learner) {
        assertThat(cluster.get(learner, "/api/checkpoints/latest").text()).isEqualTo("state at 40");
        assertThat(cluster.submit("client-0", "order-4711", "with a key").text()).startsWith("{\"instance\":3,");
        assertThat(cluster.synod().run("erasures").requireOk().out()).contains("filler", "guest-7");
        assertThat(cluster.get(learner, "/api/consumers/state?name=invoices").text()).contains("\"position\":\"30:0\"");
        assertThat(cluster.synod().run("submit", "and on").requireOk().out()).endsWith("\tand on\n");
    }

    /**
     * The only learner was killed under load, and the other processes 0.3 s later. So about 800 of the values in
     * {@code acknowledged.txt} are only in the write-ahead logs of the acceptors.
     */
    @Test
    @Tag(Tags.SLOW)
    void aClusterOfVersion070ThatWasKilledUnderLoadHasEveryAcknowledgedValue()
            throws IOException, InterruptedException {
        unpack("killed-0.7.0.tar.xz");
        Synod synod = new Synod(directory);
        try (ProcessCluster cluster = ProcessCluster.resume(synod, PORT_OFFSET_SINCE_050)) {
            cluster.get("learner-0", "/api/position").requireStatus(200);
            assertThat(synod.run("tail", "--from", "earliest").requireOk().out())
                    .startsWith(Files.readString(directory.resolve("acknowledged.txt")));
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    /** The checkpoint has a snapshot of format 7, with a consumer that is owned and has parked a value. */
    @Test
    void aLogOfVersion050KeepsItsRetentionErasuresOwnersAndCheckpoint() throws IOException, InterruptedException {
        unpack("retention-0.5.0.tar.xz");
        Synod synod = new Synod(directory);
        try (ProcessCluster cluster = ProcessCluster.resume(synod, PORT_OFFSET_OF_050)) {
            assertThat(synod.run("retention").requireOk().out()).contains("age=36500d,bytes=3GB,instances=unlimited");
            assertThat(synod.run("erasures").requireOk().out()).contains("user-1");
            assertThat(synod.run("tail", "--from", "earliest", "--stream", "seat-2").requireOk().out())
                    .endsWith("Bob books\n");
            assertThat(cluster.get("replica-0", "/api/checkpoints/latest").text()).isEqualTo("one seat");
            assertThat(cluster.get("replica-0", "/api/consumers/state?name=seats").text())
                    .contains("\"position\":\"5:0\"", "\"owner\":\"shop-1\"", "\"parked\":[{\"position\":\"4:0\"");
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    /** The replica had finished the erasure of "user-1", and was killed during the erasure of "user-2". */
    @Test
    void anErasedLogOfVersion040ContinuesAndItsLastErasureIsFinished() throws IOException, InterruptedException {
        unpack("erased-0.4.0.tar.xz");
        Synod synod = new Synod(directory);
        assertThat(Traces.of("Bob lives", synod.data().resolve("store/replica-0-learner"))).isNotEmpty();
        try (ProcessCluster cluster = ProcessCluster.resume(synod, PORT_OFFSET_OF_040)) {
            synod.run("erase", "--wait").requireOk();
            assertThat(Traces.of("Bob lives", synod.data())).isEmpty();
            assertThat(synod.run("tail", "--from", "earliest", "--format", "json").requireOk().out())
                    .isEqualTo(new String(resource("erased-0.4.0.jsonl"), StandardCharsets.UTF_8));
            assertThat(cluster.get("replica-0", "/api/checkpoints/latest").text()).isEqualTo("two orders");
            assertThat(cluster.append("replica-0", "signup-1",
                    "{\"values\":[{\"value\":\"Ada signed up\",\"streams\":[\"user-1\"]}]}").requireStatus(201).text())
                    .startsWith("{\"instance\":5,");
            requireRaised(cluster, "replica-0");
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }
}
