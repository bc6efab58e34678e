package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.operator.SegmentDamage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees and does when bits flip in the history: at one replica, and then at all. */
@Tag(Tags.STORAGE)
class ScrubAndRepairIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int REFUSED = 3;
    private static final int GONE = 6;

    @TempDir
    private Path directory;

    @Test
    void damageIsHealedOrNamedAndThenGivenUpOrFilledFromABackup() throws IOException {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "2")) {
            Synod synod = cluster.synod();
            for (int order = 0; order < 200; order++) {
                cluster.submit("replica-0", "k" + order, text(order) + ".".repeat(200_000)).requireStatus(201);
            }
            String backup = directory.resolve("backup").toString();
            synod.run("backup", backup).requireOk();
            List<String> whole = cluster.deliveredLog("replica-0");
            // After a restart the old instances are only in the segments, and not in memory.
            synod.run("stop").requireOk();
            synod.run("up").requireOk();
            assertThat(synod.run("scrub").requireOk().out()).contains("no damage", "range: 2 of 2");
            assertThat(synod.run("status").requireOk().out()).contains("Healthy.", "Last scrub: replica-0 ended 2");

            flip(synod, 0, 10);
            assertThat(synod.run("scrub", "--learner", "0").requireOk().out()).contains("damaged and healed: instance")
                    .doesNotContain("replica-1");
            assertThat(metric(cluster, "healed_instances_total")).isPositive();

            flip(synod, 0, 20);
            flip(synod, 1, 20);
            giveUp(cluster, requireLost(cluster));

            Synod.Result running = synod.run("repair", "--from", learnerDirectory(synod, 1).toString());
            assertThat(running.exit()).isEqualTo(REFUSED);
            assertThat(running.err()).contains("a node runs on");
            assertThat(synod.run("repair", "--from", backup).requireOk().out()).contains("has filled instance",
                    "Nothing is lost now");
            synod.run("scrub").requireOk();
            for (String replica : List.of("replica-0", "replica-1")) {
                assertThat(cluster.deliveredLog(replica).equals(whole)).as(replica + " is whole").isTrue();
            }
        }
    }

    /** Returns the setting that the verdict offers. */
    private static String requireLost(ProcessCluster cluster) {
        Synod.Result scrub = cluster.synod().run("scrub");
        assertThat(scrub.exit()).as("%s", scrub).isEqualTo(GONE);
        Synod.Result export = cluster.synod().run("export", "-");
        assertThat(export.err()).contains("'--from' those after it");
        assertThat(export.out().lines().filter(line -> line.endsWith("}")).count()).isEqualTo(20);
        Synod.Result status = cluster.synod().run("status", "--format", "json");
        assertThat(status.exit()).isOne();
        assertThat(status.out()).contains("History is lost.", "\"copies\":{\"count\":0,\"wanted\":2");
        Await.until("the metric shows the loss", SOON, () -> metric(cluster, "history_lost_instances") > 0);
        assertThat(metric(cluster, "history_missing_copies")).isEqualTo(2);
        // Kubernetes keeps the pod ready by this status.
        assertThat(cluster.get("replica-0", "/actuator/health/member").requireStatus(200).text()).contains("DAMAGED");
        return Pattern.compile("paxos.learner.skip-through=\\d+").matcher(scrub.err()).results().findFirst()
                .orElseThrow().group();
    }

    /** The other replica follows the one at which the operator has accepted the loss. */
    private void giveUp(ProcessCluster cluster, String setting) {
        cluster.synod().run("stop", "replica", "1").requireOk();
        assertThat(cluster.synod().run("scrub").err()).contains("Healing waits for replica-1");
        new Synod(directory, Map.of("SYNOD_JAVA_OPTS", "-D" + setting)).run("up").requireOk();
        Await.until("the hole counts no more", SOON, () -> metric(cluster, "store_damaged") == 0);
        assertThat(cluster.synod().run("status").requireOk().out()).contains("Healthy.", "given up: instance");
        assertThat(cluster.get("replica-0", "/actuator/health").text()).doesNotContain("DAMAGED");
        for (String name : List.of("history_lost_instances", "history_missing_copies", "hole_instances")) {
            assertThat(metric(cluster, name)).as(name).isZero();
        }
    }

    private static double metric(ProcessCluster cluster, String name) {
        return cluster.get("replica-0", "/actuator/prometheus").text().lines()
                .filter(line -> line.startsWith("paxos_learner_" + name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).findAny().orElseThrow();
    }

    private static String text(int order) {
        return "<order " + order + ">";
    }

    private static Path learnerDirectory(Synod synod, int replica) {
        return synod.data().resolve("store/replica-" + replica + "-learner");
    }

    private static void flip(Synod synod, int replica, int order) throws IOException {
        SegmentDamage.flipIn(learnerDirectory(synod, replica), text(order));
    }
}
