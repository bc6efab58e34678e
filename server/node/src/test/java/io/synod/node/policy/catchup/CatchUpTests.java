package io.synod.node.policy.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.view.CatchUpProgress;
import io.synod.node.policy.catchup.CatchUpEffect.Explain;
import io.synod.node.policy.catchup.CatchUpEffect.Inform;
import io.synod.node.policy.catchup.CatchUpEffect.ListSnapshots;
import io.synod.node.policy.catchup.CatchUpEffect.TakeLog;
import io.synod.node.policy.catchup.CatchUpEffect.TakeSnapshot;
import io.synod.node.policy.catchup.CatchUpEffect.Wait;
import io.synod.node.policy.catchup.CatchUpEffect.Warn;
import io.synod.node.policy.retention.Holdings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CatchUpTests {

    private static final Wait SECOND = new Wait(CatchUp.RETRY_NANOS);
    private static final Explain SILENCE =
            new Explain(1, "a does not say what it holds; b does not say what it holds");
    private static final Warn NOBODY = new Warn(
            "No other learner gives instance 1; the learners that were asked are [a, b] (paxos.learner.peers)");

    private CatchUp catchUp = new CatchUp(new SkipGuard(new FixedKeeper(1, Long.MAX_VALUE)));
    private CatchUpProgress learner = new CatchUpProgress(1, 100, true, true, true);
    private long nowNanos;

    @BeforeEach
    void need() {
        catchUp.need();
    }

    private List<CatchUpEffect> step() {
        return catchUp.step(learner, List.of("a", "b"), List.of("a", "b"), nowNanos);
    }

    /** Plays a round in which both peers lack the log, and returns the step that follows their lists. */
    private List<CatchUpEffect> offer(List<Long> ofA, List<Long> ofB) {
        assertThat(step()).containsExactly(new TakeLog("a", learner.next()));
        catchUp.onLogLacking("a");
        assertThat(step()).containsExactly(new TakeLog("b", learner.next()));
        catchUp.onLogLacking("b");
        assertThat(step()).containsExactly(new ListSnapshots("a"));
        catchUp.onSnapshots("a", ofA);
        assertThat(step()).containsExactly(new ListSnapshots("b"));
        catchUp.onSnapshots("b", ofB);
        return step();
    }

    @Test
    void theLogIsTakenFromEachPeerInTurnUntilTheLearnerIsNearThePresent() {
        assertThat(step()).containsExactly(new TakeLog("a", 1));
        learner = new CatchUpProgress(50, 51 + CatchUp.NEAR_INSTANCES, false, true, true);
        assertThat(step()).containsExactly(new TakeLog("b", 50));
        assertThat(step()).containsExactly(new TakeLog("a", 50));
        learner = new CatchUpProgress(51, 51 + CatchUp.NEAR_INSTANCES, false, true, true);
        nowNanos = 7_000_000;

        assertThat(step()).containsExactly(new Inform("Took instances 1 to 50 from other learners in 7 ms"));
        assertThat(catchUp.isBusy()).isFalse();
    }

    @Test
    void aLatePeerIsAskedOnlyWhenTheOthersBringNothing() {
        catchUp.onLate("a");
        assertThat(step()).containsExactly(new TakeLog("b", 1));
        learner = new CatchUpProgress(50, 100, true, true, true);
        assertThat(step()).containsExactly(new TakeLog("b", 50));
        catchUp.onLogLacking("b");
        assertThat(step()).containsExactly(new TakeLog("a", 50));
    }

    @Test
    void aLearnerThatTakesNothingFromPeersCallsNobody() {
        learner = new CatchUpProgress(1, 100, true, true, false);

        assertThat(step()).isEmpty();
        assertThat(catchUp.isBusy()).isFalse();
    }

    @Test
    void silentPeersAreAskedAgainAfterASecondWithOneWarning() {
        assertThat(List.of(step(), step(), step())).containsExactly(List.of(new TakeLog("a", 1)),
                List.of(new TakeLog("b", 1)), List.of(NOBODY, SILENCE, SECOND));
        nowNanos = CatchUp.RETRY_NANOS - 1;
        assertThat(step()).containsExactly(new Wait(1));
        nowNanos++;
        assertThat(List.of(step(), step(), step())).containsExactly(List.of(new TakeLog("a", 1)),
                List.of(new TakeLog("b", 1)), List.of(SILENCE, SECOND));

        catchUp.need();
        assertThat(step()).containsExactly(new TakeLog("a", 1));
    }

    @Test
    void aRefusalIsToldOnceForEachReason() {
        assertThat(step()).containsExactly(new TakeLog("a", 1));
        catchUp.onLogRefused("a", "no token");
        catchUp.onLogRefused("a", "no token");
        catchUp.onLogRefused("a", "no seal");

        assertThat(step()).containsExactly(new Warn("The log could not be taken from a: no token"),
                new Warn("The log could not be taken from a: no seal"), new TakeLog("b", 1));
    }

    @Test
    void noSnapshotIsTakenWhileTheAcceptorsHaveTheNextInstance() {
        learner = new CatchUpProgress(1, 10_000, false, true, true);
        assertThat(step()).containsExactly(new TakeLog("a", 1));
        catchUp.onLogLacking("a");
        assertThat(step()).containsExactly(new TakeLog("b", 1));

        assertThat(step()).containsExactly(NOBODY, SECOND);
    }

    @Test
    void aSnapshotThatFailsIsTakenFromAnotherPeerAndOneBehindTheLearnerIsNot() {
        learner = new CatchUpProgress(15, 100, true, true, true);

        assertThat(offer(List.of(25L), List.of(14L, 20L, 30L))).containsExactly(new TakeSnapshot("b", 20));
        assertThat(step()).containsExactly(new TakeSnapshot("a", 25));
        assertThat(step()).endsWith(SECOND).hasSize(3);
    }

    @Test
    void k6ASkipIsJudgedAnewWhenTheLearnerHasGainedInstancesMeanwhile() {
        assertThat(offer(List.of(25L), List.of(20L))).containsExactly(new TakeSnapshot("b", 20));
        learner = new CatchUpProgress(15, 100, true, true, true);
        assertThat(step()).containsExactly(new TakeLog("a", 15));
    }

    @Test
    void k6ARefusedSkipIsExplainedAndTheLogIsAskedForAgain() {
        catchUp = new CatchUp(new SkipGuard(new FixedKeeper(1, 0)));
        catchUp.need();
        learner = new CatchUpProgress(15, 100, true, true, true);
        assertThat(step()).containsExactly(new TakeLog("a", 15));
        catchUp.onLogUnavailable("a");
        assertThat(step()).containsExactly(new TakeLog("b", 15));
        catchUp.onLogFailed("b", "Connection refused");
        assertThat(step()).containsExactly(new ListSnapshots("a"));
        catchUp.onSnapshots("a", List.of(40L));
        catchUp.onHolding("a", Holdings.from(1));

        assertThat(step()).endsWith(SECOND).contains(new Explain(15, "a answers 503, and holds instances 1 to 100; b"
                + " fails (Connection refused). Bring back a learner that has the instance, or give a backup or a"
                + " former directory to 'synod repair --from'. If no"
                + " copy is left, a restart with paxos.learner.skip-through=40 gives"
                + " up instances 15 to 40, and deletes instances 1 to 14 from this learner"));
        nowNanos = CatchUp.RETRY_NANOS;
        assertThat(step()).containsExactly(new TakeLog("a", 15));
    }

    @Test
    void aLearnerInMemoryTakesTheNewestSnapshot() {
        catchUp = new CatchUp(null);
        catchUp.need();

        assertThat(offer(List.of(10L, 40L), List.of(20L))).containsExactly(new TakeSnapshot("a", 40));
    }

    private List<Long> chosen(int offered, int times) {
        catchUp = new CatchUp(new SkipGuard(new FixedKeeper(1, Long.MAX_VALUE)));
        catchUp.need();
        List<Long> chosen = new ArrayList<>();
        while (chosen.size() < times) {
            List<Long> instances = LongStream.rangeClosed(1, offered).boxed().toList();
            chosen.add(((TakeSnapshot) offer(instances, List.of()).getFirst()).instance());
            catchUp.onRestored();
        }
        return chosen;
    }

    /** M23. A peer that drops its log faster than it is taken is left behind in the end. */
    @Test
    void theEarliestSnapshotIsChosenFirstAndNearerOnesWhereThatLedToNothing() {
        assertThat(chosen(16, 100)).startsWith(1L, 9L, 13L, 15L, 16L).filteredOn(at -> at == 16).hasSize(96);
        assertThat(chosen(3, 3)).containsExactly(1L, 3L, 3L);
        assertThat(chosen(1, 1)).containsExactly(1L);
    }

    @Test
    void aPartIsHandedOverAgainOnlyWhileTheLearnerCanStillTakeIt() {
        assertThat(
                List.of(new CatchUpProgress(15, 99, true, false, true), new CatchUpProgress(14, 99, true, false, true),
                        new CatchUpProgress(9, 99, true, false, true), new CatchUpProgress(9, 99, true, true, true),
                        new CatchUpProgress(15, 99, true, true, false)))
                .map(learned -> PartVerdict.of(learned, 10, 5))
                .containsExactly(PartVerdict.TAKEN, PartVerdict.AGAIN, PartVerdict.AGAIN, PartVerdict.TOO_LATE,
                        PartVerdict.WRONG);
    }
}
