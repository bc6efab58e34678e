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
import tools.jackson.databind.json.JsonMapper;

/** The commands that change members keep the only whole copy of the log (rule K7). */
@Tag(Tags.MEMBERS)
@Tag(Tags.SLOW)
class LastCopyIT {

    private static final int REFUSED = 3;
    /** Each value has an instance of its own, so these give a learner two snapshots. */
    private static final int VALUES = 17_000;

    @TempDir
    private Path directory;

    @Test
    void theOnlyWholeLearnerIsCopiedBeforeItIsReplacedAndIsRemovedOnlyIfConfirmed() {
        Synod synod = new Synod(directory,
                Map.of("PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1", "PAXOS_LEARNER_TRIMEVERY", "500"));
        try (ProcessCluster cluster = ProcessCluster.up(synod, "--acceptors", "1", "--learners", "2", "--tokens",
                "--retention", "unlimited")) {
            Feed feed = Feed.start(synod, "-o", "256");
            feed.write(VALUES);
            feed.end().requireOk();
            new Synod(directory, Map.of("PAXOS_LEARNER_LOCALBYTESMAX", "1MB", "PAXOS_LEARNER_MEMORYINSTANCES", "256"))
                    .run("restart", "learner", "1").requireOk();
            Await.until("learner-1 makes room", Duration.ofSeconds(60), () -> first(cluster, "learner-1") > 1);

            assertThat(synod.run("members", "replace", "learner", "0").requireOk().err()).contains("is added first");
            assertThat(first(cluster, "learner-2")).isEqualTo(1);

            Synod.Result refused = synod.run("members", "remove", "learner", "2");
            assertThat(refused.exit()).isEqualTo(REFUSED);
            assertThat(refused.err()).contains("learner-2 may have the last copy", "--yes");
            synod.run("members", "remove", "learner", "2", "--yes").requireOk();
            assertThat(cluster.services()).doesNotContain("learner-0", "learner-2");
        }
    }

    private static long first(ProcessCluster cluster, String learner) {
        String json = cluster.synod().run("retention", "--format", "json").requireOk().out();
        return JsonMapper.shared().readTree(json).path("learners").valueStream()
                .filter(one -> one.path("name").asString().equals(learner))
                .mapToLong(one -> one.path("firstInstance").asLong(0)).findFirst().orElse(0);
    }
}
