package io.synod.health;

import static io.synod.health.Verdict.Level.BAD;
import static io.synod.health.Verdict.Level.GOOD;
import static io.synod.health.Verdict.Level.WARN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.health.ServiceReport.Presence;
import io.synod.protocol.NodeId;
import io.synod.protocol.Quorums;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each verdict is given where it fits, and the worst comes first. */
class VerdictTests {

    private static final String HEALTHY = "Healthy. proposer-0 leads, 3 of 3 acceptors vote.";
    private static final String NO_LEADER = "No leader. No proposer leads, so nothing is decided. ";
    private static final String NO_ROOM =
            "Overloaded. Acceptors have no room (acceptor-0, acceptor-1), so new values are refused. ";

    /** The fields of each service's view, by their pointers. */
    private final Map<String, Map<String, String>> views = new TreeMap<>();
    /** The services that do not answer, and what the observer sees of their processes. */
    private final Map<String, Presence> absent = new HashMap<>();
    private final Set<String> late = new HashSet<>();
    private final Set<String> unready = new HashSet<>();
    private Quorums quorums = Quorums.majority(3);

    @BeforeEach
    void threeAcceptorsTwoProposersAndTwoLearnersAreWell() {
        for (int id = 0; id < 3; id++) {
            set("acceptor-" + id, "status", "VOTING");
            set("proposer-0", "acceptors/" + id + "/id", id);
        }
        set("proposer-0", "state", "LEADER");
        set("proposer-0", "watermark", 9_000);
        set("proposer-1", "state", "FOLLOWER");
        for (String learner : List.of("learner-0", "learner-1")) {
            set(learner, "state", "CURRENT");
            set(learner, "delivered", 9_000);
        }
    }

    @Test
    void aSickMemberIsNamedAlsoBesideAnOverloadAndASickLeaderWithTheCommandToGive() {
        setNode("acceptor-1", "sickness/text", "hears no leader");
        expect(WARN, "Working, not complete. acceptor-1 hears no leader.", true, false);
        set("proposer-0", "queuedValues", 6_000);
        assertThat(verdict()).startsWith("Overloaded.").endsWith(" acceptor-1 hears no leader.");
        setNode("proposer-0", "sickness/text", "leads, and lets values wait for 6 s");
        setNode("proposer-0", "sickness/cause", "backlog");
        setNode("acceptor-1", "sickness/cause", "votes");
        assertThat(verdict()).isEqualTo("Overloaded. proposer-0 leads, and lets values wait for 6 s. If the leader's"
                + " line or host is the slow one, ./synod members lead 1 moves the lead.");
    }

    @Test
    void aLagCountsInSecondsAndNotInInstances() {
        set("learner-0", "delivered", 10);
        setNode("learner-0", "well", "true");
        expect(GOOD, HEALTHY, true, true);
        set("learner-1", "delivered", 8_998);
        setNode("learner-1", "sickness/cause", "lag");
        setNode("learner-1", "sickness/text", "is behind the others by 6 s");
        expect(WARN, "Behind. learner-1 is behind the others by 6 s, and lacks 2 instances."
                + " The others deliver as usual.", true, false);
    }

    @Test
    void theLeaderNamesAnAcceptorWhoseVotesAreLost() {
        set("proposer-0", "acceptors/2/silentMillis", 4_999);
        expect(GOOD, HEALTHY, true, true);
        set("proposer-0", "acceptors/2/silentMillis", 5_000);
        expect(WARN, "Working, not complete. acceptor-2 is not heard by the leader.", true, false);
    }

    @Test
    void aClockThatIsFarFromTheLogsTimeIsNamedAlsoBesideAnotherProblem() {
        long time = 1_000_000_000_000L;
        setNode("acceptor-0", "clockMillis", String.valueOf(time + 365 * 86_400_000L));
        setNode("acceptor-1", "clockMillis", String.valueOf(time + 30_000));
        setNode("learner-1", "clockMillis", String.valueOf(time - 300_000));
        // No proposer tells the time, as in version 0.7.0.
        expect(GOOD, HEALTHY, true, true);

        set("proposer-1", "timeMillis", time);
        String clocks = "The clock of acceptor-0 is 365 days ahead; the clock of learner-1 is 5 minutes behind. A"
                + " majority of the acceptors' clocks sets the log's time, so correct each wrong clock before another"
                + " goes wrong.";
        expect(WARN, "A clock is wrong. " + clocks + " proposer-0 leads, 3 of 3 acceptors vote.", true, true);
        setNode("acceptor-0", "sickness/text", "hears no leader");
        expect(WARN, "Working, not complete. acceptor-0 hears no leader. " + clocks, true, false);
    }

