package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.protocol.NodeType;
import io.synod.protocol.entry.ObjectLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checkpoints of this test are told apart by their sizes. */
@Tag("slow")
@Timeout(90)
class CheckpointCopiesTests {

    private static final String NAME = "profiles";
    private static final String ORIGIN = "learner-0";
    private static final String COPIER = "learner-1";

    @Test
    void o6ACopyFollowsItsOriginalAndADeletionReachesALearnerThatWasDown(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 2))) {
            long first = nextInstance(cluster);
            put(cluster, first, 1);
            restartCopier(cluster);
            until(() -> sizesAt(cluster, COPIER).equals(List.of(1L)));

            put(cluster, first, 2);
            restartCopier(cluster);
            until(() -> sizesAt(cluster, COPIER).equals(List.of(2L)));

            put(cluster, nextInstance(cluster), 3);
            until(() -> sizesAt(cluster, COPIER).equals(List.of(3L)));

            assertThat(cluster.node(COPIER).learner().calls().checkpoints().delete(NAME, 1_000_000)).isFalse();
            assertThat(sizesAt(cluster, COPIER)).as("a mistyped instance deletes nothing").containsExactly(3L);

            cluster.stop(COPIER);
            List<Long> later = List.of(nextInstance(cluster), nextInstance(cluster), nextInstance(cluster));
            for (long instance : later) {
                put(cluster, instance, 4);
            }
            for (long instance : later) {
                assertThat(cluster.node(ORIGIN).learner().calls().checkpoints().delete(NAME, instance)).isTrue();
            }
            assertThat(sizesAt(cluster, ORIGIN)).isEmpty();
            cluster.start(COPIER);
            until(() -> sizesAt(cluster, COPIER).isEmpty());

            put(cluster, later.getFirst(), 5);
            restartCopier(cluster);
            until(() -> sizesAt(cluster, COPIER).equals(List.of(5L)));

            long bad = nextInstance(cluster);
            put(cluster, bad, 6);
            until(() -> sizesAt(cluster, COPIER).equals(List.of(6L)));
            assertThat(cluster.node(ORIGIN).learner().calls().checkpoints().delete(NAME, bad)).isTrue();
            until(() -> !sizesAt(cluster, COPIER).contains(6L));
            restartCopier(cluster);
            until(() -> sizesAt(cluster, COPIER).equals(List.of(5L)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {NAME, ObjectLayout.SKIPS + "seats", ObjectLayout.SNAPSHOTS + "seats"})
    void aLostCheckpointComesBackThoughAnEarlierOneIsLeft(String name, @TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 2))) {
            byte[] bytes = ObjectLayout.checkpointOf(new byte[16]);
            for (long instance : List.of(nextInstance(cluster), nextInstance(cluster))) {
                var _ = cluster.read(COPIER);
                for (String node : List.of(ORIGIN, COPIER)) {
                    var _ = cluster.node(node).learner().calls().checkpoints().put(name, instance, null,
                            _ -> new ByteArrayInputStream(bytes));
                }
            }
            Path file = CheckpointFiles.in(directory.resolve(ORIGIN + "/learner/checkpoints")).getLast();
            cluster.stop(ORIGIN);
            Files.write(file, new byte[200]);
            cluster.start(ORIGIN);
            CheckpointStore store = Objects.requireNonNull(cluster.node(ORIGIN).learner().checkpoints());
            until(() -> store.lostNames().isEmpty());
            CheckpointFiles.requireReadable(file);

            Files.delete(file);
            var _ = Objects.requireNonNull(cluster.node(ORIGIN).learner().repairs().scrubber()).request();
            until(() -> file.toFile().length() > 0);
            CheckpointFiles.requireReadable(file);
        }
    }

    @Test
    void o7ObjectsAreStoredAndCopiedWithoutTheLogsState(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 2))) {
            cluster.refuse("/peer/snapshot", 503);
            byte[] bytes = ObjectLayout.checkpointOf(new byte[16]);
            int objects = 10;
            for (int object = 0; object < objects; object++) {
                String name = (object == 0 ? ObjectLayout.SKIPS : ObjectLayout.SNAPSHOTS) + object;
                var _ = cluster.node(ORIGIN).learner().calls().checkpoints().put(name, nextInstance(cluster), null,
                        _ -> new ByteArrayInputStream(bytes));
            }
            for (String node : List.of(ORIGIN, COPIER)) {
                Path folder = directory.resolve(node + "/learner/checkpoints");
                until(() -> CheckpointFiles.in(folder).size() == objects);
                assertThat(CheckpointFiles.in(folder)).allSatisfy(file -> assertThat(file).hasSize(bytes.length + 56L));
                assertThat(cluster.node(node).learner().calls().states().newest()).as("the state for clients")
                        .isNotEmpty();
            }
        }
    }

    private static long nextInstance(InProcessCluster cluster) throws InterruptedException {
        cluster.submit(1);
        var _ = cluster.read(ORIGIN);
        return cluster.node(ORIGIN).learner().log().last();
    }

    private static void put(InProcessCluster cluster, long instance, int size) throws IOException {
        var _ = cluster.node(ORIGIN).learner().calls().checkpoints().put(NAME, instance, null,
                _ -> new ByteArrayInputStream(new byte[size]));
    }

    private static void restartCopier(InProcessCluster cluster) {
        cluster.stop(COPIER);
        cluster.start(COPIER);
    }

    private static List<Long> sizesAt(InProcessCluster cluster, String node) {
        CheckpointStore store = Objects.requireNonNull(cluster.node(node).learner().checkpoints());
        return store.all(NAME).stream().map(Checkpoint::bytes).toList();
    }
}
