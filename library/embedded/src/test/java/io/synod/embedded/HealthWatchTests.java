package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sick member is avoided only while another says over HTTP that it is well. */
@Tag("slow")
class HealthWatchTests {

    private static final Duration SOON = Duration.ofSeconds(30);
    /** A sick member asks the others once a second. */
    private static final Duration MORE_THAN_A_ROUND = Duration.ofMillis(1_500);

    @Test
    void sickMembersAreAvoidedUntilTheLastWellOneHasGone(@TempDir Path directory) throws Exception {
        try (Members members = new Members(directory, 3)) {
            members.start(0, HealthWatchTests::withFullDisk);
            members.start(1, HealthWatchTests::withFullDisk);
            members.start(2, node -> node).log(Codec.TEXT).append("one").join();

            await().atMost(SOON).until(() -> isAvoided(members, 0) && isAvoided(members, 1));
            assertThat(members.synod(0).member().orElseThrow().status().problems()).singleElement().asString()
                    .startsWith("replica-0 delivers nothing");
            assertThat(probe(members, 0, "member")).isEqualTo(503);
            assertThat(probe(members, 0, "liveness")).isEqualTo(200);
            assertThat(probe(members, 2, "member")).isEqualTo(200);

            members.synod(2).close();

            awaitTwoSickButNotAvoided(members);
        }
    }

    /** Two of four members are left, so that each has another to ask. */
    @Test
    void nobodyIsAvoidedWhenTheQuorumIsLost(@TempDir Path directory) throws Exception {
        try (Members members = new Members(directory, 4)) {
            members.startAll(node -> node);
            await().atMost(SOON).until(() -> probe(members, 0, "member") == 200 && probe(members, 1, "member") == 200);

            members.synod(2).close();
            members.synod(3).close();

            awaitTwoSickButNotAvoided(members);
            assertThat(probe(members, 0, "member")).isEqualTo(200);
            assertThat(probe(members, 1, "member")).isEqualTo(200);
        }
    }

    private static EmbeddedSynod.Builder withFullDisk(EmbeddedSynod.Builder node) {
        return node.property("paxos.learner.free-bytes-min", "1000TB");
    }

    private static void awaitTwoSickButNotAvoided(Members members) {
        await().atMost(SOON).during(MORE_THAN_A_ROUND).until(
                () -> isSick(members, 0) && isSick(members, 1) && !isAvoided(members, 0) && !isAvoided(members, 1));
    }

    private static boolean isSick(Members members, int id) throws IOException, InterruptedException {
        return members.call(id, "/actuator/paxos", null).body().contains("\"sickness\":{");
    }

    private static boolean isAvoided(Members members, int id) {
        return members.synod(id).member().orElseThrow().status().problems().stream()
                .anyMatch(problem -> problem.startsWith("replica-" + id));
    }

    private static int probe(Members members, int id, String group) throws IOException, InterruptedException {
        return members.call(id, "/actuator/health/" + group, null).statusCode();
    }
}