    private void setNode(String service, String field, String value) {
        views.computeIfAbsent(service, _ -> new HashMap<>()).put("/node/" + field, value);
    }

    @Test
    void healthy() {
        expect(GOOD, HEALTHY, true, true);
    }

    @Test
    void aConsumerThatFailsHangsOrIsAbandonedIsNamedAsTheMostAdvancedLearnerSeesIt() {
        setLog("learner-0", "consumerCount", 0);
        setLog("learner-1", "consumerCount", 1);
        Map.of("name", "mail", "state", "STUCK", "owner", "a\nb", "valuesBehind", "3", "failure/position", "4:0",
                "failure/error", "Bad", "failure/message", "secret").forEach(this::setConsumer);
        set("learner-1", "delivered", 8_999);
        expect(GOOD, HEALTHY, true, true);
        set("learner-1", "delivered", 9_001);
        String stuck = "A consumer is stuck. 'mail' %s. See 'synod consumers'.";
        expect(WARN, stuck.formatted("fails at 4:0 with Bad; its owner is 'a?b'"), true, true);
        setConsumer("state", "HUNG");
        expect(WARN, stuck.formatted("hangs at 4:0; its owner is 'a?b'"), true, true);
        setConsumer("state", "ABANDONED");
        expect(WARN, stuck.formatted("has lost its owner, and nobody has taken over. Start its application"), true,
                true);
        setConsumer("valuesBehind", "0");
        expect(GOOD, HEALTHY, true, true);
        setConsumer("parked", "2");
        expect(WARN, "Values are parked. 'mail' has left 2 of its values unhandled. See 'synod consumers show', and"
                + " then 'retry' or 'skip'.", true, true);
    }

    private void setConsumer(String field, String value) {
        Objects.requireNonNull(views.get("learner-1")).put("/log/consumers/0/" + field, value);
    }

    @Test
    void e5AnIncompleteErasureIsNamedAsTheBestInformedLearnerSeesItAndIsNoProblem() {
        set("learner-0", "erasure/instance", 50);
        expect(GOOD, HEALTHY, true, true);
        set("learner-1", "erasure/instance", 61);
        set("learner-1", "erasure/missing/0", "acceptor 1");
        set("learner-1", "erasure/missing/1", "learner 0");
        expect(GOOD, HEALTHY + " The erasure at instance 61 waits for acceptor 1, learner 0.", true, true);

        set("learner-0", "erasure/instance", 61);
        set("learner-0", "erasure/missing/0", "acceptor 1");
        down("acceptor-1");
        expect(WARN, "Working, not complete. acceptor-1 is down. ./synod up starts what is down."
                + " The erasure at instance 61 waits for acceptor 1.", true, false);

        set("learner-0", "erasure/missing/0", "");
        assertThat(verdict()).doesNotContain("erasure");
    }

    @Test
    void aLogThatOutgrowsItsDiskIsReportedLongBeforeTheDiskIsFull() {
        setLog("learner-0", "usedBytes", 76L << 30);
        setLog("learner-0", "freeBytes", 24L << 30);
        assertThat(verdict()).startsWith("A disk fills up.").contains("learner-0");
        setLog("learner-0", "retentionBytes", 80L << 30);
        expect(GOOD, HEALTHY, true, true);
    }

    @Test
    void aLearnerInMemoryHasNoRetentionToCompare() {
        setLog("learner-0", "usedBytes", 1);
        setLog("learner-1", "retentionBytes", 64L << 20);
        expect(GOOD, HEALTHY, true, true);
    }

    @Test
    void acceptorDown() {
        down("acceptor-1");
        expect(WARN, "Working, not complete. acceptor-1 is down. ./synod up starts what is down.", true, false);
    }

    @Test
    void anObserverThatSeesNoProcessesDoesNotAdviseToStartThem() {
        silent("acceptor-2", "learner-1");
        expect(WARN, "Working, not complete. acceptor-2 is not there; learner-1 is not there.", true, false);
    }

    @Test
    void acceptorOut() {
        out("acceptor-1");
        expect(WARN, "Working, not complete. acceptor-1 out: it has lost what it knew."
                + " ./synod rejoin acceptor 1 brings that one back.", true, false);
        out("acceptor-2");
        assertThat(verdict()).startsWith("No quorum.")
                .endsWith("./synod recover begins a new log from what the learners have.");
    }

