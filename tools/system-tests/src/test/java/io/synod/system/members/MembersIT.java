package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Feed;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who belongs to a cluster changes while it works, by commands alone. */
@Tag(Tags.MEMBERS)
class MembersIT {

    private static final int CHUNK = 300;
    private static final int REFUSED = 3;

    @TempDir
    private Path directory;

    @Test
    void membersOfEveryRoleComeAndGoUnderLoadAndNothingIsLostOrDoubled() {
        try (ProcessCluster cluster = ProcessCluster.up(directory)) {
            Feed feed = Feed.start(cluster.synod(), "--deadline", "60s");
            for (String change : List.of("add acceptor 3", "remove acceptor 1", "add acceptor 4", "add acceptor 1",
                    "remove acceptor 0", "remove acceptor 3", "add proposer 1")) {
                feed.write(CHUNK);
                members(cluster, change);
            }
            assertThat(cluster.services()).contains("acceptor-1", "acceptor-2", "acceptor-4")
                    .doesNotContain("acceptor-0", "acceptor-3");

            String halted = cluster.leader(List.of("proposer-0", "proposer-1"));
            cluster.signal(halted, "STOP");
            for (String change : List.of("add acceptor 0", "remove acceptor 2", "add learner 1")) {
                feed.write(CHUNK);
                members(cluster, change);
            }
            cluster.signal(halted, "CONT");
            Await.until(halted + " knows who belongs to the cluster", Duration.ofSeconds(30),
                    () -> cluster.get(halted, "/actuator/members").json().path("number").asInt() == 11);

            feed.write(CHUNK);
            members(cluster, "remove " + halted.replace('-', ' '));
            members(cluster, "remove learner 0");
            cluster.synod().run("start", "learner", "3").requireOk();
            feed.write(CHUNK);
            feed.end().requireOk();
            List<String> all = cluster.deliveredLog("learner-1");
            assertThat(all.stream().map(line -> line.split(" ")[1]))
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, feed.lines()).mapToObj(String::valueOf).toList());
            Await.until("the newest learner has all", Duration.ofSeconds(30),
                    () -> cluster.deliveredLog("learner-2").equals(all));

            List<String> services = cluster.services().stream().filter(name -> !name.startsWith("client")).toList();
            Await.until("the console shows who is there", Duration.ofSeconds(30), () -> {
                List<String> shown = new ArrayList<>();
                cluster.get("learner-1", "/api/cluster").json().path("members").forEach(member -> {
                    if (member.path("problem").isNull() && member.path("id").asInt() >= 0) {
                        shown.add(member.path("node").asString());
                    }
                });
                return shown.stream().sorted().toList().equals(services);
            });

            cluster.synod().run("stop").requireOk();
            cluster.synod().run("up").requireOk();
            cluster.synod().run("submit", "after").requireOk();
            assertThat(cluster.services())
                    .containsExactly("acceptor-0", "acceptor-1", "acceptor-4", "client-0", "learner-1", "learner-2",
                            halted.equals("proposer-0") ? "proposer-1" : "proposer-0");
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    @Test
    void anAcceptorThatLostItsStoreComesBackBeforeAndAfterMembersChange() {
        try (ProcessCluster cluster = ProcessCluster.up(directory)) {
            cluster.synod().run("submit", "one").requireOk();
            bringBack(cluster, "acceptor-1");
            members(cluster, "add acceptor 3");
            cluster.kill("acceptor-0");
            cluster.synod().run("submit", "two, with the vote of the one that is back").requireOk();
            cluster.synod().run("up").requireOk();
            bringBack(cluster, "acceptor-0");

            refused(cluster, "members add acceptor 1", "nothing would change");
            refused(cluster, "members remove learner 0", "must stay");
            refused(cluster, "members remove acceptor 7", "acceptor-7 is no member");
            refused(cluster, "members move acceptor 1 127.0.0.1:9", "acceptor-1 still runs at its old address");
            refused(cluster, "members add proposer 1 127.0.0.1:9", "proposer-1 is not heard at 127.0.0.1:9");
            assertThat(cluster.synod().run("status").requireOk().out()).contains("4 of 4 acceptors vote");

            cluster.synod().run("stop").requireOk();
            cluster.synod().run("up").requireOk();
            cluster.synod().run("submit", "three").requireOk();
        }
    }

