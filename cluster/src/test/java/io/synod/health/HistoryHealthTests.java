package io.synod.health;

import static io.synod.retention.Holdings.UNLIMITED;
import static io.synod.retention.Holdings.from;
import static io.synod.retention.Holdings.without;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.response.HistoryCopies;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import io.synod.retention.Holdings;
import io.synod.retention.Retention;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The verdict counts the copies of the log, and says what happens about the missing ones. */
class HistoryHealthTests {

    private final List<ServiceReport> services = new ArrayList<>(List.of(
            service(NodeType.ACCEPTOR, 0, Map.of("/roles/acceptor/status", "VOTING")),
            service(NodeType.PROPOSER, 0, Map.of("/roles/proposer/state", "LEADER"))));

    private static ServiceReport service(NodeType type, int id, Map<String, String> view) {
        return new ServiceReport(type.label() + "-" + id, type, id, ServiceReport.Presence.UNSEEN, null, true,
                pointer -> view.getOrDefault(Pointers.checked(pointer), ""));
    }

    private ClusterReport with(Holding... holdings) {
        List<ServiceReport> all = new ArrayList<>(services);
        for (int id = 0; id < holdings.length; id++) {
            Map<String, String> view = new HashMap<>();
            HoldingLines.of(holdings[id]).forEach(line -> view.put("/history/holding/" + view.size(), line));
            all.add(service(NodeType.LEARNER, id, view));
        }
        return new ClusterReport(all, Quorums.majority(1));
    }

    private static void isHealthy(ClusterReport report, String copies) {
        assertThat(Verdict.of(report, null).title()).isEqualTo("Healthy.");
        assertThat(report.isHealthy()).isTrue();
        assertThat(report.history().note().replace("Copies of the least protected range: ", "")).isEqualTo(copies);
    }

    private static String complaint(ClusterReport report, Verdict.Level level) {
        assertThat(report.isHealthy()).isFalse();
        assertThat(Verdict.of(report, null).level()).isEqualTo(level);
        return Verdict.of(report, null).toString();
    }

    private static Holding upTo(long last) {
        return Holding.onDisk(1, last, InstanceRanges.NONE, Retention.ALL);
    }

    @Test
    void learnersThatStartLagOrCutAtDifferentMomentsLackNothing() {
        isHealthy(with(upTo(0), upTo(0)), "");
        isHealthy(with(upTo(0), upTo(93), upTo(100)), "3 of 3 (instances 1 to 100)");
        isHealthy(with(from(41, 50, 50), from(51, 50, 50)), "2 of 2 (instances 51 to 100)");
    }

    @Test
    void learnersInMemoryAndSmallDisksOweNoCopy() {
        isHealthy(with(Holding.inMemory(50, 100), Holding.inMemory(70, 100)), "");
        isHealthy(with(from(1), Holding.inMemory(90, 100), from(81, UNLIMITED, 20)), "1 of 1 (instances 1 to 80)");
    }

    @Test
    void aLearnerThatStatesNoHoldingCountsNeitherWay() {
        services.add(service(NodeType.LEARNER, 9, Map.of()));
        isHealthy(with(from(1)),
                "1 of 1 (instances 1 to 100); not counted, since what they hold is unknown: learner-9");
        assertThat(complaint(with(without("4")), Verdict.Level.WARN))
                .endsWith("waits for learner-9 to say what it holds.");
    }

    @Test
    void aMissingBeginningIsBeingHealed() {
        assertThat(complaint(with(from(1), from(31), from(1)), Verdict.Level.WARN)).isEqualTo("Too few copies. The"
                + " cluster has 2 of 3 copies of instances 1 to 30. That is being healed at learner-1, and needs no"
                + " command.");
    }

    @Test
    void nothingIsLostWhileAMemberIsSilent() {
        services.add(new ServiceReport("learner-9", NodeType.LEARNER, 9, ServiceReport.Presence.UNSEEN, "is away",
                false, ServiceView.NONE));
        assertThat(with(from(1)).history().copies()).isEqualTo(new HistoryCopies(1, 2, 0, 1, 100));
        assertThat(complaint(with(without("4-7")), Verdict.Level.WARN)).isEqualTo("Working, not complete. learner-9 is"
                + " away. No copy of instances 4 to 7 is within reach. Healing waits for learner-9 to come back.");
    }

    @Test
    void aLostRangeIsNamedWithItsRemedies() {
        assertThat(complaint(with(without("4-7"), without("6-9")), Verdict.Level.BAD))
                .startsWith("History is lost. No member has instances 6 to 7.")
                .contains("synod repair --from", "paxos.learner.skip-through=7.");
    }

    @Test
    void onlyWhatNobodyHasCanBeGivenUp() {
        Holding resigned = Holdings.of(new Holding.Lack(InstanceRanges.of(4, 7), 0, 7), 1, UNLIMITED, UNLIMITED);
        isHealthy(with(resigned, without("4-7")), "2 of 2 (instances 1 to 3); given up: instances 4 to 7");
        assertThat(complaint(with(resigned, from(1)), Verdict.Level.WARN)).contains("healed at learner-0");
        assertThat(complaint(with(resigned, without("4-8")), Verdict.Level.WARN)).contains("copies of instance 8.");
    }

    @Test
    void whatALearnerReadsBackFromItsDamagedStoreIsNotLost() {
        Map<String, String> view = new HashMap<>();
        HoldingLines.of(Holding.onDisk(1, 100, InstanceRanges.of(1, 90), Retention.ALL))
                .forEach(line -> view.put("/history/holding/" + view.size(), line));
        services.add(service(NodeType.LEARNER, 0, view));
        view.put("/history/returning", "1-90");
        assertThat(complaint(with(), Verdict.Level.WARN)).contains("Too few copies", "needs no command");
        view.put("/history/returning", "5-90");
        assertThat(complaint(with(), Verdict.Level.BAD)).contains("No member has instances 1 to 4.");
    }
}