    @Test
    void aServiceThatIsNotReadyOrComplainsIsNamed() {
        unready.add("proposer-1");
        set("learner-0", "damage", "a file is unreadable");
        expect(WARN, "Working, not complete. learner-0 store damaged: a file is unreadable; proposer-1 is not ready.",
                true, false);
    }

    @Test
    void noLeader() {
        set("proposer-0", "state", "FOLLOWER");
        expect(BAD, NO_LEADER + "An election should take about a second; proposer-0, proposer-1 stand ready.", false,
                false);
        down("proposer-0");
        expect(BAD, NO_LEADER + "An election should take about a second; proposer-1 stands ready.", false, false);
        down("proposer-1");
        expect(BAD, NO_LEADER + "No proposer runs or answers: proposer-0 is down; proposer-1 is down."
                + " ./synod up starts what is down.", false, false);
        silent("proposer-0", "proposer-1");
        assertThat(verdict()).endsWith("proposer-0 is not there; proposer-1 is not there. Start one.");
    }

    @Test
    void ofTwoLeadersTheOneThatWasElectedLastCounts() {
        set("proposer-1", "state", "LEADER");
        set("proposer-1", "ballot/round", 2);
        assertThat(verdict()).startsWith("Healthy. proposer-1 leads");
    }

    @Test
    void noQuorumComesBeforeNoLeader() {
        String noQuorum = "No quorum. 1 of 3 acceptors vote and 2 are needed, so nothing is decided."
                + " Not voting: acceptor-0 is down; acceptor-2 is down. ./synod up starts what is down.";
        down("acceptor-0", "acceptor-2");
        expect(BAD, noQuorum, false, false);
        set("proposer-0", "state", "FOLLOWER");
        expect(BAD, noQuorum, false, false);
    }

    @Test
    void acceptorsThatAreLateOverHttpCountAsTheProposersHearThem() {
        late("acceptor-0", "acceptor-2");
        set("proposer-0", "acceptors/0/status", "VOTING");
        expect(WARN, "Working, not complete. acceptor-0 is not there; acceptor-2 is not there.", true, false);
        set("proposer-0", "acceptors/0/status", "");
        set("proposer-0", "acceptors/0/silentMillis", 400);
        set("proposer-0", "acceptors/2/silentMillis", -1);
        assertThat(verdict()).startsWith("No answer. It is not known whether enough acceptors vote: acceptor-0 is not");
        set("proposer-0", "acceptors/0/silentMillis", 2_000);
        assertThat(verdict()).startsWith("No quorum. 1 of 3");
    }

    @Test
    void aLeaderThatIsLateOverHttpIsNotTakenForMissing() {
        late("proposer-0");
        assertThat(verdict()).startsWith(NO_LEADER);
        set("proposer-1", "leaderId", 0);
        expect(WARN, "Working, not complete. proposer-0 leads, but is not there; 3 of 3 acceptors vote.", false, false);
        late("proposer-1");
        assertThat(verdict()).startsWith("No answer. It is not known whether a proposer leads");
    }

    @Test
    void onlyAClusterWithoutALeaderNeedsAPhaseOneQuorum() {
        quorums = new Quorums(3, 3, 1);
        down("acceptor-0");
        assertThat(verdict()).startsWith("Working, not complete.");
        set("proposer-0", "state", "FOLLOWER");
        assertThat(verdict()).startsWith("No quorum. 2 of 3 acceptors vote and 3 are needed");
    }

    @Test
    void aLeaderWithoutAQuorumNamesThePhaseTwoQuorum() {
        quorums = new Quorums(3, 3, 2);
        down("acceptor-0", "acceptor-2");
        assertThat(verdict()).startsWith("No quorum. 1 of 3 acceptors vote and 2 are needed");
    }

    @Test
    void learnersBehind() {
        set("learner-1", "delivered", 7_000);
        expect(GOOD, HEALTHY, true, true);
        set("learner-1", "state", "BEHIND");
        set("learner-1", "delivered", 6_999);
        expect(WARN, "Behind. learner-1 lacks 2,001 instances. The others deliver as usual.", true, true);
        set("learner-0", "delivered", 1_000);
        expect(WARN, "Behind. learner-0 lacks 8,000 instances; learner-1 lacks 2,001 instances."
                + " So applications read what is old.", true, true);
    }

    @Test
    void whatOnlyALearnerKnowsToBeDecidedCountsForItsLag() {
        set("learner-1", "known", 12_000);
        assertThat(verdict()).startsWith("Behind. learner-0 lacks 3,000 instances; learner-1 lacks 3,000 instances.");
    }

