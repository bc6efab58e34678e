package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.backup.BackupLayout;
import io.synod.backup.FileSum;
import io.synod.backup.StoreListing;
import io.synod.node.learner.RepairCalls;
import io.synod.node.learner.storage.StoreCopy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Files that are sent for a repair do not outlive it, however it ends. */
@Timeout(120)
class OfferedCopyTests {

    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    private Path directory;
    private DamagedCluster cluster;
    private RepairCalls calls;
    private Path sent;

    @BeforeEach
    void start() throws IOException {
        cluster = new DamagedCluster(directory, 1);
        calls = cluster.learner(0).repairCalls();
        sent = cluster.data(0).resolve("repairing");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void put(String repair) throws Exception {
        try (StoreCopy copy = calls.copyOf(repair)) {
            copy.put("store/" + repair, CONTENT.length, FileSum.of(CONTENT).sha256(),
                    new ByteArrayInputStream(CONTENT));
        }
    }

    private void send(String repair) throws Exception {
        assertThat(calls.begin(repair, directory.resolve("elsewhere").toString(), "", CONTENT.length)).isTrue();
        put(repair);
        assertThat(sent.resolve("store").resolve(repair)).hasBinaryContent(CONTENT);
    }

    @Test
    void filesGoWhenTheirRepairEndsOrIsReplacedAndWhenTheLearnerStops() throws Exception {
        send("a");
        send("b");
        calls.end("a");
        assertThatThrownBy(() -> put("a")).hasMessageContaining("this repair has ended");
        assertThat(sent.resolve("store").toFile().list()).containsExactly("b");
        assertThat(cluster.learner(0).copies().erasedThrough(1_000, () -> {})).as("a later erasure waits")
                .isLessThan(1_000);
        calls.end("b");
        assertThat(sent).doesNotExist();
        assertThatThrownBy(() -> calls.fill("b")).hasMessageContaining("this repair has ended");

        send("c");
        cluster.stop(0);
        InProcessCluster.until(() -> Files.notExists(sent));
    }

    @Test
    void onlyTheSameFilesAreReadInPlaceAndTheyNeedNoRoom() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        Path identity = Files.write(store.resolve(BackupLayout.IDENTITY_FILE), CONTENT);
        String fingerprint = StoreListing.of(store).fingerprint();
        assertThat(calls.begin("a", store.toString(), fingerprint, Long.MAX_VALUE)).isFalse();
        assertThatThrownBy(() -> calls.fill("a")).hasMessageContaining(identity.toString());
        calls.end("a");
        assertThat(identity).exists();

        Files.write(store.resolve("erasures"), CONTENT);
        assertThatThrownBy(() -> calls.begin("b", store.toString(), fingerprint, Long.MAX_VALUE))
                .hasMessageContaining("has no room");
    }
}
