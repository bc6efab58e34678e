package io.synod.node;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.report.NodeReport;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeClockTests {

    @Test
    void c3AProposerAndALearnerComeToKnowTheLogsTimeAndEachNodeShowsItsClock(@TempDir Path directory)
            throws IOException {
        long begun = System.currentTimeMillis();
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 1))) {
            cluster.submit(1);

            for (String name : List.of("proposer-0", "learner-0")) {
                until(() -> cluster.node(name).clock().logMillis() >= begun);
            }
            assertThat(new NodeReport(cluster.node("acceptor-0"), List::of, null).describe().node().clockMillis())
                    .isBetween(begun, System.currentTimeMillis());
        }
    }
}