    @Test
    void learnerWaits() {
        set("learner-1", "detail", "the disk is full");
        expect(WARN, "Waiting. learner-1 waits: the disk is full. The others deliver as usual.", true, false);
        set("learner-0", "state", "CATCHING_UP");
        set("learner-0", "detail", "no learner has instance 5");
        expect(WARN, "Waiting. learner-0 waits: no learner has instance 5; learner-1 waits: the disk is full."
                + " So applications read what is old.", true, false);
    }

    @Test
    void aStoppedLearnerComesBeforeAnOverload() {
        set("learner-1", "state", "OTHER_LOG");
        set("learner-1", "detail", "why");
        expect(BAD, "learner-1 delivers no more. other log: why.", true, false);
        set("proposer-0", "storageFull", true);
        expect(BAD, "learner-1 delivers no more. other log: why.", false, false);
    }

    @Test
    void disksNearlyFull() {
        set("acceptor-1", "diskNearlyFull", true);
        expect(WARN, "Working, not complete. acceptor-1 takes nothing new: its disk is nearly full.", true, false);
        set("proposer-0", "storageFull", true);
        assertThat(verdict()).endsWith("The disk of acceptor-1 is nearly full: make room there.");
        set("acceptor-0", "diskNearlyFull", true);
        expect(WARN, NO_ROOM + "The disks of acceptor-0, acceptor-1 are nearly full: make room there.", false, false);
    }

    @Test
    void acceptorsWithoutRoomAreExplainedByWhatHoldsTheTrimUp() {
        set("proposer-0", "acceptors/1/full", true);
        expect(WARN, "Working, not complete. acceptor-1 has no room for new instances.", true, true);
        set("proposer-0", "acceptors/0/full", true);
        set("proposer-0", "storageFull", true);
        String drop = NO_ROOM + "They drop what learners hold, ";
        expect(WARN, drop + "when a learner asks them to: ./synod trim.", false, false);
        set("learner-1", "delivered", 4_000);
        expect(WARN, drop + "and learner-1 lacks 5,000 instances.", false, false);
        silent("learner-1");
        expect(WARN, drop + "and learner-1 is not there: bring it back, or trim without it.", false, false);
    }

    @Test
    void aLeaderMayRefuseValuesWithoutNamingTheAcceptors() {
        set("proposer-0", "storageFull", true);
        assertThat(verdict()).startsWith("Overloaded. Acceptors have no room (too many of them), so");
    }

    @Test
    void aLongQueueIsAnOverload() {
        set("proposer-0", "queuedValues", 5_000);
        expect(GOOD, HEALTHY, true, true);
        set("proposer-0", "queuedValues", 5_001);
        expect(WARN, "Overloaded. 5,001 values wait at proposer-0; latency grows.", true, true);
    }

    @Test
    void aLeaderThatRefusedValuesSinceTheEarlierReportIsOverloaded() {
        ClusterReport before = report();
        set("proposer-0", "counters/rejections", 7);
        Verdict verdict = Verdict.of(report(), before);
        assertThat(verdict.level()).isEqualTo(WARN);
        assertThat(verdict.toString()).startsWith("Overloaded. proposer-0 refused 7 submissions just now");
        assertThat(Verdict.of(report(), report())).hasToString(HEALTHY);
        assertThat(Verdict.of(report(), null)).hasToString(HEALTHY);
    }

    @Test
    void aWorkingMemberIsNeededWhileTooFewOthersOfItsRoleWork() {
        assertThat(needed()).isEmpty();
        out("acceptor-0");
        silent("proposer-1");
        set("learner-0", "delivered", 1);
        assertThat(needed()).containsExactly("acceptor-1", "acceptor-2", "learner-1", "proposer-0");
        assertThat(report().needOf(NodeId.parse("acceptor-2"), Set.of())).endsWith("lacks acceptor-0");
        silent("acceptor-1");
        assertThat(needed()).containsExactly("acceptor-2", "learner-1", "proposer-0");
        views.remove("proposer-1");
        assertThat(needed()).containsExactly("acceptor-2", "learner-1");
    }

    private List<String> needed() {
        return views.keySet().stream().filter(name -> report().needOf(NodeId.parse(name), Set.of()) != null)
                .toList();
    }

    @Test
    void aMemberDoesNotCountOnAnotherThatIsAboutToStop() {
        NodeId node = NodeId.parse("acceptor-2");
        assertThat(report().needOf(node, Set.of("acceptor-2", "learner-0"))).isNull();
        assertThat(report().needOf(node, Set.of("acceptor-1", "acceptor-2")))
                .endsWith("lacks acceptor-1 (about to stop)");
    }

