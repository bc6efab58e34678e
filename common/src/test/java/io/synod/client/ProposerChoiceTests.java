package io.synod.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.role.ProposerChoice;
import io.synod.role.ScriptedLink;
import org.junit.jupiter.api.Test;

class ProposerChoiceTests {

    private static final long SECOND = 1_000_000_000L;

    private final ScriptedLink toLeader = new ScriptedLink();

    /** Returns a choice whose links are in use, and which sends to the leader, proposer 0. */
    private ProposerChoice atTheLeader() {
        ProposerChoice choice = new ProposerChoice(new ClusterLayout(3, 3, 1, false), 0, SECOND / 5);
        choice.useLinks(ScriptedLink.links(node -> node.id() == 0 ? toLeader : new ScriptedLink()));
        choice.onStart(0);
        choice.onHint(0, 0, 0);
        return choice;
    }

    @Test
    void aLeaderIsLeftOnlyWhenItStopsAcknowledging() {
        ProposerChoice choice = atTheLeader();
        choice.onRound(60 * SECOND);
        choice.onTimeout(60 * SECOND, SECOND / 10);
        assertThat(choice.current()).isZero();

        toLeader.stalled = true;
        choice.onRound(60 * SECOND);

        assertThat(choice.current()).isEqualTo(1);
    }

    @Test
    void aProposerThatForwardsInVainIsLeftAfterThreeSeconds() {
        ProposerChoice choice = atTheLeader();
        toLeader.stalled = true;
        choice.onRound(SECOND);

        choice.onTimeout(4 * SECOND - 1, SECOND / 10);
        assertThat(choice.current()).isEqualTo(1);
        choice.onTimeout(4 * SECOND, SECOND / 10);
        assertThat(choice.current()).isNotEqualTo(1);
    }

    @Test
    void anUnreachableLeaderIsAvoidedTwiceAsLongEachTimeUpToALimit() {
        ProposerChoice choice = atTheLeader();
        toLeader.stalled = true;
        long now = 0;
        for (int seconds : new int[] {1, 2, 4, 8, 16, 16}) {
            now += SECOND;
            choice.onRound(now);
            now += seconds * SECOND;
            choice.onHint(1, 0, now - 1);
            assertThat(choice.current()).isEqualTo(1);
            choice.onHint(1, 0, now);
            assertThat(choice.current()).isZero();
        }
    }

    @Test
    void theLeaderOfANewLogIsChosenAlthoughItsBallotIsLower() {
        ProposerChoice choice = atTheLeader();
        choice.useLog(new LogId(1));
        choice.onBeacon(beacon(new LogId(1), new Ballot(9, 0, 1)), 0);

        choice.useLog(new LogId(2));
        choice.onBeacon(beacon(new LogId(2), new Ballot(2, 2, 1)), SECOND);
        choice.onBeacon(beacon(new LogId(2), new Ballot(1, 1, 1)), SECOND);

        assertThat(choice.current()).isEqualTo(2);
    }

    private static AcceptorBeacon beacon(LogId log, Ballot leader) {
        return new AcceptorBeacon(new StorageId(1, 1), log, AcceptorBeacon.Status.VOTING, leader, leader, 0, 0, 0, 0, 0,
                false);
    }

    @Test
    void aLeaderThatHasLeftTheClusterIsNotChosenAfterASilence() {
        ProposerChoice choice = new ProposerChoice(new ClusterLayout(3, 3, 1, false), 0, SECOND);
        choice.onStart(0);
        choice.onHint(0, 2, 0);

        choice.use(new ClusterLayout(3, 2, 1, false));
        choice.onTimeout(10 * SECOND, SECOND);

        assertThat(choice.current()).isIn(0, 1);
        assertThat(choice.leader()).isNegative();
    }
}
