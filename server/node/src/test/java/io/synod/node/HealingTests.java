package io.synod.node;

import static io.synod.node.DamagedCluster.VALUES_OF_A_SNAPSHOT;
import static io.synod.node.DamagedCluster.eventOf;
import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.node.access.Rights;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.reading.ErasureReports;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.StreamPages;
import io.synod.node.reading.ValuePages;
import io.synod.protocol.InstanceRanges;
import io.synod.read.ListRequest;
import io.synod.response.ValuePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real learners get back whatever is sound at some member or in some copy, and nothing that is erased. */
@Tag("slow")
@Timeout(180)
class HealingTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    /** Writes the streams s0 to s2 and further values, trims, stops all learners, and returns the log. */
    private static List<String> stoppedAfter(DamagedCluster cluster, int learners, int values) throws Exception {
        cluster.write("s0", "s1", "s2");
        cluster.nodes.submit(values);
        return stopped(cluster, learners);
    }

    /** As {@link #stoppedAfter}, with a snapshot at the end of the log. */
    private static List<String> stoppedAtASnapshot(DamagedCluster cluster, int learners) throws Exception {
        cluster.write("s0", "s1", "s2");
        for (int id = 0; id < learners; id++) {
            cluster.snapshot(id);
        }
        return stopped(cluster, learners);
    }

    private static List<String> stopped(DamagedCluster cluster, int learners) throws Exception {
        List<String> log = cluster.read(0);
        cluster.trim();
        for (int id = 0; id < learners; id++) {
            cluster.settle(id);
        }
        return log;
    }

    @Test
    void k9LearnersThatAreAllDamagedHealEachOtherThoughNobodyReads() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 3)) {
            List<String> log = stoppedAtASnapshot(cluster, 3);
            for (int id = 0; id < 3; id++) {
                cluster.flip(id, "s" + id);
                cluster.flip(id, "s" + (id + 1) % 3);
                cluster.start(id);
            }

            for (int id = 0; id < 3; id++) {
                cluster.awaitHealed(id);
                assertThat(cluster.read(id)).isEqualTo(log);
                assertThat(cluster.healing(id).fetchedBytes()).as("two instances").isLessThan(1 << 10);
            }
            cluster.stop(0);
            assertThat(CopyCheck.read(cluster.data(0)).first()).isEqualTo(1);
            assertThat(cluster.data(0).resolve("store/unreadable")).doesNotExist();
        }
    }

    @Test
    void k10TheScrubsProgressOutlastsARestartAndADamagedNoteOnlyBeginsItAnew() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path note = cluster.data(0).resolve("store/scrub");
            cluster.scrub(0);
            until(() -> Files.exists(note));
            cluster.stop(0);
            cluster.start(0);
            assertThat(cluster.scrubber(0).progress().endedMillis()).isPositive();

            cluster.stop(0);
            Files.writeString(note, "x" + Files.readString(note));
            cluster.start(0);
            assertThat(cluster.scrubber(0).progress().endedMillis()).isZero();
            cluster.scrub(0);
        }
    }

    @Test
    void k11LearnersThatCannotReplayTheirLogsStartAndLoseNothing() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 2)) {
            List<String> log = stoppedAfter(cluster, 2, 0);
            // The second event is then sound only in the part that learner 0 cannot reach.
            for (int id = 0; id < 2; id++) {
                cluster.flip(id, "s" + id);
                cluster.start(id);
            }

            assertThat(cluster.read(0)).isEqualTo(log);
            assertThat(cluster.read(1)).isEqualTo(log);
            cluster.erase("s2");
            cluster.stop(0);
            assertThat(cluster.filesWith(0, eventOf("s2"))).isEmpty();
        }
    }

    @Test
    void k11AMissingFileAndLostSnapshotsKeepNoLearnerFromStarting() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 2)) {
            cluster.write("old");
            cluster.endSegment(1);
            List<String> log = stoppedAtASnapshot(cluster, 2);
            Files.delete(cluster.filesWith(1, eventOf("old")).getFirst());
            deleteSnapshots(cluster, 0);
            cluster.start(0);
            cluster.start(1);

            cluster.awaitHealed(1);
            assertThat(cluster.read(1)).isEqualTo(log);
            assertThat(cluster.read(0)).isEqualTo(log);
            until(() -> !cluster.learner(0).store().snapshots().isEmpty());
        }
    }

    private static void deleteSnapshots(DamagedCluster cluster, int id) throws IOException {
        assertThat(FileSearch.inLog(cluster.data(id), ".snapshot")).isNotEmpty().allSatisfy(Files::delete);
    }

    @Test
    void k9ALearnerWhoseDiskHasGrownTakesItsBeginningBackAndIndexesIt() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 2)) {
            var _ = stoppedAfter(cluster, 2, 2 * VALUES_OF_A_SNAPSHOT);
            cluster.start(0);
            cluster.start(1, "learner.local-bytes-max=1MB");
            until(() -> cluster.holding(1).first() > 1);
            cluster.erase("s1");
            assertThat(cluster.healing(1).fetchedBytes()).isZero();
            cluster.stop(1);
            cluster.start(1);

            cluster.awaitHealed(1);
            assertThat(cluster.read(1)).isEqualTo(cluster.read(0));
            until(() -> cluster.learner(1).index().forEachStreamIn(1, 1_000, (_, _) -> {}));
            cluster.erase("s2");
            cluster.stop(1);
            assertThat(cluster.filesWith(1, eventOf("s2"))).isEmpty();
            cluster.start(1);
            assertThat(cluster.read(1)).isEqualTo(cluster.read(0));
        }
    }

    @Test
    void k11ACutLogWithoutAnySnapshotIsTakenAgain() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 2)) {
            List<String> log = stoppedAfter(cluster, 2, 2 * VALUES_OF_A_SNAPSHOT);
            cluster.start(0);
            cluster.start(1, "learner.local-bytes-max=1MB");
            until(() -> cluster.holding(1).first() > 1);
            cluster.stop(1);
            deleteSnapshots(cluster, 1);
            cluster.start(1);

            assertThat(cluster.read(1)).isEqualTo(log);
            cluster.awaitNoRemnant(1);
        }
    }

    @Test
    void e12ALostRangeBlocksNothingAndComesBackFromAnOldCopyWithoutWhatWasErased() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 2)) {
            List<String> log = stoppedAtASnapshot(cluster, 2);
            Path copy = Files.move(cluster.data(1), directory.resolve("copy"));
            cluster.flip(0, "s1");
            cluster.flip(0, "s2");
            cluster.start(0);
            cluster.scrub(0);
            cluster.start(1);
            InstanceRanges lost = cluster.holding(0).holes();
            until(() -> cluster.holding(1).first() == 1 && cluster.holding(1).holes().equals(lost));
            until(() -> cluster.learner(0).repairs().holdings().census().lost().equals(lost));
            cluster.erase("s1");

            assertThat(cluster.healing(0).repairFrom(copy, MINUTE).gained()).isEqualTo(lost);

            cluster.awaitHealed(1);
            for (int id = 0; id < 2; id++) {
                assertThat(cluster.read(id)).hasSameSizeAs(log).anyMatch(value -> value.contains(eventOf("s2")));
                cluster.stop(id);
                assertThat(cluster.filesWith(id, eventOf("s1"))).isEmpty();
            }
        }
    }

    @Test
    void k12StreamsAreUsableAgainOnceARangeThatWasNeverIndexedIsGivenUp() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            var _ = stoppedAtASnapshot(cluster, 1);
            cluster.flip(0, "s1");
            StoreFiles.deleteTree(cluster.data(0).resolve(StreamIndex.DIRECTORY));
            cluster.start(0);
            cluster.scrub(0);
            long lost = cluster.holding(0).holes().last();
            cluster.stop(0);
            cluster.start(0, "learner.skip-through=" + lost);
            LearnerPart learner = cluster.learner(0);
            until(() -> !learner.log().cluster().givenUp().isEmpty());

            assertThat(StreamPages.listing(learner, ListRequest.of("", null, 9), Rights.ALL).streams()).hasSize(2);
            ValuePage page =
                    new ValuePages(learner.log(), new LogWatch(learner.log()), learner.calls().readIndexes()::await)
                            .page(Map.of("stream", new String[] {"s2"}), ReaderBudget.ofService().open("test"));
            assertThat(page.values()).hasSize(1);
            assertThat(page.complete()).isFalse();
        }
    }

    @Test
    void e12ALoneLearnerThatWaitsGoesOnFromACopyOfItsOwnLogOnly() throws Exception {
        Path foreign;
        try (DamagedCluster other = new DamagedCluster(directory.resolve("other"), 1)) {
            var _ = stoppedAfter(other, 1, 0);
            foreign = other.data(0);
        }
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            var _ = stoppedAfter(cluster, 1, 0);
            Path copy = BitFlips.copy(cluster.data(0), directory.resolve("copy"));
            cluster.start(0);
            cluster.erase("s2");
            List<String> log = cluster.read(0);
            cluster.stop(0);
            cluster.flip(0, "s1");
            cluster.start(0);

            assertThatThrownBy(() -> cluster.healing(0).repairFrom(foreign, MINUTE)).hasMessageContaining("it has log");
            assertThatThrownBy(() -> cluster.healing(0).repairFrom(directory, MINUTE)).hasMessageContaining("neither");
            assertThat(cluster.healing(0).repairFrom(copy, MINUTE).gained().count()).isPositive();
            assertThat(new ErasureReports(cluster.learner(0)).preview("s2", null).values()).isZero();
            assertThat(cluster.read(0)).isEqualTo(log);
        }
    }
}
