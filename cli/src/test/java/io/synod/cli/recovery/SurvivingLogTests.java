package io.synod.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.cluster.ServiceProcess;
import io.synod.cli.remote.NodeView;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.ServiceState;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.retention.Holding;
import io.synod.retention.HoldingLines;
import io.synod.retention.Retention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Acceptors 0 and 1 of three are lost in each test. */
class SurvivingLogTests {

    private static final ServiceProcess PROCESS = new ServiceProcess(42, "token", Instant.EPOCH);
    private static final String LOG = "00000000000000aa";

    @Test
    void theNewLogContinuesFromTheFurthestLearner() {
        SurvivingLog surviving = remains(List.of(), survivor(20, 20, 8), learner(0, LOG, 15), learner(1, LOG, 20));
        surviving.requireRecoverable();
        surviving.requireNoSurplus();
        assertThat(surviving.continuation(null)).hasToString(LOG + ":20");
        assertThat(surviving.account()).containsExactly(
                "kept: all up to instance 20, which learner-1 has; lost, perhaps: what was decided after it");
    }

    @Test
    void aLearnerThatIsDownOrSilentMayBeTheFurthest() {
        ServiceState silent = ServiceState.of(new ServiceName(NodeType.LEARNER, 2), PROCESS, false, null);
        ServiceState[] services = {survivor(15, 15, 0), learner(0, LOG, 15), down(NodeType.LEARNER, 1), silent};
        assertRefused(remains(List.of(), services)::requireRecoverable, "learner-1, learner-2 are down or silent",
                "--lost-learners 1,2");
        assertRefused(remains(List.of(2), services)::requireRecoverable, "learner-1 is down,",
                "./synod restart learner 1");
        assertThatCode(remains(List.of(1, 2), services)::requireRecoverable).doesNotThrowAnyException();
    }

    @Test
    void theOnlyLearnerIsToBeRestartedIfItIsDown() {
        assertThatThrownBy(remains(List.of(), survivor(15, 15, 0), down(NodeType.LEARNER, 0))::requireRecoverable)
                .hasMessageContainingAll("learner-0 is down", "./synod restart learner 0")
                .hasMessageNotContaining("synod up").isInstanceOfSatisfying(CommandFailure.class,
                        failure -> assertThat(failure.status()).isEqualTo(ExitStatus.UNREACHABLE));
    }

    @Test
    void whereNoLearnerHasAnythingOnlyABackupHelps() {
        SurvivingLog surviving =
                remains(List.of(1), survivor(15, 15, 0), learner(0, LOG, 0), down(NodeType.LEARNER, 1));
        assertThatThrownBy(surviving::requireRecoverable).hasMessageContaining("synod restore")
                .hasMessageNotContainingAny("synod up", "synod restart").isInstanceOfSatisfying(CommandFailure.class,
                        failure -> assertThat(failure.status()).isEqualTo(ExitStatus.UNREACHABLE));
    }

    @Test
    void aLearnerWithoutAStoreIsNotWaitedFor() {
        ClusterState state = state(survivor(15, 15, 0), learner(0, LOG, 15), down(NodeType.LEARNER, 1));
        assertThatCode(new SurvivingLog(state, List.of(0, 1), List.of(), name -> name.id() == 0)::requireRecoverable)
                .doesNotThrowAnyException();
    }

    @Test
    void anAcceptorThatRunsButSaysNothingMayHoldMore() {
        ServiceState silent = ServiceState.of(new ServiceName(NodeType.ACCEPTOR, 2), PROCESS, false, null);
        assertRefused(remains(List.of(), silent, learner(0, LOG, 15))::requireRecoverable,
                "acceptor-2 is down or silent");
    }

    @Test
    void whatASurvivorAcceptedBeyondTheLearnersMayHaveBeenAcknowledged() {
        SurvivingLog surviving = remains(List.of(), survivor(16, 15, 0), learner(0, LOG, 15));
        assertRefused(surviving::requireNoSurplus, "up to instance 15", "acceptor-2 has accepted up to 16",
                "--give-up");
        assertThat(surviving.account()).hasSize(2).last()
                .isEqualTo("given up, decided or not: acceptor-2 has accepted up to 16");
    }

    @Test
    void whatASurvivorTrimmedBeyondTheLearnersIsLostForCertain() {
        SurvivingLog surviving =
                remains(List.of(1), survivor(30, 0, 25), learner(0, LOG, 15), down(NodeType.LEARNER, 1));
        assertRefused(surviving::requireNoSurplus, "trimmed up to 25");
        assertThat(surviving.account()).contains("lost for certain: instances 16 to 25, which were decided");
    }

    @Test
    void amongLearnersOfDifferentLogsTheOperatorChooses() {
        ServiceState[] services = {survivor(0, 0, 0), learner(0, LOG, 15), learner(1, "00000000000000bb", 90)};
        assertRefused(remains(List.of(), services)::requireRecoverable, "different logs", "learner-0: " + LOG);
        SurvivingLog chosen = remains(List.of(1), services);
        chosen.requireRecoverable();
        assertThat(chosen.continuation(null)).hasToString(LOG + ":15");
    }

