package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.protocol.NodeType;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Retention does what it says, also at a learner that has no proposer to tell it the time. */
@Timeout(120)
class QuietRetentionTests {

    private static final String LEARNER = "learner-0";

    @TempDir
    private Path directory;

    @Test
    void k14AnAgeHoldsOnASilentLogAndReadersSeeTheBeginningOfTheDisk() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 1), "learner.retention.age=1s")) {
            cluster.submit(3);
            LearnerPart learner = cluster.node(LEARNER).learner();
            long last = learner.calls().readIndexes().await(60_000).instance();

            until(() -> learner.store().first() > last);

            assertThat(learner.log().first()).isGreaterThan(last);
            assertThatThrownBy(() -> learner.log().get(last)).isInstanceOf(PositionGoneException.class);
            cluster.stop(LEARNER);
            cluster.start(LEARNER);
            assertThat(cluster.read(LEARNER)).isEmpty();
        }
    }
}
