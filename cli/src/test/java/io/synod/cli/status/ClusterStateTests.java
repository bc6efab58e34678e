package io.synod.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.remote.NodeView;
import io.synod.cluster.http.ServiceCalls;
import io.synod.health.Survey;
import io.synod.health.Verdict;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.udp.address.PeerAddress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ClusterStateTests {

    private static final ServiceProcess PROCESS = new ServiceProcess(42, "token", Instant.EPOCH);

    private final ServiceState acceptor = service(NodeType.ACCEPTOR, """
            {"roles": {"acceptor": {"status": "VOTING", "leader": {"round": 3, "proposerId": 0, "incarnation": 5},
             "watermark": 20, "storedInstances": 12, "trimPoint": 8}}}""");
    private final ServiceState leader = service(NodeType.PROPOSER, """
            {"roles": {"proposer": {"state": "LEADER", "recovering": false, "leaderId": 0, "watermark": 21}}}""");
    private final ServiceState learner = service(NodeType.LEARNER, """
            {"roles": {"learner": {"state": "CURRENT", "delivered": 19}}}""");
    private final ServiceState out = service(NodeType.ACCEPTOR, """
            {"roles": {"acceptor": {"status": "OUT", "reason": "it lost what it knew",
             "watermark": 0, "storedInstances": 0, "trimPoint": 0}}}""");
    private final ServiceState idle = service(NodeType.CLIENT, """
            {"roles": {"client": {"away": true, "leader": 1, "learner": {"state": "CURRENT", "delivered": 2}}}}""");
    private final ServiceState down = ServiceState.of(new ServiceName(NodeType.CLIENT, 0), null, false, null);

    @Test
    void aClusterIsHealthyWhenAllWorkUnderALeader() {
        assertThat(state(acceptor, leader, learner).report().isHealthy()).isTrue();
        assertThat(state(acceptor, learner).report().isHealthy()).isFalse();
        assertThat(state(acceptor, leader, learner, out).report().isHealthy()).isFalse();
        assertThat(state(acceptor, leader, learner, down).report().isHealthy()).isFalse();
    }

    @Test
    void theVerdictSaysWhetherAProcessIsDownStartingOrSilent() {
        ServiceState starting = ServiceState.of(new ServiceName(NodeType.LEARNER, 0),
                new ServiceProcess(43, "token", Instant.now()), false, null);
        ServiceState silent = ServiceState.of(new ServiceName(NodeType.LEARNER, 1), PROCESS, false, null);
        assertThat(Verdict.of(state(acceptor, leader, starting, silent, down).report(), null)).hasToString(
                "Working, not complete. learner-0 is starting; learner-1 does not answer; client-0 is down."
                        + " ./synod up starts what is down.");
    }

    @Test
    void aYoungProcessThatTakesConnectionsAndDoesNotAnswerIsNotStarting() throws Exception {
        try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Survey<NodeView> survey = new Survey<>(ServiceCalls.plain(), "no token", Duration.ofMillis(100), 1_000,
                    _ -> NodeView.NONE, Thread.ofVirtual().factory());
            ServiceState young = ServiceState.of(new ServiceName(NodeType.LEARNER, 0),
                    new ServiceProcess(43, "token", Instant.now()),
                    survey.ask(List.of(new PeerAddress("127.0.0.1", hung.getLocalPort()))).getFirst());
            assertThat(young.word()).isEqualTo("silent");
            assertThat(Verdict.of(state(acceptor, leader, young).report(), null).toString())
                    .contains("learner-0 does not answer");
        }
    }

    @Test
    void aLeaderThatStillRecoversTakesNoValues() {
        ServiceState recovering = service(NodeType.PROPOSER, """
                {"roles": {"proposer": {"state": "LEADER", "recovering": true}}}""");
        assertThat(state(acceptor, recovering).report().takesValues()).isFalse();
        assertThat(state(acceptor, leader).report().takesValues()).isTrue();
        assertThat(state(out, leader).report().takesValues()).isFalse();
    }

    @Test
    void theTableShowsWhatEachSaysAndWhatIsWrong() {
        StringWriter text = new StringWriter();
        state(acceptor, out, leader, learner, down).print(new PrintWriter(text));
        assertThat(text.toString().lines()).containsExactly(
                "ROLE      ID  PID  STATE    LEADER  INSTANCE  STORED  TRIMMED  LAG",
                "acceptor   0   42  voting        0        20      12        8    -",
                "acceptor   0   42  out           -         0       0        0    -",
                "proposer   0   42  leader        0        21       -        -    -",
                "learner    0   42  current       -        19       -        -    2",
                "client     0    -  down          -         -       -        -    -",
                "acceptor-0 out: it lost what it knew");
    }

    /** Acceptors remember the ballot of a leader that is gone. */
    @Test
    void aLeaderThatDoesNotSayThatItLeadsIsNotShown() {
        ServiceState follower = service(NodeType.PROPOSER, """
                {"roles": {"proposer": {"state": "FOLLOWER", "leaderId": 0}}}""");
        ServiceState dead = ServiceState.of(new ServiceName(NodeType.PROPOSER, 0), null, false, null);
        for (ServiceState proposer : List.of(follower, dead)) {
            assertThat(state(acceptor, proposer).leaderOf(acceptor)).isEqualTo(-1);
        }
        assertThat(state(acceptor, leader).leaderOf(acceptor)).isZero();
    }

    /** What a client that left once knew says nothing of the present. */
    @Test
    void aClientWithNothingToDoIsIdleAndDoesNotLag() {
        StringWriter text = new StringWriter();
        state(leader, idle).print(new PrintWriter(text));
        assertThat(text.toString().lines()).last()
                .isEqualTo("client     0   42  idle         -         -       -        -    -");
        assertThat(idle.report().isHealthy()).isTrue();
    }

    @Test
    void aLearnerThatHoldsATrimUpIsNamed() {
        ServiceState first = service(NodeType.ACCEPTOR, """
                {"roles": {"acceptor": {"status": "VOTING", "trimPoint": 12, "trimAsked": 900, "held": [950, 12]}}}""");
        ServiceState restarted = service(NodeType.ACCEPTOR, """
                {"roles": {"acceptor": {"status": "VOTING", "trimPoint": 12, "trimAsked": 0, "held": [0, 0]}}}""");
        StringWriter text = new StringWriter();
        state(first, restarted, leader).print(new PrintWriter(text));
        assertThat(text.toString().lines().toList()).last()
                .isEqualTo("the trim up to instance 900 waits for learner-1, which holds up to 12");
        ServiceState done = service(NodeType.ACCEPTOR,
                """
                {"roles": {"acceptor": {"status": "VOTING", "trimPoint": 900, "trimAsked": 900, "held": [950, \
                12]}}}""");
        StringWriter quiet = new StringWriter();
        state(done, leader).print(new PrintWriter(quiet));
        assertThat(quiet.toString()).doesNotContain("waits");
    }

    @Test
    void aLearnerThatIsExcludedIsShownAndHoldsNothingUp() {
        ServiceState first = service(NodeType.ACCEPTOR, """
                {"roles": {"acceptor": {"status": "VOTING", "trimPoint": 12, "trimAsked": 900, "held": [950, 12],
                 "trimExcluded": [1]}}}""");
        ServiceState waiting = service(NodeType.ACCEPTOR, """
                {"roles": {"acceptor": {"status": "VOTING", "trimPoint": 12, "trimAsked": 900, "held": [950, 12],
                 "trimExcluded": []}}}""");
        StringWriter text = new StringWriter();
        state(first, first, leader).print(new PrintWriter(text));
        assertThat(text.toString().lines()).last()
                .isEqualTo("acceptors trim without learner-1 until it is back");
        assertThat(text.toString()).doesNotContain("waits");
        StringWriter held = new StringWriter();
        state(first, waiting, leader).print(new PrintWriter(held));
        assertThat(held.toString().lines()).last()
                .isEqualTo("the trim up to instance 900 waits for learner-1, which holds up to 12");
    }

    @Test
    void saysWithWhichKeysDatagramsAreSealed() {
        assertThat(lastLine(sealing(NodeType.ACCEPTOR, 2), sealing(NodeType.LEARNER, 2)))
                .isEqualTo("datagrams are sealed with key 2");
        assertThat(lastLine(sealing(NodeType.ACCEPTOR, 2), sealing(NodeType.LEARNER, 1)))
                .isEqualTo("datagrams are sealed with different keys: key 1 by learner-0, key 2 by acceptor-0");
        assertThat(lastLine(sealing(NodeType.ACCEPTOR, 0)))
                .isEqualTo("datagrams are in plain text, because the cluster has no key"
                        + " (docs/operate/keys-and-tokens.md)");
    }

    @Test
    void saysHowFarARotationIs() {
        assertThat(lastLine(
                service(NodeType.ACCEPTOR, "{\"transport\": {\"keys\": {\"sending\": 1, \"accepted\": [1, 2]}}}"),
                service(NodeType.LEARNER, "{\"transport\": {\"keys\": {\"sending\": 1, \"accepted\": [1]}}}")))
                .isEqualTo("the rotation from key 1 to key 2 is in step 1 of 3: key 2 is missing at learner-0");
    }

    private static ServiceState sealing(NodeType type, int key) {
        return service(type, "{\"transport\": {\"keys\": {\"sending\": " + key + "}}}");
    }

    private static String lastLine(ServiceState... services) {
        StringWriter text = new StringWriter();
        state(services).print(new PrintWriter(text));
        return text.toString().lines().toList().getLast();
    }

    @Test
    void keysThatCannotBeReadAreToldOf() {
        ServiceState stuck = service(NodeType.ACCEPTOR,
                "{\"transport\": {\"keys\": {\"sending\": 1, \"problem\": \"k: it cannot be read\"}}}");
        assertThat(stuck.report().complaints()).containsExactly("has other keys than its file: k: it cannot be read");
    }

    @Test
    void aStoppedLearnerSaysWhy() {
        ServiceState stopped = service(NodeType.LEARNER, """
                {"roles": {"learner": {"state": "BELOW_TRIM", "detail": "instance 5 is trimmed"}}}""");
        assertThat(stopped.report().isHealthy()).isFalse();
        assertThat(stopped.report().complaints()).containsExactly("below trim: instance 5 is trimmed");
    }

    @Test
    void aLearnerThatTrimsLeftOutIsNamedOnlyIfItSaysThatItIsBehind() {
        ServiceState first = service(NodeType.ACCEPTOR, """
                {"roles": {"acceptor": {"status": "VOTING", "trimPoint": 900, "held": [12, 950], "leftOut": [0]}}}""");
        assertThat(lastLine(first, leader, learnerAt(899))).isEqualTo(
                "learner-0 lacks some of what acceptors have trimmed, and must take it from another learner");
        assertThat(lastLine(first, leader, learnerAt(900))).as("its disk hangs").doesNotContain("lacks some");
        assertThat(lastLine(first, leader, service(NodeType.LEARNER, "{}"))).as("it says nothing")
                .doesNotContain("lacks some");
    }

    private static ServiceState learnerAt(long delivered) {
        return service(NodeType.LEARNER, "{\"roles\": {\"learner\": {\"delivered\": " + delivered + "}}}");
    }

    private static ClusterState state(ServiceState... services) {
        return ClusterState.of(List.of(services), Quorums.majority(1));
    }

    private static ServiceState service(NodeType type, String json) {
        return ServiceState.of(new ServiceName(type, 0), PROCESS, true, new NodeView(new JsonMapper().readTree(json)));
    }
}
