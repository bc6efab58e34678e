package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Feed;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that change members keep the only whole copy of the log (rule K7). */
@Tag(Tags.MEMBERS)
class LastCopyIT {

    private static final int REFUSED = 3;
    /** Each value has an instance of its own, so these give a learner two snapshots. */
    private static final int VALUES = 17_000;

    @TempDir
    private Path directory;

    @Test
    void theOnlyWholeReplicaIsCopiedBeforeItIsReplacedAndIsRemovedOnlyIfConfirmed() {
        Synod synod = new Synod(directory,
                Map.of("PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1", "PAXOS_LEARNER_TRIMEVERY", "500"));
        try (ProcessCluster cluster = ProcessCluster.up(synod, "--replicas", "2", "--retention", "unlimited")) {
            Feed feed = Feed.start(synod, "-o", "256");
            feed.writeUntilDelivered(cluster, "replica-1", VALUES);
            feed.end().requireOk();
            new Synod(directory, Map.of("PAXOS_LEARNER_LOCALBYTESMAX", "1MB")).run("restart", "replica", "1")
                    .requireOk();
            Await.until("replica-1 makes room", Duration.ofSeconds(60), () -> first(cluster, "replica-1") > 1);

            assertThat(synod.run("members", "replace", "replica", "0").requireOk().err()).contains("is added first");
            assertThat(first(cluster, "replica-2")).isEqualTo(1);
            assertThat(cluster.deliveredLog("replica-2")).hasSize(feed.lines());

            Synod.Result refused = synod.run("members", "remove", "replica", "2");
            assertThat(refused.exit()).isEqualTo(REFUSED);
            assertThat(refused.err()).contains("replica-2 may have the last copy", "--yes");
            synod.run("members", "remove", "replica", "2", "--yes").requireOk();
            assertThat(cluster.services()).doesNotContain("replica-0", "replica-2");
        }
    }

    private static long first(ProcessCluster cluster, String replica) {
        return cluster.get(replica, "/api/retention").json().path("firstInstance").asLong();
    }
}
