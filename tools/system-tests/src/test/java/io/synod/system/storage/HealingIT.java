package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Feed;
import io.synod.system.support.Logs;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.operator.SegmentDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real replicas under load find their damage and heal each other, and nobody gives a command (rules K9 and K10). */
@Tag(Tags.STORAGE)
@Tag(Tags.SLOW)
class HealingIT {

    private static final List<String> REPLICAS = List.of("replica-0", "replica-1", "replica-2");
    /** Each value has an instance of its own, so acceptors trim most of these, and they leave the learners' memory. */
    private static final int VALUES = 3_000;

    @TempDir
    private Path directory;

    @Test
    void allThreeReplicasAreDamagedInDifferentPlacesAndEndWholeAndEqual() throws IOException {
        Synod synod = new Synod(directory, Map.of("PAXOS_PROPOSER_MAXVALUESPERINSTANCE", "1",
                "PAXOS_LEARNER_TRIMEVERY", "500", "PAXOS_LEARNER_MEMORYINSTANCES", "256"));
        try (ProcessCluster cluster = ProcessCluster.up(synod, "--replicas", "3", "--retention", "unlimited")) {
            Feed feed = Feed.start(synod, "-o", "256", "--deadline", "120s");
            feed.write(VALUES);
            Await.until("all replicas have stored the values", Duration.ofMinutes(1), () -> REPLICAS.stream()
                    .allMatch(replica -> cluster.role(replica, "learner").required("held").asLong() >= VALUES));
            for (int id = 0; id < REPLICAS.size(); id++) {
                Path file =
                        SegmentDamage.segmentsIn(synod.data().resolve("store/replica-" + id + "-learner")).getLast();
                SegmentDamage.flip(file, Files.size(file) * (id + 1) / 5);
                feed.write(100);
            }

            Await.until("all replicas have healed", Duration.ofMinutes(2), () -> {
                feed.write(2);
                return REPLICAS.stream().map(replica -> cluster.paxos(replica).path("history"))
                        .allMatch(one -> one.path("healedInstances").asLong() > 0
                                && one.path("holes").asString().isEmpty());
            });

            feed.end().requireOk();
            Logs.requireEachLineOnceInOrder(cluster, REPLICAS, feed.lines());
            assertThat(synod.run("scrub").requireOk().out()).contains("3 of 3").doesNotContain("healed");
            assertThat(synod.run("status").requireOk().out()).contains("Healthy.");
        }
    }
}
