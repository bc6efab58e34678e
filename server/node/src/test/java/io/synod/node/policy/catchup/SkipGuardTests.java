package io.synod.node.policy.catchup;

import static io.synod.node.policy.retention.Holdings.UNLIMITED;
import static io.synod.node.policy.retention.Holdings.from;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.policy.catchup.CatchUpEffect.TakeSnapshot;
import io.synod.node.policy.retention.Holdings;
import io.synod.retention.Holding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule K6, for a learner that needs instance 11 and has two peers. A peer that a test leaves out is silent. */
class SkipGuardTests {

    private static final FixedKeeper STORING = new FixedKeeper(1, 0);
    private static final FixedKeeper EMPTY = new FixedKeeper(11, 0);
    private static final Holding SMALL = from(81, UNLIMITED, 20);

    /** Each peer offers the snapshot at 90, and a sound one also the snapshot before its log. */
    private static List<Long> allowed(FixedKeeper keeper, Holding... peers) {
        SkipGuard guard = new SkipGuard(keeper);
        List<String> names = List.of("a", "b");
        List<TakeSnapshot> offers = new ArrayList<>();
        for (int i = 0; i < peers.length; i++) {
            guard.onHolding(names.get(i), peers[i]);
            offers.add(new TakeSnapshot(names.get(i), 90));
            if (peers[i].first() > 11 && peers[i].holes().isEmpty()) {
                offers.add(new TakeSnapshot(names.get(i), peers[i].first() - 1));
            }
        }
        offers.sort(Comparator.comparingLong(TakeSnapshot::instance));
        guard.restrict(offers, 11, names);
        return offers.stream().map(TakeSnapshot::instance).distinct().toList();
    }

    @Test
    void peersThatFailOrAreSilentOrHoldLessJustifyNoSkip() {
        for (FixedKeeper keeper : List.of(STORING, EMPTY)) {
            assertThat(allowed(keeper, from(1), from(1))).isEmpty();
            assertThat(allowed(keeper, from(1), from(51))).isEmpty();
            assertThat(allowed(keeper, from(51))).isEmpty();
            assertThat(allowed(keeper, SMALL, SMALL)).isEmpty();
            assertThat(allowed(keeper, Holding.inMemory(81, 100), SMALL)).isEmpty();
            assertThat(allowed(keeper, Holdings.without("11"), Holdings.without("12"))).isEmpty();
        }
    }

    @Test
    void onlyANewLearnerWhoseLogOthersHavePassesARangeThatIsLost() {
        FixedKeeper fresh = new FixedKeeper(1, 0, true);
        Holding damaged = Holdings.without("11");

        assertThat(allowed(fresh, damaged, damaged)).containsExactly(90L);
        assertThat(allowed(fresh, damaged)).isEmpty();
        assertThat(allowed(fresh, Holdings.without("5,11"), SMALL)).isEmpty();
        assertThat(allowed(STORING, damaged, damaged)).isEmpty();
    }

    @Test
    void theCopyOfARemovedLearnerDoesNotLetANewLearnerDeleteItsOwn() {
        SkipGuard guard = new SkipGuard(new FixedKeeper(1, 0, true));
        guard.onHolding("member", Holdings.without("5,11"));
        guard.onHolding("removed", Holdings.without("11"));
        List<TakeSnapshot> offers = new ArrayList<>(List.of(new TakeSnapshot("member", 90)));

        guard.restrict(offers, 11, List.of("member"));

        assertThat(offers).isEmpty();
    }

    @Test
    void onePeerThatHoldsAllThatThePolicyKeepsJustifiesItsOwnSnapshots() {
        assertThat(allowed(STORING, from(51, 50, 50))).containsExactly(50L, 90L);
        assertThat(allowed(STORING, from(51, 50, 50), from(81, 50, 20))).containsExactly(50L, 90L);
    }

    @Test
    void aLimitThatThePeerHasNotReachedExplainsNoCut() {
        assertThat(allowed(STORING, from(51, 1_000, 1_000), from(51, 1_000, 1_000))).isEmpty();
    }

    @Test
    void onlyAnEmptyLearnerBeginsWhereFormerLimitsHaveCutAllMembers() {
        assertThat(allowed(EMPTY, from(61), from(51))).containsExactly(50L);
        assertThat(allowed(STORING, from(61), from(51))).isEmpty();
    }

    @Test
    void anOperatorGivesUpNoMoreThanTheNamedRange() {
        assertThat(allowed(new FixedKeeper(1, 80), SMALL)).containsExactly(80L);
        assertThat(allowed(new FixedKeeper(1, 79), SMALL)).isEmpty();
    }
}