    @Test
    void anIdThatNobodyHasIsAMistake() {
        assertThatThrownBy(remains(List.of(7), survivor(15, 15, 0), learner(0, LOG, 15))::requireRecoverable)
                .hasMessage("--lost-learners names 7, and the cluster has no such learner");
    }

    @Test
    void theNewLogDoesNotContinueFromALearnerInMemory() {
        SurvivingLog surviving = remains(List.of(), survivor(20, 20, 0), learner(0, LOG, 15), holding(1, 1, 20, false));
        assertThat(surviving.continuation(null)).hasToString(LOG + ":15");
        assertRefused(surviving::requireNoSurplus, "up to instance 15");
    }

    @Test
    void theAccountNamesTheInstancesThatNoRemainingLearnerHas() {
        ServiceState[] services =
                {survivor(90, 90, 0), holding(0, 1, 90, true), holding(1, 10, 30, true), holding(2, 50, 90, true)};
        assertThat(remains(List.of(), services).account()).hasSize(1);
        assertThat(remains(List.of(0), services).account()).endsWith(
                "not kept: instances 1 to 9, which no remaining learner has",
                "not kept: instances 31 to 49, which no remaining learner has");
    }

    @Test
    void theNewLogContinuesBeyondHolesAndTheAccountNamesThoseThatAllHave() {
        SurvivingLog surviving = remains(List.of(), survivor(90, 90, 0), damaged(0, "1-12"), damaged(1, "11-20,70"));

        surviving.requireRecoverable();
        assertThat(surviving.continuation(null)).hasToString(LOG + ":90");
        assertThat(surviving.account()).hasSize(2).last().asString().startsWith("not kept: instances 11 to 12,");
    }

    private static ServiceState damaged(int id, String holes) {
        Holding holding = Holding.onDisk(1, 90, InstanceRanges.parse(holes), Retention.ALL);
        return answering(NodeType.LEARNER, id, """
                {"roles": {"learner": {"state": "CURRENT", "logId": "%s", "delivered": 90, "held": %d}},
                 "history": {"holding": %s}}""".formatted(LOG, holding.wholeThrough(),
                new JsonMapper().valueToTree(HoldingLines.of(holding))));
    }

    @Test
    void aStoreThatCannotBeExaminedMayExist(@TempDir Path directory) throws IOException {
        assertThat(RecoverCommand.mayHaveStore(directory)).isFalse();
        Path linked = Files.createSymbolicLink(directory.resolve("learner"), directory.resolve("unmounted"));
        assertThat(RecoverCommand.mayHaveStore(linked)).isTrue();
    }

    private static ServiceState holding(int id, long first, long last, boolean hasDisk) {
        Holding holding = hasDisk ? Holding.onDisk(first, last, InstanceRanges.NONE, Retention.ALL)
                : Holding.inMemory(first, last);
        return answering(NodeType.LEARNER, id, """
                {"roles": {"learner": {"state": "CURRENT", "logId": "%s", "delivered": %d, "held": %d}},
                 "log": {"firstInstance": %d, "usedBytes": %s}, "history": {"holding": %s}}"""
                .formatted(LOG, last, last, first, hasDisk ? "1000" : "null",
                        new JsonMapper().valueToTree(HoldingLines.of(holding))));
    }

    private static void assertRefused(ThrowingCallable call, String... words) {
        assertThatThrownBy(call).hasMessageContainingAll(words).isInstanceOfSatisfying(CommandFailure.class,
                failure -> assertThat(failure.status()).isEqualTo(ExitStatus.REFUSED));
    }

    private static SurvivingLog remains(List<Integer> lostLearners, ServiceState... services) {
        return new SurvivingLog(state(services), List.of(0, 1), lostLearners, _ -> true);
    }

    private static ClusterState state(ServiceState... services) {
        List<ServiceState> all = new ArrayList<>(List.of(down(NodeType.ACCEPTOR, 0), down(NodeType.ACCEPTOR, 1)));
        all.addAll(List.of(services));
        return ClusterState.of(all, Quorums.majority(3));
    }

    private static ServiceState down(NodeType type, int id) {
        return ServiceState.of(new ServiceName(type, id), null, false, null);
    }

    private static ServiceState survivor(long accepted, long watermark, long trimmed) {
        return answering(NodeType.ACCEPTOR, 2,
                """
                {"roles": {"acceptor": {"status": "VOTING", "highestInstance": %d, "watermark": %d, "trimPoint": \
                %d}}}"""
                        .formatted(accepted, watermark, trimmed));
    }

    private static ServiceState learner(int id, String log, long held) {
        return answering(NodeType.LEARNER, id, """
                {"roles": {"learner": {"state": "CURRENT", "logId": "%s", "delivered": %d, "held": %d}}}"""
                .formatted(log, held, held));
    }

    private static ServiceState answering(NodeType type, int id, String view) {
        return ServiceState.of(new ServiceName(type, id), PROCESS, true, new NodeView(new JsonMapper().readTree(view)));
    }
}
