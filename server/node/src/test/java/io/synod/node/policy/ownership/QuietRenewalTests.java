package io.synod.node.policy.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.session.ConsumerState;
import io.synod.protocol.Ids;
import io.synod.protocol.Levels;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Rule W8 of {@code docs/protocol/consumers.md}. */
class QuietRenewalTests {

    private static final LeaseReceipt.Learners BOTH = new LeaseReceipt.Learners(OwnedLog.ID, 1, Ids.below(2));
    private static final LeaseReceipt.Learners LATER = new LeaseReceipt.Learners(OwnedLog.ID, 2, Ids.below(2));

    private final OwnedLog log = new OwnedLog(Levels.OWNERSHIP);
    private final long epoch = log.claim("a");
    private final ConsumerState.Owner owner = Objects.requireNonNull(log.seen().owner());

    @Test
    void aLeaseCountsFromAfterAPauseOfTheRoundThatWasTold() {
        log.pass(0);
        long roundNanos = log.nowNanos;
        log.nowNanos += TimeUnit.MINUTES.toNanos(1);
        log.leases.onRenewed(owner.call(), roundNanos);
        log.leases.onRound(log.state.sessions().streams(), roundNanos);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);
        log.pass(OwnedLog.LEASE_MILLIS - 1);
        assertThat(log.run(log.claimBy("b"))).isEqualTo(Refusal.OWNED);

        log.leases.onRenewed(owner.call() + 1, log.nowNanos);
        log.pass(0);
        assertThat(log.claim("b")).isGreaterThan(epoch);
    }

    @Test
    void everyLearnerOfTheMembershipMustAnswerWhileTheLeaseIsAssured() {
        LeaseReceipt first = new LeaseReceipt(0, BOTH, 10);
        LeaseReceipt second = new LeaseReceipt(1, BOTH, 0);

        assertThat(AssuredLeases.suffice(List.of(first, second), BOTH, 9)).isTrue();
        assertThat(AssuredLeases.suffice(List.of(first, second), BOTH, 10)).isFalse();
        assertThat(List.of(first, new LeaseReceipt(2, BOTH, 10), new LeaseReceipt(1, LATER, 10)))
                .noneMatch(other -> AssuredLeases.suffice(List.of(first, other), BOTH, 0));
    }

    @Test
    void aLeaseIsAssuredForNineTenthsOfItsLengthAndOnlyAmongTheSameMembers() {
        AssuredLeases leases = new AssuredLeases();
        assertThat(leases.assuredNanos(owner.call(), BOTH, 0)).isZero();
        leases.onRenewed(owner, BOTH, 0);

        assertThat(leases.assuredNanos(owner.call(), BOTH, 1)).isEqualTo(899_999_999);
        assertThat(leases.assuredNanos(owner.call(), LATER, 1)).isZero();
    }
}
