package io.synod.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which of three replicas may stop, while each of them says that it works. Replica 1 leads. */
class StopCheckTests {

    private final List<Map<String, String>> views = List.of(new HashMap<>(), new HashMap<>(), new HashMap<>());

    @BeforeEach
    void allAreWell() {
        for (int id = 0; id < 3; id++) {
            set(id, "/roles/acceptor/status", "VOTING");
            set(id, "/node/acceptorSyncAgeMillis", 900);
            set(1, "/roles/proposer/acceptors/" + id + "/id", id);
            set(1, "/roles/proposer/acceptors/" + id + "/status", "VOTING");
            silence(id, (id + 1) % 3, 40);
            silence(id, (id + 2) % 3, 40);
        }
        set(1, "/roles/proposer/state", "LEADER");
        assertThat(IntStream.range(0, 3).mapToObj(this::need)).containsOnly("");
    }

    private void set(int replica, String pointer, Object value) {
        views.get(replica).put(pointer, value.toString());
    }

    private void silence(int receiver, int sender, Object millis) {
        String peer = "/peers/" + (sender < receiver ? sender : sender - 1);
        set(receiver, peer + "/node", "replica-" + sender);
        set(receiver, peer + "/silentMillis", millis);
    }

    private ClusterReport report() {
        return new ClusterReport(IntStream.range(0, 3).mapToObj(id -> new ServiceReport("replica-" + id,
                NodeType.REPLICA, id, ServiceReport.Presence.UNSEEN, null, true,
                pointer -> views.get(id).getOrDefault(Pointers.checked(pointer), ""))).toList(), Quorums.majority(3));
    }

    private String need(int replica) {
        return Objects.requireNonNullElse(report().needOf(NodeId.parse("replica-" + replica), Set.of()), "");
    }

    @Test
    void aHungDiskIsFirstNotCountedOnAndThenNamed() {
        set(0, "/node/acceptorSyncAgeMillis", 3_000);
        assertThat(need(2)).endsWith("lacks replica-0 (its disk has not synced for 3 s)");
        assertThat(need(0)).isEmpty();
        assertThat(report().isHealthy()).isTrue();

        set(0, "/node/acceptorSyncAgeMillis", 5_000);
        assertThat(report().isHealthy()).isFalse();
        set(2, "/node/acceptorSyncAgeMillis", 9_000);
        assertThat(Verdict.of(report(), null).toString()).startsWith("No quorum.")
                .contains("replica-2 has a disk that has not synced for 9 s");
        assertThat(need(0)).endsWith("itself may hang");
    }

    @Test
    void theLastLearnerWhoseDiskSyncsIsNeeded() {
        set(0, "/node/learnerSyncAgeMillis", 60_000);
        assertThat(need(2)).isEmpty();
        set(1, "/node/learnerSyncAgeMillis", 60_000);
        assertThat(need(2)).startsWith("too few learners");
    }

    @Test
    void anAcceptorMustHearTheLeaderAsOftenAsItsTimingAllows() {
        silence(0, 1, 3_000);
        assertThat(need(2)).endsWith("replica-0 (it does not hear the leader)");
        set(0, "/node/leaseMillis", 10_000);
        assertThat(need(2)).isEmpty();
        silence(0, 1, "");
        assertThat(need(2)).isNotEmpty();
    }

    @Test
    void aLeaderMustHearTheAcceptor() {
        set(1, "/roles/proposer/acceptors/0/status", "");
        set(1, "/roles/proposer/acceptors/0/silentMillis", 3_000);
        assertThat(need(2)).endsWith("replica-0 (the leader does not hear it)");
        assertThat(need(0)).isEmpty();
        set(1, "/roles/proposer/state", "FOLLOWER");
        assertThat(need(0)).contains("no leader confirms it");
    }

    @Test
    void theLeaderIsNeededWhileTheOthersDoNotReachEachOther() {
        silence(0, 2, 3_000);
        assertThat(need(1)).contains("it reaches too few acceptors");
        assertThat(need(2)).isEmpty();
    }
}
