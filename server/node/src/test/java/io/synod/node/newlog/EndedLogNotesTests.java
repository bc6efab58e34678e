package io.synod.node.newlog;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.InProcessCluster;
import io.synod.node.ServerNode;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.membership.Continuation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that was told of the end of its log stays out of that log, with nobody to tell it again (rule R4). */
class EndedLogNotesTests {

    private static final List<String> LEFT_OUT = List.of("replica-1", "replica-2");
    private static final String LEFT = "has left this learner out";
    private static final String SNAPSHOT = ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, "locks");

    @TempDir
    private Path directory;

    /** Writes a few values, and returns the end of the log once a learner has stored it. */
    private static Continuation fill(InProcessCluster cluster, String learner) throws InterruptedException {
        cluster.submit(5);
        cluster.stop("client-0");
        assertThat(cluster.read(learner)).hasSize(5);
        DeliveredLog log = cluster.node(learner).learner().log();
        Continuation end = new Continuation(log.logId(), log.last());
        until(() -> cluster.node(learner).learner().store().stored() >= end.instance());
        return end;
    }

    /** The former log's snapshots of objects would keep every new copy out of the present log (rule O2). */
    private static void awaitEnd(InProcessCluster cluster, LogId log) {
        for (String name : LEFT_OUT) {
            until(() -> cluster.node(name).loop().failure() != null);
            assertThat(cluster.node(name).loop().failure()).hasMessageContaining("log " + log + ", which has ended");
            LearnerPart learner = cluster.node(name).learner();
            until(() -> learner.log().availability().stopped() != null);
            assertThatThrownBy(() -> learner.calls().checkpoints().latest(SNAPSHOT)).hasMessageContaining(LEFT);
            assertThatThrownBy(() -> learner.checkpointToBeginAt(SNAPSHOT)).hasMessageContaining(LEFT);
            assertThatThrownBy(() -> learner.calls().checkpoints().latest("mine"))
                    .hasMessageContaining("no checkpoint");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void aQuorumOfReplicasThatWereLeftOutDecidesNothingAfterItsRestart(int level) throws Exception {
        try (InProcessCluster cluster =
                new InProcessCluster(directory, Map.of(NodeType.REPLICA, 3), "cluster.forming-level=" + level)) {
            Continuation end = fill(cluster, "replica-0");
            for (String name : LEFT_OUT) {
                until(() -> cluster.acceptor(name).logId().equals(end.log()));
            }
            ServerNode survivor = cluster.node("replica-0");
            var address = survivor.core().description().cluster().addresses().get(survivor.core().identity().nodeId());
            LEFT_OUT.forEach(cluster::stop);
            cluster.stop("replica-0");
            Files.move(directory.resolve("replica-0/acceptor"), directory.resolve("former"));
            cluster.start("replica-0", "cluster.replicas=" + address, "cluster.continues=" + end);
            LEFT_OUT.forEach(cluster::start);
            awaitEnd(cluster, end.log());
            cluster.stop("replica-0");
            LEFT_OUT.forEach(cluster::stop);

            LEFT_OUT.forEach(cluster::start);
            awaitEnd(cluster, end.log());
            for (String name : LEFT_OUT) {
                assertThat(cluster.node(name).loop().rounds()).isZero();
                cluster.stop(name);
            }
        }
    }

    @Test
    void aLearnerStaysStoppedUntilItIsTakenIntoTheNewLog() throws Exception {
        try (InProcessCluster cluster = new InProcessCluster(directory,
                Map.of(NodeType.ACCEPTOR, 1, NodeType.PROPOSER, 1, NodeType.LEARNER, 1))) {
            Continuation end = fill(cluster, "learner-0");
            String[] newLog = {"cluster.continues=" + end, "cluster.forming-level=4"};
            cluster.stop("acceptor-0");
            cluster.wipe("acceptor-0");
            cluster.start("acceptor-0", newLog);
            until(() -> Files.exists(directory.resolve("learner-0/learner/store/ended-" + end.log())));
            cluster.stop("acceptor-0");
            cluster.stop("proposer-0");

            cluster.stop("learner-0");
            cluster.start("learner-0");
            until(() -> cluster.node("learner-0").learner().log().availability().stopped() != null);

            cluster.stop("learner-0");
            cluster.start("acceptor-0", newLog);
            cluster.start("learner-0", newLog);
            cluster.start("proposer-0");
            cluster.start("client-0");
            cluster.submit(5);
            assertThat(cluster.read("learner-0")).isEqualTo(cluster.submitted());
        }
    }
}
