package io.synod.node.proposer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.property.ConfigurationException;
import io.synod.logging.Logger;
import io.synod.node.Logged;
import io.synod.node.LoneNode;
import io.synod.node.ServerNode;
import io.synod.node.part.NodeDescription;
import io.synod.node.part.NodeIdentity;
import io.synod.node.status.Condition;
import io.synod.proposer.LeadershipChanged;
import io.synod.proposer.LogChanged;
import io.synod.proposer.Proposer;
import io.synod.proposer.ProposerView;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ProposerPartTests {

    @AutoClose
    private final Logged logged = new Logged("io.synod");

    @Test
    void withoutAcceptorsItStartsAndSaysThatNobodyLeads() {
        try (ServerNode node = LoneNode.start("role=proposer")) {
            ProposerView view =
                    Objects.requireNonNull(node.views().current(node.proposer().probe(), ProposerView.class));

            assertThat(view.state()).isEqualTo(Proposer.State.FOLLOWER);
            assertThat(node.views().quorums()).containsEntry(RoleType.PROPOSER,
                    Condition.notOk("no leader; acceptors that vote: 0 of 3"));
        }
    }

    @Test
    void whatIsConfiguredReachesTheRole() {
        NodeDescription description = LoneNode.describe("role=proposer", "proposer.max-values-per-instance=1",
                "proposer.instances-in-flight-max=20", "proposer.partial-instances-in-flight-max=3",
                "proposer.bytes-in-flight-max=64KB", "proposer.queued-entries-max=99", "proposer.queued-bytes-max=3MB",
                "timing.heartbeat-interval=20ms", "timing.leader-timeout=100ms", "limits.value-bytes-max=2MB",
                "transport.datagram-bytes-max=1472", "proposer.batch-interval-per-client=50us");

        ProposerSettings settings = ProposerPart.settings(description);

        assertThat(settings.batching()).isEqualTo(new ProposerSettings.Batching(2 << 20, 1_472 - 256, 1, 50_000));
        assertThat(settings.window()).isEqualTo(ProposerSettings.Window.DEFAULT.withInstancesMax(20)
                .withPartialInstancesMax(3).withBytesMax(64 << 10));
        assertThat(settings.queue().entriesMax()).isEqualTo(99);
        assertThat(settings.queue().bytesMax()).isEqualTo(3 << 20);
        assertThat(settings.timing().heartbeatNanos()).isEqualTo(20_000_000);
        assertThat(settings.timing().leaderTimeoutNanos()).isEqualTo(100_000_000);
        assertThat(settings.sessionLimits()).isEqualTo(description.sessionLimits());
    }

    /** Released configurations allowed more, and start as they are. */
    @ParameterizedTest
    @ValueSource(strings = {"1024", "65536"})
    void moreThan1023InstancesInFlightCountAs1023WithOneWarning(String allowed) {
        try (ServerNode node = LoneNode.start("role=proposer", "proposer.instances-in-flight-max=" + allowed)) {
            assertThat(ProposerPart.settings(node.core().description()).window().instancesMax()).isEqualTo(1_023);
            assertThat(logged.text()).containsOnlyOnce(
                    "WARN paxos.proposer.instances-in-flight-max is '" + allowed + "' and counts as 1023");
        }
    }

    @Test
    void theHighestIdMakesAProposer() {
        NodeDescription description =
                LoneNode.describe("role=proposer", "id=99", "cluster.proposer-count=100", "cluster.learner-count=100");

        assertThat(ProposerPart.newRole(description, new NodeIdentity(description)).view(0).id()).isEqualTo(99);
    }

    @Test
    void theDefaultsAreTheRolesOwn() {
        NodeDescription description = LoneNode.describe("role=proposer");

        assertThat(ProposerPart.settings(description)).isEqualTo(ProposerSettings
                .of(0, description.layout(), description.quorums()).withSessionLimits(description.sessionLimits()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-values-per-instance=0", "instances-in-flight-max=0",
            "partial-instances-in-flight-max=0", "bytes-in-flight-max=10B", "queued-entries-max=0",
            "queued-bytes-max=1KB"})
    void badValuesAreRefusedByName(String pair) {
        assertThatThrownBy(() -> LoneNode.start("role=proposer", "proposer." + pair))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("paxos.proposer." + pair.split("=")[0] + " is '")
                .hasMessageContaining("must be");
    }

    @Test
    void theLogSaysWhoLeadsAndWhyLeadershipWasLost() {
        ProposerStatusLogger log = new ProposerStatusLogger(1, Logger.of(ProposerStatusLogger.class));
        Ballot ballot = new Ballot(7, 1, 255);
        log.accept(new LeadershipChanged(Proposer.State.CANDIDATE, Proposer.State.LEADER, ballot, 12, "promised"));
        log.accept(new LeadershipChanged(Proposer.State.LEADER, Proposer.State.FOLLOWER, ballot, 20,
                "no quorum of acceptors hears it"));
        log.accept(new LogChanged(new LogId(1), new LogId(2)));
        assertThat(logged.text()).contains("the acceptors hold log " + new LogId(2));
        assertThat(logged.text()).contains("Proposer 1 leads at ballot 7.1.ff from instance 12 on")
                .contains("Proposer 1 lost leadership at ballot 7.1.ff: no quorum of acceptors hears it");
    }
}
