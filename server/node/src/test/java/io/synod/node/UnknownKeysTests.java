package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.node.client.OldKeys;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.index.KeyIndex;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.KeyFindings;
import io.synod.storage.EngineFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule U6: an idempotency key that nobody has looked up is not taken for a new one. */
@Tag("slow")
@Timeout(120)
class UnknownKeysTests {

    private static final String LEARNER = "learner-0";
    private static final Bytes FIRST_KEY = Bytes.ofUtf8("pay:0");

    @TempDir
    private Path directory;

    private InProcessCluster cluster(int level, int learners) throws IOException {
        return new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, learners),
                "limits.keys-max=65536", "cluster.forming-level=" + level);
    }

    /** Fills more than half of the table of keys. */
    private static void writeKeys(InProcessCluster cluster) throws InterruptedException {
        Semaphore decided = new Semaphore(0);
        for (int first = 0; first < 40_000; first += 1_000) {
            List<Bytes> keys = IntStream.range(first, first + 1_000).mapToObj(at -> Bytes.ofUtf8("pay:" + at)).toList();
            cluster.node("client-0").client().submissions().submit(keys, keys, (_, count, _) -> decided.release(count));
            decided.acquire(keys.size());
        }
        until(() -> !find(cluster).originals().isEmpty());
    }

    private static KeyFindings find(InProcessCluster cluster) throws InterruptedException {
        return cluster.node(LEARNER).learner().calls().keys().find(List.of(QuotedKey.digest(FIRST_KEY)));
    }

    /** Only the first start after version 0.5.0 does not wait. That version had neither level 6 nor a scrub. */
    @ParameterizedTest
    @CsvSource({"6, false, BEHIND", "5, true, BEHIND", "5, false, SEARCHED"})
    void aLostIndexIsNotTakenForAnUpgrade(int level, boolean hasScrubbed, KeyFindings.State expected) throws Exception {
        try (InProcessCluster cluster = cluster(level, 1)) {
            Path data = directory.resolve(LEARNER).resolve("learner");
            writeKeys(cluster);
            var _ = cluster.node(LEARNER).learner().repairs().scrub();
            until(() -> Files.exists(data.resolve("store/scrub")));
            cluster.stop(LEARNER);
            if (!hasScrubbed) {
                Files.delete(data.resolve("store/scrub"));
            }
            StoreFiles.deleteTree(data.resolve(KeyIndex.DIRECTORY));
            // The link keeps the new index from becoming ready, as a long log would.
            Files.createSymbolicLink(data.resolve(KeyIndex.DIRECTORY), directory.resolve("unmounted/index"));

            cluster.start(LEARNER);

            assertThat(cluster.read(LEARNER)).hasSize(40_000);
            assertThat(find(cluster).state()).isEqualTo(expected);
        }
    }

    @Test
    void anIndexThatWasMadeAroundAHoleIsBelievedOnlyOnceTheHoleIsHealed() throws Exception {
        try (InProcessCluster cluster = cluster(Levels.OWN.highest(), 2)) {
            Path data = directory.resolve(LEARNER).resolve("learner");
            writeKeys(cluster);
            // After a snapshot, a start does not go back to the hole.
            LearnerPart learner = cluster.node(LEARNER).learner();
            assertThat(cluster.node(LEARNER).loop().execute(learner.role()::takeSnapshot)).isTrue();
            until(() -> !learner.store().snapshots().isEmpty());
            cluster.stop(LEARNER);
            StoreFiles.deleteTree(data.resolve(KeyIndex.DIRECTORY));
            for (Path file : EngineFiles.files(data.resolve("store/engine"), ".sst")) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                Files.writeString(file, bytes.replace("pay:0", "pay:?"), StandardCharsets.ISO_8859_1);
            }
            cluster.refuse("/peer/records", 503);

            try (Logged logged = new Logged(KeyIndex.class.getName())) {
                cluster.start(LEARNER);
                until(() -> logged.text().contains("is ready"));
            }
            var _ = cluster.node(LEARNER).learner().calls().readIndexes().await(60_000);
            assertThat(find(cluster).state()).isEqualTo(KeyFindings.State.BEHIND);

            cluster.serve("/peer/records");
            until(() -> !find(cluster).originals().isEmpty());
        }
    }

    /** The learners of this cluster have no HTTP port at which a client would look for them. */
    @Test
    void aNewClientRefusesKeysWhileNoLearnerRunsButNotForWantOfHttp() throws Exception {
        try (InProcessCluster cluster = cluster(Levels.OWN.highest(), 1)) {
            List.of(LEARNER, "client-0").forEach(cluster::stop);
            cluster.start("client-0", "client.deadline=7s");
            OldKeys keys = cluster.node("client-0").client().oldKeys();

            assertThat(keys.outcomeOf(FIRST_KEY, () -> FIRST_KEY)).asString().contains("NOT_SENT", "No learner says");

            cluster.start(LEARNER);
            until(() -> keys.outcomeOf(FIRST_KEY, () -> FIRST_KEY) == null);
        }
    }
}
