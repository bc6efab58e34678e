package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.Member;
import io.synod.MemberStatus;
import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.SynodException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class MemberTests {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void aSingleNodeLeadsUntilItIsClosed() {
        Member member;
        try (Synod synod = EmbeddedSynod.inMemory()) {
            member = synod.member().orElseThrow();
            synod.log(Codec.TEXT).append("one").join();
            await().atMost(SOON).untilAsserted(() -> assertThat(member.status()).isEqualTo(
                    new MemberStatus(0, MemberStatus.State.VOTING, OptionalInt.of(0), Map.of(0, ""), 0, List.of())));
            assertThat(member.status().leads()).isTrue();
            assertThatThrownBy(member::rejoin).isInstanceOf(SynodException.class).hasMessageContaining("cannot rejoin");
        }
        assertThat(member.status()).isEqualTo(new MemberStatus(0, MemberStatus.State.OUT, OptionalInt.empty(),
                Map.of(0, ""), 0, List.of("the node has stopped")));
        assertThatThrownBy(member::rejoin).isInstanceOf(RefusedException.class);
    }

    @Test
    @Tag("slow")
    void aWipedMemberSaysSoUntilItHasRejoined() throws Exception {
        try (Members members = new Members(directory, 3)) {
            assertThat(members.start(0, node -> node).member().orElseThrow().status().state())
                    .isEqualTo(MemberStatus.State.FORMING);
            members.start(1, node -> node);
            members.start(2, node -> node).log(Codec.TEXT).append("one").join();
            members.synod(2).close();

            Member wiped = members.start(2, node -> node.directory(directory.resolve("empty"))).member().orElseThrow();
            await().atMost(SOON).until(() -> wiped.status().state() == MemberStatus.State.OUT);
            assertThat(wiped.status().problems()).singleElement().asString().contains("acceptor 2 stays out", "rejoin");
            assertThat(members.call(2, "/actuator/health/member", null).statusCode()).isEqualTo(503);
            assertThat(members.call(2, "/actuator/health/readiness", null).statusCode()).isEqualTo(200);

            wiped.rejoin();
            await().atMost(SOON).until(() -> wiped.status().votes() && wiped.status().problems().isEmpty());
            assertThat(members.call(2, "/actuator/health/member", null).statusCode()).isEqualTo(200);
            assertThat(String.join(",", wiped.status().members().values())).isEqualTo(members.addresses());

            members.synod(0).close();
            members.synod(1).log(Codec.TEXT).append("two").join();
            await().atMost(SOON).until(() -> wiped.status().leader().orElse(0) > 0);
        }
    }

    @Test
    void aMemberThatCannotStoreSaysHowFarItIsBehind() {
        try (Members members = new Members(directory, 3)) {
            members.start(0, node -> node);
            members.start(1, node -> node);
            Member full = members.start(2, node -> node.property("paxos.learner.free-bytes-min", "1000TB")).member()
                    .orElseThrow();
            await().atMost(SOON).until(() -> {
                members.synod(0).log(Codec.TEXT).append("value").join();
                return full.status().instancesBehind() >= 5;
            });
        }
    }
}
