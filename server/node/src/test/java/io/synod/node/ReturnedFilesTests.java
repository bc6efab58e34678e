package io.synod.node;

import static io.synod.node.DamagedCluster.VALUES_OF_A_SNAPSHOT;
import static io.synod.node.DamagedCluster.eventOf;
import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.file.StoreFiles;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule K13: a learner deletes no last copy, and uses an SST file that comes back. */
@Tag("slow")
@Timeout(180)
class ReturnedFilesTests {

    @TempDir
    private Path directory;

    private List<String> log = List.of();

    /** Leaves learner 0 stopped, and returns its SST file with the streams "kept" and "erased". */
    private Path fileOfEvents(DamagedCluster cluster, int laterValues) throws Exception {
        cluster.write("kept", "erased");
        cluster.settle(0);
        cluster.start(0);
        cluster.nodes.submit(laterValues);
        log = cluster.read(0);
        cluster.trim();
        cluster.stop(0);
        return cluster.filesWith(0, eventOf("kept")).getFirst();
    }

    /** A backup can copy only a store that has dropped its damaged and missing files. */
    private static void startAndBackUp(DamagedCluster cluster) throws InterruptedException {
        cluster.start(0);
        assertThat(cluster.learner(0).backups().take("copy", true).holes()).isNotNull();
        cluster.learner(0).backups().release("copy");
    }

    private static void stopOnceTidy(DamagedCluster cluster) throws IOException {
        until(() -> Files.notExists(cluster.data(0).resolve("store/dropped"))
                && StoreCopies.remnantsIn(cluster.data(0)).isEmpty());
        cluster.stop(0);
        assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"after a stop", "before a stop", "without a stop"})
    void aFileThatComesBackIsUsedWithoutWhatWasErasedMeanwhile(String when) throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path file = fileOfEvents(cluster, VALUES_OF_A_SNAPSHOT);
            Path away = Files.move(file, directory.resolve("away"));
            startAndBackUp(cluster);
            cluster.erase("erased");

            if (when.equals("after a stop")) {
                cluster.stop(0);
            }
            Files.move(away, file);
            if (when.equals("before a stop")) {
                cluster.stop(0);
            }
            if (!when.equals("without a stop")) {
                cluster.start(0);
            }

            until(() -> cluster.holding(0).holes().isEmpty());
            assertThat(cluster.read(0)).hasSameSizeAs(log).anyMatch(value -> value.contains(eventOf("kept")));
            stopOnceTidy(cluster);
            assertThat(cluster.filesWith(0, eventOf("erased"))).isEmpty();
        }
    }

    @Test
    void aLearnerThatWentBackForAMissingFileGoesOnWithThatFile() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            startWithoutAndThenWith(cluster, List.of(fileOfEvents(cluster, 10)));

            assertThat(cluster.read(0)).isEqualTo(log);
            stopOnceTidy(cluster);
        }
    }

    @Test
    void aCutLogGoesOnWithTheFileOfItsSnapshots() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            var _ = fileOfEvents(cluster, 2 * VALUES_OF_A_SNAPSHOT);
            cluster.start(0, "learner.local-bytes-max=1MB");
            until(() -> cluster.holding(0).first() > 1);
            List<String> retained = cluster.read(0);
            cluster.stop(0);

            startWithoutAndThenWith(cluster, cluster.filesWith(0, "snapshots").stream()
                    .filter(file -> file.toString().endsWith(".sst")).toList());

            until(() -> StoreCopies.remnantsIn(cluster.data(0)).isEmpty());
            assertThat(cluster.read(0)).isEqualTo(retained);
        }
    }

    private void startWithoutAndThenWith(DamagedCluster cluster, List<Path> files) throws IOException {
        for (Path file : files) {
            Files.move(file, directory.resolve(file.getFileName()));
        }
        cluster.start(0);
        assertThat(cluster.learner(0).store().stored()).isZero();
        cluster.stop(0);
        for (Path file : files) {
            Files.move(directory.resolve(file.getFileName()), file);
        }
        cluster.start(0);
    }

    @Test
    void aDamagedFileStaysUntilAnotherLearnerHasGivenItsInstances() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 3)) {
            damageFooter(fileOfEvents(cluster, VALUES_OF_A_SNAPSHOT));
            cluster.nodes.refuse("/peer/records", 503);
            startAndBackUp(cluster);
            cluster.stop(0);
            assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1);

            cluster.nodes.serve("/peer/records");
            cluster.start(0);

            cluster.awaitHealed(0);
            assertThat(cluster.read(0)).isEqualTo(log);
            stopOnceTidy(cluster);
        }
    }

    private static void damageFooter(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 3] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void aFileThatVersion060DroppedIsKeptWhenItComesBackAndGoesWithAnErasure() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path file = fileOfEvents(cluster, VALUES_OF_A_SNAPSHOT);
            Path away = Files.move(file, directory.resolve("away"));
            startAndBackUp(cluster);
            cluster.stop(0);
            StoreFiles.deleteTree(cluster.data(0).resolve("store/dropped"));

            Files.move(away, file);
            cluster.start(0);
            cluster.stop(0);
            assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1);

            cluster.start(0);
            cluster.erase("erased");
            cluster.stop(0);
            assertThat(cluster.filesWith(0, eventOf("erased"))).isEmpty();
        }
    }

    @Test
    void theFileOfAnotherStoreIsNotTakenForTheMissingOne() throws Exception {
        Path foreign;
        try (DamagedCluster other = new DamagedCluster(directory.resolve("other"), 1)) {
            foreign = fileOfEvents(other, 0);
        }
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path file = fileOfEvents(cluster, VALUES_OF_A_SNAPSHOT);
            Files.delete(file);
            startAndBackUp(cluster);
            InstanceRanges holes = cluster.holding(0).holes();
            cluster.stop(0);

            Files.move(foreign, file);
            cluster.start(0);

            until(() -> StoreCopies.remnantsIn(cluster.data(0)).isEmpty());
            assertThat(cluster.holding(0).holes()).isEqualTo(holes);
        }
    }
}
