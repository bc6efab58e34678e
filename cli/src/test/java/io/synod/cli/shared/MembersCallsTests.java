package io.synod.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.ServiceCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A change of members follows the leadership, so that an election does not make a command fail. */
@Timeout(60)
class MembersCallsTests {

    private static final int NOBODY = -1;
    private static final Duration AMPLE = Duration.ofSeconds(30);

    /** The answer to a request for a change, and the proposer that leads from then on. */
    private record Refusal(int status, String detail, int nextLeader) {}

    private final StubMember zero = new StubMember(0);
    private final StubMember one = new StubMember(1);
    private final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();
    private final List<Integer> asked = new CopyOnWriteArrayList<>();
    private volatile int leader;
    private volatile int number = 1;

    MembersCallsTests() throws IOException {}

    @BeforeEach
    void serve() {
        zero.knows(1, zero, one).serve("/actuator/members", exchange -> answer(0, exchange));
        one.knows(1, zero, one).serve("/actuator/members", exchange -> answer(1, exchange));
    }

    @AfterEach
    void stop() {
        zero.close();
        one.close();
    }

    private void answer(int proposer, HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("POST")) {
            asked.add(proposer);
            Refusal refusal = refusals.poll();
            if (refusal != null) {
                leader = refusal.nextLeader();
                send(exchange, refusal.status(), "{\"detail\":\"" + refusal.detail() + "\"}");
                return;
            }
            number = 2;
        }
        send(exchange, 200, "{\"number\":" + number + ",\"leads\":" + (leader == proposer) + "}");
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Returns the number of the new membership. Proposer 1 is elected as soon as the caller has to wait. */
    private int change(Duration deadline) {
        ClusterFile cluster =
                ClusterFile.of("paxos.cluster.name=orders\npaxos.cluster.replicas=" + zero.udp() + "," + one.udp());
        Map<String, @Nullable Object> request = new HashMap<>();
        request.put("remove", "replica-2");
        return new MembersCalls(cluster, ServiceCalls.plain(), deadline, _ -> leader = 1).change(request)
                .path("number").asInt();
    }

    private void assertRefusedAtOnce(Duration deadline, String reason) {
        assertThatThrownBy(() -> change(deadline)).hasMessageContaining(reason).isInstanceOfSatisfying(
                CommandFailure.class, failure -> assertThat(failure.status()).isEqualTo(ExitStatus.REFUSED));
        assertThat(asked).containsExactly(0);
    }

    @Test
    void theNextLeaderIsAsked() {
        refusals.add(new Refusal(409, "proposer 1 leads: ask it", 1));

        assertThat(change(AMPLE)).isEqualTo(2);
        assertThat(asked).containsExactly(0, 1);
    }

    @Test
    void anElectionIsWaitedFor() {
        refusals.add(new Refusal(409, "no proposer leads", NOBODY));

        assertThat(change(AMPLE)).isEqualTo(2);
        assertThat(asked).containsExactly(0, 1);
    }

    @Test
    void aRefusalOfTheLeaderIsFinal() {
        refusals.add(new Refusal(409, "2 learners must stay", 0));

        assertRefusedAtOnce(AMPLE, "2 learners must stay");
    }

    @Test
    void aRefusedTokenIsFinalWhoeverLeads() {
        refusals.add(new Refusal(403, "only an operator may", 1));

        assertRefusedAtOnce(AMPLE, "only an operator may");
    }

    @Test
    void nobodyElseIsAskedAfterTheDeadline() {
        refusals.add(new Refusal(409, "proposer 1 leads: ask it", 1));

        assertRefusedAtOnce(Duration.ZERO, "nothing was changed: the leader changed");
    }
}
