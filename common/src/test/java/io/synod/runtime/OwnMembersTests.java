package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client is configured with proposer 0 and learner 0, and the log's first membership names others. */
class OwnMembersTests {

    private final TestCluster cluster = new TestCluster(new ClusterLayout(1, 1, 1, false));
    private final Node client = cluster.start(NodeType.CLIENT, 0, 1_000).node;

    private static Membership withProposerAndLearner(int id) {
        Ids only = Ids.of(List.of(id));
        return Membership.configured(Levels.BOUND, new ClusterLayout(Ids.below(1), only, only, false),
                Quorums.majority(1), 1).formed(List.of(new StorageId(1, 10)));
    }

    @Test
    void aClientKeepsTheReplacementsOfItsProposersAndLearnersAfterARecovery() {
        Membership replaced = withProposerAndLearner(2);
        Memberships former = Memberships.formed(withProposerAndLearner(0), null)
                .decided(new Membership(2, replaced.level(),
                        false, replaced.quorums(), 1, replaced.acceptors(), replaced.proposers(), replaced.learners()),
                        8, 1);
        client.adopt(former, cluster.now);

        client.adopt(Memberships.formed(replaced, new Continuation(former.logId(), 20)), cluster.now);

        ClusterLayout used = client.memberships().newest().layout();
        assertThat(used.learnerIds()).isEqualTo(Ids.of(List.of(0, 2)));
        assertThat(used.proposerIds()).isEqualTo(Ids.of(List.of(0, 2)));
    }

    @Test
    void aClientLeavesOutTheNodesWhoseAddressesItCannotKnow() {
        client.adopt(Memberships.formed(withProposerAndLearner(2), null), cluster.now);

        assertThat(client.memberships().newest().layout()).isEqualTo(cluster.layout);
    }
}
