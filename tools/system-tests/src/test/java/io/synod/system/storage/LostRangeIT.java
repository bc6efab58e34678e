package io.synod.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.operator.SegmentDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A range that every learner has lost costs nothing else: the cluster is recovered, backed up and restored. */
@Tag(Tags.STORAGE)
class LostRangeIT {

    private static final int ORDERS = 12;
    private static final int LOST = 5;

    @TempDir
    private Path directory;

    @Test
    void survivorsWithUnnoticedDamageKeepAllThatOneOfThemCanRead() throws IOException {
        String backup = directory.resolve("backup").toString();
        String hole;
        try (ProcessCluster cluster =
                ProcessCluster.up(Files.createDirectory(directory.resolve("old")), "--replicas", "3")) {
            Synod synod = cluster.synod();
            for (int order = 1; order <= ORDERS; order++) {
                write(cluster, order);
            }
            // After a restart the orders are only in the segments, and not in the learner's memory.
            synod.run("restart", "replica", "0").requireOk();
            synod.run("restart", "replica", "1").requireOk();
            cluster.kill("replica-2");
            flip(synod, "replica-0", LOST, 2);
            flip(synod, "replica-1", LOST, 9);

            String account = synod.run("recover", "--lost", "1,2", "--lost-learners", "2", "--give-up", "--yes")
                    .requireOk().err();

            Matcher named = Pattern.compile("not kept: (instances? [0-9 to]+), which").matcher(account);
            assertThat(named.find()).as(account).isTrue();
            hole = named.group(1);
            requireAllButTheLostOrder(cluster);
            Synod.Result lacking = synod.run("backup", backup);
            assertThat(lacking.exit()).as(lacking.err()).isEqualTo(1);
            assertThat(lacking.out()).contains("except for " + hole);
            assertThat(synod.run("backup", "--verify", backup).requireOk().out()).contains("except for " + hole);
            assertThat(synod.run("restore", backup, "--yes", "--cluster",
                    synod.data().resolve("cluster.properties").toString()).requireOk().err()).contains("lacks " + hole);
            requireAllButTheLostOrder(cluster);
        }
        try (ProcessCluster restored =
                ProcessCluster.restored(Files.createDirectory(directory.resolve("new")), Path.of(backup))) {
            requireAllButTheLostOrder(restored);
            write(restored, ORDERS + 1);
        }
    }

    private static String text(int order) {
        return "order " + order + " placed";
    }

    /** Each order has an instance of its own, so that one flipped bit costs one order. */
    private static void write(ProcessCluster cluster, int order) {
        cluster.append("replica-0", "key-" + order, """
                {"values": [{"value": "%s", "streams": ["order-%d"]}]}"""
                .formatted(text(order), order)).requireStatus(201);
    }

    private static void requireAllButTheLostOrder(ProcessCluster cluster) {
        for (String replica : List.of("replica-0", "replica-1", "replica-2")) {
            Await.until(replica + " has all other orders, and names the lost one", Duration.ofSeconds(40), () -> {
                Set<String> read = new TreeSet<>();
                for (long instance = 1; instance <= cluster.delivered(replica); instance++) {
                    Pattern.compile("order \\d+ placed")
                            .matcher(cluster.get(replica, "/api/values?limit=1&from=" + instance).text()).results()
                            .forEach(found -> read.add(found.group()));
                }
                return read.size() == ORDERS - 1 && !read.contains(text(LOST))
                        && cluster.get(replica, "/api/values?stream=order-" + LOST).status() == 500;
            });
        }
    }

    private static void flip(Synod synod, String replica, int... orders) throws IOException {
        for (int order : orders) {
            SegmentDamage.flipIn(synod.data().resolve("store/" + replica + "-learner"), text(order));
        }
    }
}
