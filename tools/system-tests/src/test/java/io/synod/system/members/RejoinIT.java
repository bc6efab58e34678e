package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Feed;
import io.synod.system.support.Http;
import io.synod.system.support.Logs;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Acceptors that lost what they knew stay out until they are told to rejoin, and are then as good as any (rule S10).
 */
@Tag(Tags.MEMBERS)
@Isolated("a command has a short deadline")
class RejoinIT {

    private static final int CHUNK = 1_000;
    private static final int REFUSED = 3;
    private static final int UNKNOWN = 4;
    private static final int UNREACHABLE = 5;

    @TempDir
    private Path directory;

    @Test
    void f08AWipedAcceptorStaysOutRejoinsAndIsThenNeededForTheQuorum() {
        try (ProcessCluster cluster = ProcessCluster.up(directory)) {
            whereThereIsNothingToRejoinTheCommandSaysSo(cluster);
            Feed feed = Feed.start(cluster.synod(), "--deadline", "120s");
            feed.write(CHUNK);
            cluster.kill("acceptor-1");
            cluster.wipe("acceptor-1");
            feed.write(CHUNK);
            cluster.synod().run("start", "acceptor", "3");
            awaitOut(cluster, "acceptor-1");

            rejoin(cluster, "acceptor-1");
            cluster.synod().run("status").requireOk();
            cluster.kill("acceptor-2");
            feed.write(CHUNK);
            Synod.Result result = feed.end().requireOk();
            assertThat(result.out().lines()).hasSize(3 * CHUNK);
            Logs.requireEachLineOnceInOrder(cluster, List.of("learner-0"), 3 * CHUNK);

            String storageId = storageId(cluster, "acceptor-1");
            cluster.kill("acceptor-1");
            cluster.synod().run("start", "acceptor", "3").requireOk();
            cluster.awaitAcceptor("acceptor-1", "VOTING");
            assertThat(storageId(cluster, "acceptor-1")).isEqualTo(storageId);
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    /** Each replica loses what it knew, in turn, and what was acknowledged is there all the same. */
    @Test
    void theAcceptorsOfReplicasRejoinOneAfterTheOther() {
        try (ProcessCluster cluster = ProcessCluster.up(directory, "--memory", "--replicas", "3")) {
            Feed feed = Feed.start(cluster.synod(), "--deadline", "120s");
            for (int id = 2; id >= 1; id--) {
                feed.write(CHUNK);
                String service = "replica-" + id;
                cluster.kill(service);
                cluster.synod().run("start", "replica", "3");
                awaitOut(cluster, service);
                rejoin(cluster, service);
            }
            feed.write(CHUNK);
            feed.end().requireOk();
            Logs.requireEachLineOnceInOrder(cluster, List.of("replica-0"), 3 * CHUNK);
            assertThat(cluster.exceptionsLogged()).isEmpty();
        }
    }

    @Test
    void f09WhenAMajorityIsWipedTheClusterHaltsAndSaysWhy() {
        try (ProcessCluster cluster = ProcessCluster.up(directory)) {
            cluster.synod().run("submit", "1").requireOk();
            List<String> wiped = List.of("acceptor-0", "acceptor-2");
            for (String service : wiped) {
                cluster.kill(service);
                cluster.wipe(service);
            }
            cluster.synod().run("start", "acceptor", "3");
            wiped.forEach(service -> awaitOut(cluster, service));

            Synod.Result rejoin = cluster.synod().run("rejoin", "acceptor", "2", "--deadline", "2s");
            assertThat(rejoin.exit()).isEqualTo(UNKNOWN);
            assertThat(rejoin.err()).contains("which a leader must make a member; no proposer leads");
            Synod.Result submit = cluster.synod().run("submit", "2", "--deadline", "3s");
            assertThat(submit.exit()).isEqualTo(UNREACHABLE);
            Logs.requireEachLineOnceInOrder(cluster, List.of("learner-0"), 1);
        }
    }

    private static void whereThereIsNothingToRejoinTheCommandSaysSo(ProcessCluster cluster) {
        Synod.Result votes = cluster.synod().run("rejoin", "acceptor", "1");
        assertThat(votes.exit()).isEqualTo(REFUSED);
        assertThat(votes.err()).contains("acceptor 1 cannot rejoin: it votes");
        Http.Answer answer = cluster.post("acceptor-1", "/actuator/rejoin", "{}");
        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.json().path("detail").asString("")).contains("it votes");
    }

    private static void awaitOut(ProcessCluster cluster, String service) {
        cluster.awaitAcceptor(service, "OUT");
        String command = "synod rejoin acceptor " + service.charAt(service.length() - 1);
        assertThat(cluster.get(service, "/actuator/health").text()).contains("stays out").contains(command);
        cluster.awaitLogged(service, "stays out", command);
    }

    private static void rejoin(ProcessCluster cluster, String service) {
        String id = service.substring(service.length() - 1);
        Synod.Result result = cluster.synod().run("rejoin", "acceptor", id).requireOk();
        assertThat(result.out()).startsWith("acceptor " + id + " votes again");
        cluster.awaitAcceptor(service, "VOTING");
    }

    private static String storageId(ProcessCluster cluster, String service) {
        return cluster.role(service, "acceptor").path("storageId").toString();
    }
}