    @Test
    void aMemberWhoseLoopIsStuckIsNotCountedOnAlthoughItsLastViewVotes() {
        ClusterReport well = report();
        ClusterReport stuck = new ClusterReport(well.services().stream().map(one -> !one.name().equals("acceptor-0")
                ? one
                : new ServiceReport(one.name(), one.type(), one.id(), one.presence(), null, false,
                        pointer -> pointer.equals("/viewAgeMillis") ? "5000" : one.view().text(pointer)))
                .toList(), well.quorums());
        assertThat(stuck.needOf(NodeId.parse("acceptor-1"), Set.of())).endsWith("lacks acceptor-0");
        assertThat(stuck.needOf(NodeId.parse("acceptor-0"), Set.of("acceptor-1"))).endsWith("itself may hang");
    }

    @Test
    void s13LearnersOfOneLogMustHaveTheSameHashAtTheSameInstance() {
        for (int id = 0; id < 2; id++) {
            set("learner-" + id, "hashes/0/instance", 8 + id);
            set("learner-" + id, "hashes/0/hash", id);
        }
        expect(GOOD, HEALTHY, true, true);
        set("learner-1", "hashes/0/instance", 8);
        expect(BAD, "Logs differ. learner-0 and learner-1 have different values at or before instance 8. Keep every"
                + " data directory, since each may have values that the others lack.", true, false);
        set("learner-1", "logId", "another");
        assertThat(report().history().difference()).isEmpty();
    }

    @Test
    void nothingRunsOrAnswers() {
        String[] all = views.keySet().toArray(String[]::new);
        down(all);
        expect(BAD, "Stopped. Nothing of the cluster runs. ./synod up starts it.", false, false);
        silent(all);
        expect(BAD, "No answer. None of the cluster's services answers at its HTTP port.", false, false);
    }

    private void set(String service, String field, Object value) {
        views.computeIfAbsent(service, _ -> new HashMap<>())
                .put("/roles/" + NodeId.parse(service).type() + "/" + field, String.valueOf(value));
    }

    private void setLog(String learner, String field, long value) {
        views.computeIfAbsent(learner, _ -> new HashMap<>()).put("/log/" + field, String.valueOf(value));
    }

    private void out(String acceptor) {
        set(acceptor, "status", "OUT");
        set(acceptor, "reason", "it has lost what it knew");
        set(acceptor, "rejoin/remedy", "REJOIN");
    }

    private void down(String... services) {
        List.of(services).forEach(service -> absent.put(service, Presence.DOWN));
    }

    private void late(String... services) {
        silent(services);
        late.addAll(List.of(services));
    }

    private void silent(String... services) {
        List.of(services).forEach(service -> absent.put(service, Presence.UNSEEN));
    }

    private void expect(Verdict.Level level, String words, boolean takesValues, boolean healthy) {
        ClusterReport report = report();
        assertThat(verdict()).isEqualTo(words);
        assertThat(Verdict.of(report, null).level()).isEqualTo(level);
        assertThat(report.takesValues()).isEqualTo(takesValues);
        assertThat(report.isHealthy()).isEqualTo(healthy);
    }

    private String verdict() {
        return Verdict.of(report(), null).toString();
    }

    private ClusterReport report() {
        List<ServiceReport> services = new ArrayList<>();
        views.forEach((name, fields) -> {
            NodeId node = NodeId.parse(name);
            Presence presence = absent.get(name);
            Map<String, String> view = Map.copyOf(fields);
            services.add(presence == null
                    ? new ServiceReport(name, node.type(), node.id(), Presence.RUNNING, null, !unready.contains(name),
                            pointer -> view.getOrDefault(Pointers.checked(pointer), ""))
                    : new ServiceReport(name, node.type(), node.id(), presence,
                            presence == Presence.DOWN ? "is down" : "is not there", false, ServiceView.NONE,
                            late.contains(name)));
        });
        return new ClusterReport(services, quorums);
    }

    @Test
    void aPointerToNoComponentIsSeen() {
        assertThatThrownBy(() -> Pointers.checked("/roles/proposer/acceptors/0/name"))
                .hasMessageStartingWith("no node writes");
    }

    @Test
    void servicesThatHaveHaltedDoNotCountByTheirLastViews() {
        List.of("acceptor-0", "acceptor-1", "proposer-0")
                .forEach(name -> views.computeIfAbsent(name, unused -> new HashMap<>()).put("/loop/state", "stopped"));
        assertThat(verdict()).startsWith("No quorum.").contains("acceptor-0 has halted",
                "interrupted recover or restore");
    }
}
