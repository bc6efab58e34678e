package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.Log;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.internal.read.local.LocalLog;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class EmbeddedMembersTests {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private Path keys() throws IOException {
        return Files.writeString(directory.resolve("keys"), SealKey.draw(1, new Random(1)).text());
    }

    @Test
    void twoOfThreeGoOnAndAClientElsewhereSeesTheSame() throws Exception {
        Path keys = keys();
        Leftovers leftovers = new Leftovers();
        try (Members members = new Members(directory, 3)) {
            members.startAll(node -> node.keyFile(keys));
            assertThat(Counter.at(members.synod(0)).call().add(1)).isEqualTo(1);
            await().atMost(SOON).until(() -> lead(members, 1) && lead(members, 0));
            assertThat(members.call(0, "/actuator/members/leader", "{\"leader\":7}").body())
                    .contains("not-handed-over", "proposer 7 is not a member");
            members.synod(0).close();
            assertThat(members.call(1, "/actuator/members", null).body()
                    + members.call(2, "/actuator/members", null).body()).as("handed over").contains("\"leads\":true");
            assertThat(Counter.at(members.synod(1)).call().add(1)).isEqualTo(2);
            assertThat(Counter.at(members.start(0, node -> node.keyFile(keys))).read().sum()).isEqualTo(2);
        }
        assertThat(leftovers.newThreads()).isEmpty();
        try (Members members = new Members(directory, 3)) {
            members.startAll(node -> node.keyFile(keys));
            try (Synod client = Synod.connect(
                    Map.of("paxos.cluster.replicas", members.addresses(), "paxos.security.key-file",
                            keys.toString()))) {
                assertThat(Counter.at(client).call().add(1)).isEqualTo(3);
            }
        }
    }

    /** The first read of an object loads the log's state in the background, and that may outlast the read. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("slow")
    void aMemberThatIsClosedRightAfterItsFirstReadLeavesNoTaskRunning(int count) {
        try (Members members = new Members(directory, count)) {
            members.startAll(node -> node);
            Counter.at(members.synod(0)).call().add(1);
            members.synod(0).close();
            for (int round = 0; round < 20; round++) {
                assertThat(Counter.at(members.start(0, node -> node)).read().sum()).isEqualTo(1);
                members.synod(0).close();
                assertThat(Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
                        .map(StackTraceElement::getClassName)).doesNotContain(LocalLog.class.getName());
            }
        }
    }

    /** Asks each of three members to hand over to one of them, and returns whether the leader has done so. */
    private static boolean lead(Members members, int id) throws IOException, InterruptedException {
        for (int asked = 0; asked < 3; asked++) {
            if (members.call(asked, "/actuator/members/leader", "{\"leader\":" + id + "}").statusCode() == 200) {
                return true;
            }
        }
        return false;
    }

    /** The log at level 4 is raised first, although its node has no port by which an operator could ask for that. */
    @ParameterizedTest
    @CsvSource({"7, 2", "4, 3"})
    @Tag("slow")
    void aSingleNodeGrowsToThreeWithItsData(String level, int membership) throws Exception {
        try (Members members = new Members(directory, 3)) {
            try (Synod single = EmbeddedSynod.single().directory(members.directory(0))
                    .property("paxos.cluster.forming-level", level).start()) {
                Counter.at(single).call().add(500);
                await().atMost(SOON).ignoreExceptions().until(() -> {
                    try (ConsumerClaim<String> claim = single.log(Codec.TEXT).consumer("owned").claim()) {
                        return claim != null && claim.epoch() > 0;
                    }
                });
            }
            Path keys = keys();
            members.startAll(node -> node.keyFile(keys));
            assertThat(Counter.at(members.synod(2)).call().add(500)).isEqualTo(1_000);
            await().atMost(SOON).untilAsserted(() -> assertThat(members.call(0, "/actuator/members", null).body())
                    .contains("\"number\":" + membership, "\"waitsFor\":null"));
            members.synod(0).close();
            assertThat(Counter.at(members.synod(1)).call().add(500)).isEqualTo(1_500);

            SingleNodeTests.assertRefused(EmbeddedSynod.single().directory(members.directory(0)),
                    "belongs to a cluster of 3 members");
            members.synod(1).close();
            SingleNodeTests.assertRefused(EmbeddedSynod.member(1, members.addresses()).directory(members.directory(0)),
                    "holds the store of acceptor 0");
        }
    }

    /** With tokens that it has none of, a member is given only what the cluster's key seals. That is all it needs. */
    @Test
    @Tag("slow")
    void aMemberThatMissedWhatAcceptorsTrimmedCatchesUpByTheKeyAlone() throws Exception {
        Path keys = keys();
        String token = "t".repeat(HttpToken.CHARS_MIN);
        Path tokens = Files.writeString(directory.resolve("tokens"),
                new HttpToken("ops", HttpRole.OPERATOR, HttpToken.hashOf(token)).entry());
        UnaryOperator<EmbeddedSynod.Builder> guarded = node -> node.keyFile(keys).tokensFile(tokens);
        try (Members members = new Members(directory, 3)) {
            members.startAll(guarded);
            Replicated<Counter> counter = Counter.at(members.synod(0));
            counter.call().add(1);
            members.synod(2).close();
            for (int i = 0; i < 100; i++) {
                counter.call().add(1);
            }
            String trim = "{\"instance\":" + counter.applied() + "}";
            assertThat(members.call(0, "/actuator/trim", trim).statusCode()).isEqualTo(401);
            await().atMost(SOON).untilAsserted(() -> assertThat(
                    members.call(0, "/actuator/trim", trim, "Authorization", "Bearer " + token).statusCode())
                    .isEqualTo(200));

            Replicated<Counter> late = Counter.at(members.start(2, guarded));
            await().atMost(SOON).until(() -> late.local().sum() == 101);
            assertThat(late.call().add(1)).isEqualTo(102);
        }
    }

    @Test
    @Tag("slow")
    void aMemberWhoseLogHasLostItsBeginningTakesAnObjectsSnapshotFromAnother() throws Exception {
        try (Members members = new Members(directory, 3)) {
            members.start(0, UnaryOperator.identity());
            members.start(1, UnaryOperator.identity());
            members.start(2, node -> node.property("paxos.learner.retention.bytes", "40MB"));
            Counter.at(members.synod(0)).call().add(7);
            Log<byte[]> log = members.synod(0).log(Codec.BYTES);
            // The load ends when member 2 has lost the beginning, and has the log after the newest snapshot at member
            // 0.
            await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(() -> {
                IntStream.range(0, 5).forEach(_ -> log.append(new byte[1 << 20]).join());
                long first = last("firstInstance", members.call(2, "/api/values?from=latest", null));
                return first > 1
                        && last("instance", members.call(0, "/api/checkpoints?name=synod-object/counter", null))
                                >= first - 1;
            });

            assertThat(Counter.at(members.synod(2)).read().sum()).isEqualTo(7);
        }
    }

    private static long last(String member, HttpResponse<String> json) {
        return Long.parseLong(json.body().replaceFirst(".*\"" + member + "\":(\\d+).*", "$1"));
    }

    @Test
    void aPortInUseIsNamedAndLeavesNoStore() {
        try (Members members = new Members(directory, 1)) {
            members.start(0, UnaryOperator.identity());
            SingleNodeTests.assertRefused(
                    EmbeddedSynod.member(0, members.addresses()).directory(directory.resolve("other")),
                    "TCP port " + members.httpPort(0));
            assertThat(directory.resolve("other")).doesNotExist();
        }
    }
}
