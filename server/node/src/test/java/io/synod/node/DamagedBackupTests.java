package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.learner.storage.FileSearch;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeType;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup shares its segments with the last one. Damage that it meets is healed, or else named. */
@Tag("slow")
@Timeout(90)
class DamagedBackupTests {

    private static final String LEARNER = "learner-0";

    @TempDir
    private Path directory;

    /** Returns a cluster whose first learner has its log in a full segment, and none of it in memory. */
    private InProcessCluster cluster(int learners) throws Exception {
        InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, learners));
        for (int round = 0; round < 20; round++) {
            cluster.submit(100);
        }
        cluster.snapshot(LEARNER);
        cluster.endSegment(LEARNER);
        cluster.stop(LEARNER);
        cluster.start(LEARNER);
        until(() -> cluster.node(LEARNER).learner().repairs().holdings().census().holdings().size() == learners);
        return cluster;
    }

    private Path segment() throws IOException {
        return FileSearch.inLog(directory.resolve(LEARNER + "/learner"), ".segment").getFirst();
    }

    private static void rot(Path file) throws IOException {
        FileTime written = Files.getLastModifiedTime(file);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.setLastModifiedTime(Files.write(file, bytes, StandardOpenOption.WRITE), written);
    }

    @Test
    void aBackupWaitsForTheHealingOfWhatItFinds() throws Exception {
        try (InProcessCluster cluster = cluster(2)) {
            rot(segment());

            assertThat(cluster.node(LEARNER).learner().backups().take("copy", false).holes()).isNull();
            assertThat(cluster.read(LEARNER)).isEqualTo(cluster.submitted());

            Files.delete(segment());
            assertThat(cluster.node(LEARNER).learner().backups().take("copy", false).holes()).isNull();
        }
    }

    @Test
    void theNextBackupAddsOnlyASegmentWithTheNewInstances() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            List<BackupFile> first = recordFiles(cluster);
            assertThat(recordFiles(cluster)).isEqualTo(first);

            cluster.submit(10);
            cluster.stop(LEARNER);
            cluster.start(LEARNER);
            cluster.submit(10);
            List<BackupFile> second = recordFiles(cluster);

            assertThat(second).containsAll(first).filteredOn(file -> !first.contains(file)).singleElement()
                    .satisfies(file -> assertThat(file.bytes()).isLessThan(4_096));
        }
    }

    private static List<BackupFile> recordFiles(InProcessCluster cluster) throws InterruptedException {
        var _ = cluster.read(LEARNER);
        return cluster.node(LEARNER).learner().backups().take("copy", false).files().stream()
                .filter(file -> file.path().matches(".*\\.(segment|snapshot)")).toList();
    }

    @Test
    void aHoleThatNobodyFillsIsGivenOnlyToACallerThatAsksForIt() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            LearnerPart learner = cluster.node(LEARNER).learner();
            Backups backups = learner.backups();
            until(() -> Objects.requireNonNull(learner.repairs().scrubber()).progress().passes() > 0);
            var _ = backups.take("copy", false);
            Path file = segment();
            rot(file);
            var _ = backups.take("copy", false);
            assertThatThrownBy(() -> backups.file("copy", "store/log/" + file.getFileName()))
                    .hasMessageContaining("cannot be read");
            until(() -> learner.store().damage() != null);

            assertThatThrownBy(() -> backups.take("copy", false)).hasMessageContaining("cannot be read (instance");
            BackupManifest copy = backups.take("copy", true);

            InstanceRanges holes = learner.held().holding().holes();
            assertThat(holes).hasToString(copy.holes());
            Path files = directory.resolve(LEARNER + "/learner/backup/copy-copy");
            assertThat(CopyCheck.stateAfter(files, copy.instance()).values()).isEqualTo(2_000);
            assertThatThrownBy(() -> CopyCheck.stateAfter(files, holes.last()))
                    .hasMessageContaining("can continue after instance " + (holes.first() - 1) + " or ");
        }
    }
}
