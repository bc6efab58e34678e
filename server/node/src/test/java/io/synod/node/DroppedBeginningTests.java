package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.RetentionLimits;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.reading.ReadProblems;
import io.synod.protocol.NodeType;
import io.synod.response.CheckpointInfo;
import io.synod.response.RetentionStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator drops the log before an instance (rule K15), and retention meets the checkpoints of applications. */
@Tag("slow")
@Timeout(120)
class DroppedBeginningTests {

    private static final String FIRST = "learner-0";
    private static final String SECOND = "learner-1";
    private static final String THIRD = "learner-2";

    @TempDir
    private Path directory;

    private InProcessCluster cluster(int learners) throws IOException {
        return new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, learners),
                "proposer.max-values-per-instance=1", "learner.memory-instances=256");
    }

    private static LearnerPart caughtUp(InProcessCluster cluster, String name) throws InterruptedException {
        LearnerPart learner = cluster.node(name).learner();
        var _ = learner.calls().readIndexes().await(60_000);
        return learner;
    }

    private static void checkpoint(LearnerPart learner, long instance) throws IOException {
        var _ = learner.calls().checkpoints().put("kv", instance, null, _ -> new ByteArrayInputStream(new byte[1]));
    }

    private static void awaitFirst(InProcessCluster cluster, String name, long first) {
        until(() -> cluster.node(name).learner().log().first() == first);
    }

    @Test
    void k15ALoneLearnerCutsExactlyThereAndNeverPastACheckpoint() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            cluster.submit(100);
            LearnerPart learner = caughtUp(cluster, FIRST);
            checkpoint(learner, 40);

            assertThatThrownBy(() -> learner.retention().dropBefore(41, false)).hasMessageContaining("confirm");
            assertThatThrownBy(() -> learner.retention().dropBefore(9_999, true)).hasMessageContaining("from 1 to");
            assertThatThrownBy(() -> learner.retention().dropBefore(42, true))
                    .hasMessageContaining("the checkpoint 'kv' at instance 40");
            assertThat(learner.retention().dropBefore(41, true).droppedBefore()).isEqualTo(41);
            awaitFirst(cluster, FIRST, 41);

            assertThatThrownBy(() -> learner.log().get(40)).isInstanceOfSatisfying(PositionGoneException.class,
                    gone -> assertThat(ReadProblems.gone(gone)).hasMessageEndingWith("with a name is at 40"));
            assertThat(learner.retention().dropBefore(20, true).droppedBefore()).isEqualTo(41);
            checkpoint(learner, 45);
            cluster.stop(FIRST);
            cluster.start(FIRST);
            assertThat(caughtUp(cluster, FIRST).log().first()).isEqualTo(41);
            assertThat(caughtUp(cluster, FIRST).retention().set(new RetentionLimits(null, null, 9_000L), true)
                    .droppedBefore()).isEqualTo(41);
        }
    }

    @Test
    void aCopyThatIsCutBeforeItsOldestSnapshotNamesWhereALogCanContinue() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            cluster.submit(100);
            var _ = caughtUp(cluster, FIRST).retention().dropBefore(41, true);
            awaitFirst(cluster, FIRST, 41);
            cluster.stop(FIRST);

            assertThatThrownBy(() -> CopyCheck.stateAfter(directory.resolve(FIRST + "/learner"), 50))
                    .hasMessageContaining("at the earliest, where its oldest snapshot is");
        }
    }

    @Test
    void k15ALearnerThatWasDownOrIsNewBeginsThereWithTheCheckpoint() throws Exception {
        try (InProcessCluster cluster = cluster(3)) {
            cluster.submit(10);
            var _ = caughtUp(cluster, THIRD);
            cluster.stop(THIRD);
            cluster.submit(100);
            LearnerPart learner = caughtUp(cluster, FIRST);
            checkpoint(caughtUp(cluster, SECOND), 60);

            assertThatThrownBy(() -> learner.retention().dropBefore(70, true)).hasMessageContaining("'kv'");
            var _ = learner.retention().dropBefore(61, true);
            assertThat(learner.checkpoints().newest("kv")).as("the second copy").isNotNull();
            awaitFirst(cluster, FIRST, 61);
            awaitFirst(cluster, SECOND, 61);
            var _ = learner.calls().trims().trim("100", null, _ -> {});

            cluster.start(THIRD);
            requireWholeFrom(cluster, THIRD, 61);
            cluster.stop(SECOND);
            cluster.wipe(SECOND);
            cluster.start(SECOND);
            requireWholeFrom(cluster, SECOND, 61);
        }
    }

    private static void requireWholeFrom(InProcessCluster cluster, String name, long first)
            throws InterruptedException {
        LearnerPart learner = caughtUp(cluster, name);
        awaitFirst(cluster, name, first);
        until(() -> learner.checkpoints().newest("kv") != null);
        assertThat(learner.log().get(first)).isEqualTo(cluster.node(FIRST).learner().log().get(first));
    }

    @Test
    void aLowerLimitNamesTheCheckpointThatItStrands() throws Exception {
        try (InProcessCluster cluster = cluster(1)) {
            cluster.submit(100);
            LearnerPart learner = caughtUp(cluster, FIRST);
            checkpoint(learner, 40);
            cluster.snapshot(FIRST);
            RetentionLimits lower = new RetentionLimits(null, null, 10L);

            RetentionStatus.Lowering lowering = Objects.requireNonNull(learner.retention().status(lower).lowering());

            assertThat(lowering.stranded()).extracting(CheckpointInfo::name).containsExactly("kv");
            assertThat(lowering.inWords()).endsWith("the checkpoint 'kv' at instance 40");
        }
    }
}