    private static void bringBack(ProcessCluster cluster, String acceptor) {
        cluster.kill(acceptor);
        cluster.wipe(acceptor);
        String rejoin = "rejoin " + acceptor.replace('-', ' ');
        assertThat(cluster.synod().run("up").requireOk().err()).contains(rejoin);
        cluster.synod().run(rejoin.split(" ")).requireOk();
        cluster.awaitAcceptor(acceptor, "VOTING");
    }

    private static void refused(ProcessCluster cluster, String command, String why) {
        Synod.Result refused = cluster.synod().run(command.split(" "));
        assertThat(refused.exit()).isEqualTo(REFUSED);
        assertThat(refused.err()).contains(why);
    }

    @Test
    void aReplicaIsAcceptorProposerAndLearnerAtOnce() {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--replicas", "3")) {
            cluster.synod().run("submit", "one").requireOk();
            members(cluster, "add replica 3");
            String leader = cluster.leader(List.of("replica-0", "replica-1", "replica-2", "replica-3"));
            assertThat(cluster.post(leader, "/actuator/members", "{\"remove\":\"replica-0\"}").status()).isEqualTo(200);
            requireRemoved(cluster, "replica-0");
            members(cluster, "remove replica 0");
            cluster.synod().run("submit", "two").requireOk();
            Await.until("the new replica has all", Duration.ofSeconds(30),
                    () -> cluster.deliveredLog("replica-3").equals(cluster.deliveredLog("replica-1")));
            assertThat(cluster.deliveredLog("replica-3")).hasSize(2);
            assertThat(cluster.synod().run("status").requireOk().out()).contains("3 of 3 acceptors vote");
        }
    }

    @Test
    void theOnlyReplicaIsReplacedAndItsBackupRestoresTheSameShape() throws IOException {
        Path backup = directory.resolve("backup");
        try (ProcessCluster cluster =
                ProcessCluster.up(Files.createDirectory(directory.resolve("old")), "--replicas", "1")) {
            cluster.synod().run("submit", "one").requireOk();
            Synod.Result replaced = cluster.synod().run("members", "replace", "replica", "0").requireOk();
            assertThat(replaced.err()).contains("replica-1 is added first");
            assertThat(replaced.out().lines().filter(line -> line.startsWith("replica-"))).singleElement().asString()
                    .contains("replica-1", ":" + cluster.udpPort("replica-1"), "acceptor, proposer (leads), learner");
            cluster.synod().run("submit", "two").requireOk();
            Await.until("the new replica has all", Duration.ofSeconds(30),
                    () -> cluster.role("replica-1", "learner").path("held").asLong() == cluster.delivered("replica-1")
                            && cluster.deliveredLog("replica-1").size() == 2);
            cluster.synod().run("backup", backup.toString()).requireOk();
        }
        try (ProcessCluster cluster =
                ProcessCluster.restored(Files.createDirectory(directory.resolve("new")), backup)) {
            assertThat(cluster.services()).containsExactlyInAnyOrder("replica-1", "client-0");
            cluster.synod().run("submit", "three").requireOk();
            assertThat(cluster.synod().run("tail").requireOk().out()).contains("\tone", "\ttwo");
        }
    }

    /**
     * The first replica runs on. Commands that are sent to it must not take its log for the whole, and others turn to a
     * member.
     */
    private void requireRemoved(ProcessCluster cluster, String replica) {
        Await.until(replica + " is not ready", Duration.ofSeconds(30),
                () -> cluster.get(replica, "/actuator/health/readiness").status() == 503);
        cluster.awaitLogged(replica, "it was removed");
        assertThat(cluster.get(replica, "/api/position").status()).isEqualTo(503);
        for (Synod.Result refused : List.of(cluster.synod().run("tail", "--learner", "0"),
                cluster.synod().run("backup", "--learner", "0", directory.resolve("backup").toString()))) {
            assertThat(refused.exit()).isNotZero();
            assertThat(refused.err()).contains("learner 0 is not in membership 3");
        }
        assertThat(cluster.synod().run("tail").requireOk().out()).contains("one");
        cluster.synod().run("backup", directory.resolve("backup").toString()).requireOk();
        cluster.synod().run("trim", "1").requireOk();
    }

    private static void members(ProcessCluster cluster, String change) {
        cluster.synod().run(("members " + change).split(" ")).requireOk();
    }
}
