package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Feed;
import io.synod.system.support.Logs;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds of neighbouring protocol levels in one cluster (rules M17, M18): this one, held to some of its levels. A
 * build that is held below level 7 raises no level by itself, so its upgrade is like that to a future level.
 */
@Tag(Tags.MEMBERS)
class MixedLevelsIT {

    private static final int CHUNK = 500;

    @TempDir
    private Path directory;

    /** The launcher of a build that speaks these levels; all of a test work on one cluster. */
    private Synod build(int lowest, int highest) throws IOException {
        String levels = "-Dsynod.level-lowest=" + lowest + " -Dsynod.level-highest=" + highest;
        return new Synod(Files.createDirectory(directory.resolve(lowest + "-" + highest)), Map.of(
                "SYNOD_DATA", directory.resolve("data").toString(),
                "SYNOD_JAVA_OPTS", levels, "SYNOD_CLI_JAVA_OPTS", levels));
    }

    /** Restarts each process of a cluster with another build, one after the other, while lines are submitted. */
    private static void replaceEach(ProcessCluster cluster, Synod later) {
        Feed feed = Feed.start(later, "--deadline", "60s");
        feed.writeUntilDelivered(cluster, "learner-0", CHUNK);
        for (String service : List.of("acceptor-0", "acceptor-1", "acceptor-2", "proposer-0", "proposer-1", "learner-0",
                "learner-1")) {
            String[] name = service.split("-");
            cluster.synod().run("stop", name[0], name[1]).requireOk();
            feed.write(CHUNK);
            String upTo = String.valueOf(Integer.parseInt(name[1]) + 1);
            assertThat(later.run("start", name[0], upTo).requireOk().out()).isEqualTo("started " + service + "\n");
            if (name[0].equals("acceptor")) {
                cluster.awaitAcceptor(service, "VOTING");
            }
            feed.write(CHUNK);
        }
        int lines = feed.lines();
        feed.end().requireOk();
        Logs.requireEachLineOnceInOrder(cluster, List.of("learner-0", "learner-1"), lines);
        assertThat(cluster.exceptionsLogged()).isEmpty();
    }

    /** Starts a client that stays, and returns when the cluster has heard it. */
    private static Feed feedOneLine(ProcessCluster cluster, Synod build) {
        long before = cluster.valuesDelivered("learner-0");
        Feed feed = Feed.start(build, "--deadline", "60s");
        feed.write(1);
        Await.until("its line is delivered", Duration.ofSeconds(60),
                () -> cluster.valuesDelivered("learner-0") > before);
        return feed;
    }

    private ProcessCluster up(Synod synod) {
        return ProcessCluster.up(new Synod(directory, synod.environment()), "--proposers", "2", "--learners", "2");
    }

    @Test
    void aClusterIsUpgradedNodeByNodeUnderLoad() throws IOException {
        try (ProcessCluster cluster = up(build(2, 5))) {
            Synod later = build(2, 6);
            cluster.synod().run("stop", "learner", "1").requireOk();
            later.run("start", "learner", "2").requireOk();
            Synod.Result early = later.run("upgrade");
            assertThat(early.exit()).isEqualTo(3);
            assertThat(early.err()).contains("acceptor-0, acceptor-1, acceptor-2")
                    .contains("must be of the new version first, which speaks protocol level 6")
                    .doesNotContain("learner-1");

            replaceEach(cluster, later);
            cluster.synod().run("stop", "client").requireOk();
            later.run("start", "client", "1").requireOk();
            Feed ofOldLibrary = feedOneLine(cluster, cluster.synod());

            assertThat(later.run("upgrade").requireOk().out()).isEqualTo("all speak protocol level 6 now\n");
            ofOldLibrary.write(CHUNK);
            ofOldLibrary.end().requireOk();
            assertThat(later.run("upgrade").requireOk().out()).isEqualTo("all speak protocol level 6 already\n");

            later.run("stop", "acceptor", "2").requireOk();
            Synod.Result start = cluster.synod().run("start", "acceptor", "3");
            assertThat(start.exit()).isEqualTo(1);
            assertThat(start.err()).contains(
                    "acceptor-2 has stopped: the cluster speaks protocol level 6, and this build speaks 2 to 5");
            later.run("submit", "the others go on").requireOk();
        }
    }

    @Test
    void aLeaderRaisesTheLevelBesideAMemberThatIsDown() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(new Synod(directory, build(2, 4).environment()), "--replicas",
                "3")) {
            cluster.synod().run("submit", "before").requireOk();
            cluster.synod().run("stop").requireOk();
            Synod later = build(2, 7);
            later.run("start", "replica", "2").requireOk();
            awaitLevel7(cluster, "replica-0");

            later.run("start", "replica", "3").requireOk();

            awaitLevel7(cluster, "replica-2");
            assertThat(later.run("tail", "--from", "earliest", "--learner", "2").requireOk().out())
                    .endsWith("before\n");
        }
    }

    private static void awaitLevel7(ProcessCluster cluster, String replica) {
        Await.until(replica + " reads at level 7", Duration.ofSeconds(60),
                () -> cluster.role(replica, "learner").path("level").asInt() == 7);
    }
}
