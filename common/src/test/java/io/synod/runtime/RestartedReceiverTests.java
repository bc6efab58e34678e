package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Submit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A refusal proves that a Submit has no effect only if no other incarnation has had that Submit. */
class RestartedReceiverTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(1, 1, 1, false);
    private static final Memberships FORMED = Memberships.formed(Membership
            .configured(Levels.FLOOR, LAYOUT, Quorums.majority(1), 1).formed(List.of(new StorageId(1, 7))), null);

    private final TestCluster cluster = new TestCluster(LAYOUT);

    private TestCluster.Host startProposer(long incarnation) {
        TestCluster.Host proposer = cluster.start(NodeType.PROPOSER, 0, incarnation);
        proposer.role().onNextRound.add(effects -> effects.adopt(FORMED));
        return proposer;
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i++) {
            cluster.settle();
        }
    }

    private static Submit submit(long attempt) {
        return new Submit(LogId.UNKNOWN, attempt, Bytes.ofUtf8("entries " + attempt));
    }

    @Test
    void aLinkDoesNotRepeatASubmitToAnIncarnationThatItDoesNotHearYet() {
        TestCluster.Host former = startProposer(200);
        TestCluster.Host client = cluster.start(NodeType.CLIENT, 0, 900);
        for (int attempt = 1; attempt <= 3; attempt++) {
            client.role().sendNextRound(former.name, submit(attempt));
            pass(50);
        }
        cluster.lost = datagram -> datagram.to().equals(client.name);
        client.role().sendNextRound(former.name, submit(4));
        cluster.settle();
        assertThat(former.role().messages()).contains(submit(4));

        TestCluster.Host restarted = startProposer(201);
        // The first datagram has the challenge, and no later one lets the client hear the new incarnation.
        int[] toClient = {0};
        cluster.lost = datagram -> datagram.to().equals(client.name) && toClient[0]++ > 0;
        pass(1_000);
        client.role().sendNextRound(restarted.name, submit(5));
        pass(500);

        assertThat(restarted.role().messages()).containsExactly(submit(5));
    }
}
