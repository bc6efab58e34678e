package io.synod.node;

import static io.synod.node.DamagedCluster.eventOf;
import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.FileSearch;
import io.synod.node.reading.ErasureReports;
import io.synod.node.reading.StreamErasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a store from before an erasure brings no value back, and outlasts no confirmation if it is a remnant. */
@Tag("slow")
@Timeout(180)
class ErasuresAndOldCopiesTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String ERASED = "user-17";
    private static final String LIST = "store/erasures";

    @TempDir
    private Path directory;

    /**
     * Leaves the learner stopped, and returns a copy of its data from before an erasure. The learner has lost the
     * copy's instances, its list of erasures, and the erasure's own instance, from which it would make the list again.
     */
    private Path copyFromBeforeAForgottenErasure(DamagedCluster cluster) throws Exception {
        cluster.write("kept", ERASED);
        cluster.settle(0);
        Path copy = BitFlips.copy(cluster.data(0), directory.resolve("copy"));
        cluster.start(0);
        cluster.erase(ERASED);
        cluster.endSegment(0);
        cluster.nodes.submit(1);
        // Only a snapshot after the lost instances lets the learner go on without them.
        cluster.snapshot(0);
        cluster.trim();
        cluster.stop(0);
        assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1).allSatisfy(Files::delete);
        Files.move(cluster.data(0).resolve(LIST), directory.resolve("list"));
        return copy;
    }

    private void startWithTheList(DamagedCluster cluster) throws IOException {
        Files.move(directory.resolve("list"), cluster.data(0).resolve(LIST), StandardCopyOption.REPLACE_EXISTING);
        cluster.start(0);
    }

    private static void stopWithOnlyTheKeptEvent(DamagedCluster cluster) throws IOException {
        cluster.stop(0);
        assertThat(cluster.filesWith(0, eventOf(ERASED))).isEmpty();
        assertThat(cluster.filesWith(0, eventOf("kept"))).isNotEmpty();
    }

    @Test
    void e12AnOldCopyHealsNothingWhileTheListOfErasuresHasAGap() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            Path copy = copyFromBeforeAForgottenErasure(cluster);
            cluster.start(0);
            cluster.scrub(0);
            assertThat(new ErasureReports(cluster.learner(0)).list(0, null, null).gaps()).isNotEmpty();

            assertThatThrownBy(() -> cluster.healing(0).repairFrom(copy, MINUTE)).hasMessageContaining("has a gap");
            cluster.stop(0);
            assertThat(cluster.filesWith(0, eventOf(ERASED))).isEmpty();

            startWithTheList(cluster);
            cluster.scrub(0);
            assertThat(cluster.healing(0).repairFrom(copy, MINUTE).gained().count()).isPositive();
            stopWithOnlyTheKeptEvent(cluster);
        }
    }

    @Test
    void e12AnOldCopyGivesNoErasedValueToALearnerThatWentBackBeforeTheErasure() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            cluster.write("kept", ERASED);
            cluster.endSegment(0);
            cluster.nodes.submit(1);
            cluster.snapshot(0);
            cluster.endSegment(0);
            cluster.write("next", ERASED);
            cluster.settle(0);
            Path copy = BitFlips.copy(cluster.data(0), directory.resolve("copy"));
            cluster.start(0);
            cluster.endSegment(0);
            cluster.write("lost");
            cluster.endSegment(0);
            cluster.erase(ERASED);
            cluster.trim();
            cluster.stop(0);
            // The copy fills the hole before the snapshot and continues the log, but nobody has the last of the three.
            for (String stream : List.of("kept", "next", "lost")) {
                assertThat(cluster.filesWith(0, eventOf(stream))).hasSize(1).allSatisfy(Files::delete);
            }
            cluster.start(0);
            cluster.scrub(0);

            until(() -> cluster.healing(0).repairFrom(copy, MINUTE).offered().minus(cluster.holding(0).sound())
                    .isEmpty());

            stopWithOnlyTheKeptEvent(cluster);
            assertThat(cluster.filesWith(0, eventOf("next"))).isNotEmpty();
        }
    }

    @Test
    void k11AnErasureIsNotConfirmedWhileARemnantHasItsValue() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            // This remnant stays, since it has last copies that the gap in the list keeps out of the store.
            Path remnant = Files.move(copyFromBeforeAForgottenErasure(cluster), cluster.data(0).resolve("remnant-1"));
            cluster.start(0);
            cluster.write("later");
            StreamErasures erasures = new StreamErasures(cluster.learner(0));
            long first = erasures.latest().instance();

            // A learner that has carried out a later erasure has had its turn to confirm the first one.
            var _ = erasures.erase("later", null, null, _ -> {});
            until(() -> !erasures.latest().missing().contains("acceptor 0"));
            until(() -> FileSearch.holding(cluster.data(0).resolve("store/log"), eventOf("later")).isEmpty());

            assertThat(FileSearch.holding(remnant, eventOf(ERASED))).isNotEmpty();
            assertThat(erasures.progress(first).missing()).contains("learner 0");

            cluster.stop(0);
            startWithTheList(cluster);
            until(() -> new StreamErasures(cluster.learner(0)).latest().complete());
            assertThat(remnant).doesNotExist();
            stopWithOnlyTheKeptEvent(cluster);
        }
    }

    @Test
    void k8WhatARemnantHasYetToGiveIsNotLostAndNoBackupLeavesItOut() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            // The gap in the list holds the repair up for as long as the test looks at it.
            Files.move(copyFromBeforeAForgottenErasure(cluster), cluster.data(0).resolve("remnant-1"));
            cluster.start(0);
            cluster.scrub(0);
            LearnerPart learner = cluster.learner(0);

            assertThatThrownBy(() -> learner.log().get(1)).isInstanceOfSatisfying(RecordDamagedException.class,
                    damage -> assertThat(damage.isLost()).isFalse());
            assertThat(learner.history().returning()).startsWith("1-");
            assertThatThrownBy(() -> learner.backups().take("copy", true)).hasMessageContaining("had set aside");
        }
    }

    @Test
    void e12AStoreWithoutAStateFindsItsErasuresInTheRemnantAndAppliesThemToAnOutdatedFile() throws Exception {
        try (DamagedCluster cluster = new DamagedCluster(directory, 1)) {
            cluster.write("kept", ERASED);
            cluster.endSegment(0);
            Path outdated = cluster.filesWith(0, eventOf(ERASED)).getFirst();
            byte[] bytes = Files.readAllBytes(outdated);
            cluster.erase(ERASED);
            cluster.snapshot(0);
            cluster.trim();
            List<String> values = cluster.read(0);
            cluster.stop(0);
            // Only the outdated file is left of the first instances.
            assertThat(cluster.filesWith(0, eventOf("kept"))).hasSize(1).allSatisfy(Files::delete);
            Files.write(outdated, bytes);
            Files.delete(cluster.data(0).resolve(LIST));
            Files.delete(cluster.data(0).resolve("store/log/state-a"));
            Files.delete(cluster.data(0).resolve("store/log/state-b"));

            cluster.start(0);
            cluster.awaitNoRemnant(0);
            until(() -> new StreamErasures(cluster.learner(0)).latest().complete());
            assertThat(cluster.read(0)).isEqualTo(values);
            stopWithOnlyTheKeptEvent(cluster);
        }
    }
}
