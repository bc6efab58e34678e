package io.synod.node;

import static io.synod.node.DamagedCluster.VALUES_OF_A_SNAPSHOT;
import static io.synod.node.DamagedCluster.eventOf;
import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.reading.StreamErasures;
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

/** Rule K13: a learner deletes no last copy, and uses a segment that comes back, without what was erased meanwhile. */
@Tag("slow")
@Timeout(180)
class ReturnedFilesTests {

    @TempDir
    private Path directory;

    private List<String> log = List.of();

    /** Leaves learner 0 stopped, and returns its full segment with the streams "kept" and "erased". */
    private Path fileOfEvents(DamagedCluster cluster, boolean isReplayed) throws Exception {
        cluster.write("kept", "erased");
        cluster.endSegment(0);
        cluster.nodes.submit(10);
        if (!isReplayed) {
            cluster.snapshot(0);
        }
        log = cluster.read(0);
        cluster.trim();
        cluster.stop(0);
        return cluster.filesWith(0, eventOf("kept")).getFirst();
    }

    /** A backup replaces each damaged segment by one with its sound records. */
    private static void startAndBackUp(DamagedCluster cluster) throws InterruptedException {
        cluster.start(0);
        assertThat(cluster.learner(0).backups().take("copy", true).holes()).isNotNull();
        cluster.learner(0).backups().release("copy");
    }

    private static void stopOnceTidy(DamagedCluster cluster) throws IOException {
        until(() -> cluster.holding(0).holes().isEmpty());
        cluster.awaitNoRemnant(0);
        cluster.stop(0);
        assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"after a stop", "before a stop", "without a stop"})
    void aFileThatComesBackIsUsedWithoutWhatWasErasedMeanwhile(String when) throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path file = fileOfEvents(cluster, false);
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
            startWithoutAndThenWith(cluster, List.of(fileOfEvents(cluster, true)));

            assertThat(cluster.read(0)).isEqualTo(log);
            stopOnceTidy(cluster);
        }
    }

    @Test
    void aCutLogGoesOnWithTheFilesOfItsSnapshots() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            cluster.nodes.submit(2 * VALUES_OF_A_SNAPSHOT);
            cluster.trim();
            cluster.stop(0);
            cluster.start(0, "learner.local-bytes-max=1MB");
            until(() -> cluster.holding(0).first() > 1);
            List<String> retained = cluster.read(0);
            cluster.stop(0);

            startWithoutAndThenWith(cluster, FileSearch.inLog(cluster.data(0), ".snapshot"));

            cluster.awaitNoRemnant(0);
            assertThat(cluster.read(0)).endsWith(retained.toArray(String[]::new));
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
            var _ = fileOfEvents(cluster, false);
            cluster.flip(0, "kept");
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasureTakesTheBytesOfADamagedRecordOutOfASegmentAndOutOfARemnant(boolean isBackedUp) throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            var _ = fileOfEvents(cluster, false);
            cluster.flip(0, "erased");
            if (isBackedUp) {
                startAndBackUp(cluster);
                assertThat(StoreCopies.remnantsIn(cluster.data(0))).hasSize(1);
            } else {
                cluster.start(0);
            }

            cluster.erase("erased");

            assertThat(FileSearch.holding(cluster.data(0), eventOf("erased"))).isEmpty();
            assertThat(cluster.learner(0).backups().take("copy", true).holes()).matches("\\d+");
            assertThat(FileSearch.holding(cluster.data(0).resolve("store"), eventOf("kept"))).hasSize(1);
        }
    }

    @Test
    void anErasureThatADamagedSegmentHasHadDeletesNoLastCopyAndBlocksNothing() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            var _ = fileOfEvents(cluster, false);
            cluster.start(0);
            cluster.erase("erased");
            cluster.stop(0);
            cluster.flip(0, "kept");
            startAndBackUp(cluster);
            cluster.stop(0);

            startAndBackUp(cluster);
            until(() -> new StreamErasures(cluster.learner(0)).latest().complete());
            cluster.stop(0);

            assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1);
        }
    }

    /** The erasure has given the segment a new name, and all checksums in a segment depend on its name. */
    @ParameterizedTest
    @ValueSource(strings = {"beside the newer", "without the newer", "under the newer's name"})
    void anOlderVersionOfASegmentBringsNoErasedValueBack(String how) throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path older = fileOfEvents(cluster, false);
            byte[] bytes = Files.readAllBytes(older);
            cluster.start(0);
            cluster.erase("erased");
            List<String> erased = cluster.read(0);
            cluster.stop(0);
            Path newer = cluster.filesWith(0, eventOf("kept")).getFirst();
            if (!how.startsWith("beside")) {
                Files.delete(newer);
            }
            Files.write(how.startsWith("under") ? newer : older, bytes);

            if (how.startsWith("under")) {
                startAndBackUp(cluster);
                cluster.awaitNoRemnant(0);
                assertThatThrownBy(() -> cluster.read(0)).isInstanceOf(RecordDamagedException.class);
                cluster.stop(0);
            } else {
                cluster.start(0);
                cluster.awaitNoRemnant(0);
                assertThat(cluster.read(0)).isEqualTo(erased);
                stopOnceTidy(cluster);
            }

            assertThat(cluster.filesWith(0, eventOf("erased"))).isEmpty();
        }
    }

    @Test
    void theFileOfAnotherStoreIsNotTakenForTheMissingOne() throws Exception {
        Path foreign;
        try (DamagedCluster other = new DamagedCluster(directory.resolve("other"), 1)) {
            foreign = fileOfEvents(other, true);
        }
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path file = fileOfEvents(cluster, false);
            Files.delete(file);
            startAndBackUp(cluster);
            InstanceRanges holes = cluster.holding(0).holes();
            cluster.stop(0);

            Files.move(foreign, file);
            cluster.start(0);

            cluster.awaitNoRemnant(0);
            assertThat(cluster.holding(0).holes()).isEqualTo(holes);
        }
    }
}
