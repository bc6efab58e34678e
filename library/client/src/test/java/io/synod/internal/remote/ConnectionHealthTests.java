package io.synod.internal.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.connection.LearnerHeartbeat;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.protocol.LogId;
import io.synod.udp.address.PeerAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionHealthTests {

    private static final long SECOND = 1_000_000_000;
    private static final PeerAddress ONE = PeerAddress.parse("one:1");
    private static final PeerAddress TWO = PeerAddress.parse("two:2");
    private static final LearnerFault DOWN = LearnerException.broken("down").fault();
    private static final LearnerFault WRONG_TOKEN = new LearnerException(401, "wrong token").fault();

    private static LearnerHeartbeat learner(int id, String trouble) {
        return new LearnerHeartbeat(new LogId(1), id, 3, trouble, 0);
    }

    private static ConnectionHealth<PeerAddress> refusedThrice(boolean hasSupplier) {
        ConnectionHealth<PeerAddress> choice = new ConnectionHealth<>(List.of(ONE), hasSupplier);
        choice.onConnected(0);
        choice.onDisconnected(10 * SECOND);
        for (int i = 0; i < 3; i++) {
            assertThat(choice.isDenied(500 * SECOND)).isFalse();
            var _ = choice.onFailed(WRONG_TOKEN, 500 * SECOND);
        }
        return choice;
    }

    @Test
    void pausesOnlyBetweenRoundsOfAllHostsAndForASecondAtMost() {
        ConnectionHealth<PeerAddress> choice = new ConnectionHealth<>(List.of(ONE, TWO), false);
        long pause = 0;
        for (int round = 0; round < 200; round++) {
            assertThat(choice.host()).isEqualTo(ONE);
            assertThat(choice.onFailed(DOWN, 0)).isZero();
            assertThat(choice.host()).isEqualTo(TWO);
            pause = choice.onFailed(DOWN, 0);
            assertThat(pause).isBetween(1L, SECOND);
        }
        assertThat(pause).isEqualTo(SECOND);
    }

    @Test
    void aFixedTokenIsDeniedAtOnceAndASuppliersAMinuteAfterTheFirstRefusal() {
        assertThat(refusedThrice(false).isDenied(500 * SECOND)).isTrue();
        assertThat(refusedThrice(true).isDenied(559 * SECOND)).isFalse();
        assertThat(refusedThrice(true).isDenied(561 * SECOND)).isTrue();
    }

    @Test
    void aSilentLearnerIsLeftSoonUnlessItIsTheOnlyHostOrTheConnectionHasMovedLately() {
        ConnectionHealth<PeerAddress> choice = new ConnectionHealth<>(List.of(ONE, TWO), false);
        choice.onConnected(0);
        assertThat(choice.silenceNanos(0)).isStrictlyBetween(3 * SECOND / 2, 2 * SECOND);

        choice.onDisconnected(10 * SECOND);
        choice.onConnected(10 * SECOND);
        assertThat(choice.silenceNanos(309 * SECOND)).isEqualTo(3 * SECOND);
        assertThat(choice.silenceNanos(311 * SECOND)).isLessThan(2 * SECOND);
        assertThat(new ConnectionHealth<>(List.of(ONE), false).silenceNanos(0)).isEqualTo(3 * SECOND);
    }

    @Test
    void staysForAWhileIfAllLearnersHaveTrouble() {
        ConnectionHealth<PeerAddress> choice = new ConnectionHealth<>(List.of(ONE), false);
        choice.onConnected(0);

        assertThat(IntStream.range(0, 20).filter(i -> choice.leaves(learner(i % 3, "cut off"), 0))).hasSize(6);
        assertThat(choice.leaves(learner(0, "cut off"), 3 * SECOND)).isTrue();
        assertThat(choice.leaves(learner(0, ""), 9 * SECOND)).isFalse();
    }

    @Test
    void aPartOfTheLogIsGoneWhenEachLearnerLacksItOrNoOtherIsReached() {
        ConnectionHealth<PeerAddress> choice = new ConnectionHealth<>(List.of(ONE), false);

        assertThat(IntStream.range(0, 3).mapToObj(id -> choice.onLack("from=1", learner(id, ""), 0)))
                .containsExactly(true, true, false);
        assertThat(IntStream.range(0, 20).filter(_ -> choice.onLack("from=2", learner(0, ""), 0))).hasSize(6);
    }
}
