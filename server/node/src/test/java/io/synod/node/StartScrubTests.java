package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.node.learner.repair.Scrubber;
import io.synod.protocol.Bytes;
import io.synod.protocol.NodeType;
import io.synod.protocol.message.AcceptorBeacon.Status;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule K10: a replica that has passed a scrub starts whole after a kill. */
@Tag("slow")
@Timeout(120)
class StartScrubTests {

    private static final String REPLICA = "replica-0";

    @TempDir
    private Path directory;
    private InProcessCluster cluster;

    @BeforeEach
    void startTwice() throws Exception {
        cluster = new InProcessCluster(directory, Map.of(NodeType.REPLICA, 1));
        cluster.submit(10);
        cluster.stopAll();
        List.of(REPLICA, "client-0").forEach(cluster::start);
        cluster.submit(10);
        long last = cluster.node(REPLICA).learner().calls().readIndexes().await(60_000).instance();
        until(() -> cluster.node(REPLICA).learner().store().stored() >= last);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private @Nullable String scrub() throws Exception {
        ServerNode node = cluster.node(REPLICA);
        Scrubber scrubber = Objects.requireNonNull(node.learner().repairs().scrubber());
        long pass = scrubber.request();
        do {
            node.scrub().check();
        } while (node.scrub().damage() == null && scrubber.progress().passes() < pass);
        return node.scrub().damage();
    }

    private static void flip(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            long at = Math.min(200, open.length() * 2 / 3);
            open.seek(at);
            int sound = open.read();
            open.seek(at);
            open.write(sound ^ 0x40);
        }
    }

    @ParameterizedTest
    @CsvSource({".*state-a, false", ".*state-[ab], true", ".*\\.segment, true",
            ".*(identity.properties|retention), false"})
    void whatIsStillInMemoryIsRepaired(String names, boolean deletes) throws Exception {
        Path data = directory.resolve(REPLICA);
        try (Stream<Path> files = Files.walk(data); Logged logged = new Logged("io.synod")) {
            assertThat(files.filter(file -> file.toString().matches(".*store.*") && file.toString().matches(names)))
                    .isNotEmpty().allSatisfy(deletes ? Files::delete : StartScrubTests::flip);
            assertThat(scrub()).isNull();
            assertThat(logged.text()).containsAnyOf("anew", "from memory", "is replaced");
        }
        long stored = cluster.node(REPLICA).learner().store().stored();
        Path killed = BitFlips.copy(data, directory.resolve("killed"));
        cluster.stopAll();
        StoreFiles.deleteTree(data);
        Files.move(killed, data);

        try (Logged logged = new Logged("io.synod")) {
            cluster.start(REPLICA);
            assertThat(logged.text()).doesNotContain("ERROR");
        }
        assertThat(cluster.node(REPLICA).learner().store().stored()).isGreaterThanOrEqualTo(stored);
        assertThat(cluster.acceptor(REPLICA).status()).isEqualTo(Status.VOTING);
        assertThat(cluster.read(REPLICA)).isEqualTo(cluster.submitted());
    }

    @Test
    void otherDamageIsNamedWithTheWayOutForAsLongAsItLasts() throws Exception {
        Path segment = directory.resolve(REPLICA + "/acceptor/store/wal/0000000001.wal");
        byte[] sound = Files.readAllBytes(segment);
        int end = sound.length;
        while (sound[end - 1] == 0) {
            end--;
        }
        Files.write(segment, new byte[end], StandardOpenOption.WRITE);
        assertThat(scrub()).contains(segment + " has lost the batch", "rejoin acceptor 0");
        Files.write(segment, Arrays.copyOf(sound, end), StandardOpenOption.WRITE);
        Path note = Files.writeString(directory.resolve(REPLICA + "/learner/new-log.properties"), "x");
        assertThat(scrub()).contains(note.toString());
        Files.delete(note);
        assertThat(scrub()).isNull();
    }

    @Test
    void storesThatAreWrittenAndTrimmedRaiseNoAlarm() throws Exception {
        try (Logged logged = new Logged("io.synod.storage");
                Logged ofLearner = new Logged("io.synod.node.learner.segment");
                Logged ofAcceptor = new Logged("io.synod.node.acceptor.storage")) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 3_000; i++) {
                    CompletableFuture<ValueOutcome> outcome = new CompletableFuture<>();
                    cluster.node("client-0").client().submissions().submit(List.of(Bytes.wrap(new byte[50_000])), null,
                            (_, _, known) -> outcome.complete(known));
                    assertThat(outcome.join()).isInstanceOf(ValueOutcome.Decided.class);
                }
            });
            while (!writer.isDone()) {
                assertThat(scrub()).isNull();
            }
            writer.get();
            assertThat(logged.text() + ofLearner.text() + ofAcceptor.text()).doesNotContain("ERROR", "WARN");
        }
    }
}
