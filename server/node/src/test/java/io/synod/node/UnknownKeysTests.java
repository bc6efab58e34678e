package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.storage.FileSearch;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.KeyFindings;
import io.synod.submission.outcome.ValueOutcome;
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

    /** At this level, a missing index may be that of an upgrade. Its keys are not taken for new ones either. */
    @Test
    void anIndexThatIsBeingMadeIsNotBelieved() throws Exception {
        try (InProcessCluster cluster = cluster(5, 1)) {
            Path data = directory.resolve(LEARNER).resolve("learner");
            writeKeys(cluster);
            cluster.stop(LEARNER);
            StoreFiles.deleteTree(data.resolve(KeyIndex.DIRECTORY));
            // The link keeps the new index from becoming ready, as a long log would.
            Files.createSymbolicLink(data.resolve(KeyIndex.DIRECTORY), directory.resolve("unmounted/index"));

            cluster.start(LEARNER);

            assertThat(cluster.read(LEARNER)).hasSize(40_000);
            assertThat(find(cluster).state()).isEqualTo(KeyFindings.State.BEHIND);
        }
    }

    @Test
    void anIndexThatWasMadeAroundAHoleIsBelievedOnlyOnceTheHoleIsHealed() throws Exception {
        try (InProcessCluster cluster = cluster(Levels.OWN.highest(), 2)) {
            Path data = directory.resolve(LEARNER).resolve("learner");
            writeKeys(cluster);
            // After a snapshot, a start does not go back to the hole.
            cluster.snapshot(LEARNER);
            cluster.stop(LEARNER);
            StoreFiles.deleteTree(data.resolve(KeyIndex.DIRECTORY));
            for (Path file : FileSearch.inLog(data, ".segment")) {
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

    @Test
    void aClientThatReachesNoIndexRefusesKeysAndTakesOtherValues() throws Exception {
        try (InProcessCluster cluster = cluster(Levels.OWN.highest(), 1)) {
            cluster.stop("client-0");
            cluster.start("client-0", "client.deadline=2s");
            cluster.refuse("/peer/keys", 502);

            assertThat(submitFirstKey(cluster)).asString().contains("NOT_SENT", "502");
            cluster.refuse("/peer/keys", 401);
            assertThat(submitFirstKey(cluster)).asString().contains("DENIED", "http-token-file");
            cluster.submit(1);
            assertThat(cluster.read(LEARNER)).isEqualTo(cluster.submitted());

            cluster.serve("/peer/keys");
            until(() -> submitFirstKey(cluster) instanceof ValueOutcome.Decided);
        }
    }

    private static ValueOutcome submitFirstKey(InProcessCluster cluster) {
        return cluster.node("client-0").client().submissions().submitInBatch(FIRST_KEY, FIRST_KEY).join();
    }
}
