package io.synod.acceptor;

import static io.synod.acceptor.AcceptorBench.LOG;
import static io.synod.acceptor.AcceptorBench.STORAGE;
import static io.synod.acceptor.AcceptorBench.learner;
import static io.synod.acceptor.AcceptorBench.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.role.Effects.Outgoing;
import io.synod.role.Output;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule E5 at an acceptor. */
class PurgingTests {

    private static final Ballot BALLOT = new Ballot(1, 0, 9);

    private final AcceptorBench bench = new AcceptorBench();

    private void acceptThrough(int last) {
        for (int instance = 1; instance <= last; instance++) {
            bench.accept(BALLOT, instance, value(instance));
        }
    }

    private void allHold(long instance) {
        for (int learner = 0; learner < 3; learner++) {
            bench.report(learner, 1, instance);
        }
    }

    private List<Message> ask(long instance) {
        return bench.give(learner(0), new PurgeRequest(LOG, instance)).stream().map(Outgoing::message).toList();
    }

    /** Ends a round, and returns the purges that are due. The round's writes stay uncommitted. */
    private List<Output> round() {
        bench.effects.outputs().clear();
        bench.acceptor.onRound(bench.nowNanos, bench.effects);
        return bench.effects.outputs().stream().filter(PurgeDue.class::isInstance).toList();
    }

    private List<Output> commitAndRound() {
        assertThat(round()).isEmpty();
        bench.flush();
        return round();
    }

    private static Purged purged(long through) {
        return new Purged(LOG, STORAGE, through);
    }

    @Test
    void itTrimsThenPurgesAndOnlyThenConfirms() {
        acceptThrough(7);
        allHold(7);

        assertThat(ask(5)).containsExactly(purged(0));
        assertThat(bench.view().trimPoint()).isEqualTo(5);
        assertThat(commitAndRound()).containsExactly(new PurgeDue(5));

        assertThat(ask(5)).containsExactly(purged(0));
        assertThat(round()).as("one purge at a time").isEmpty();
        assertThat(bench.accept(BALLOT, 8, value(8))).as("votes go on").extracting(Outgoing::message)
                .hasAtLeastOneElementOfType(Accepted.class);

        bench.acceptor.purged(5);
        assertThat(ask(5)).containsExactly(purged(5));
        assertThat(round()).isEmpty();
    }

    @Test
    void aCommitThatBeginsBeforeTheEndOfTheTrimsRoundDoesNotHoldTheTrim() {
        acceptThrough(5);
        allHold(5);
        ask(5);

        bench.acceptor.onCommitBegun();
        bench.acceptor.onCommitted();

        assertThat(commitAndRound()).containsExactly(new PurgeDue(5));
    }

    @Test
    void itWaitsForTheTrimQuorum() {
        acceptThrough(5);
        bench.report(0, 1, 5);
        bench.report(1, 1, 5);
        bench.report(2, 1, 3);
        ask(5);
        assertThat(commitAndRound()).isEmpty();
        assertThat(bench.view().trimPoint()).isEqualTo(3);

        bench.report(2, 1, 5);
        assertThat(commitAndRound()).containsExactly(new PurgeDue(5));
    }

    @Test
    void anInstanceThatNoLearnerHoldsIsNotRemembered() {
        acceptThrough(5);
        allHold(3);
        assertThat(ask(1_000)).containsExactly(purged(0));

        allHold(5);
        assertThat(commitAndRound()).isEmpty();
        assertThat(bench.view().trimPoint()).isZero();
    }

    @Test
    void anAcceptorThatMissedTheErasureTrimsThroughIt() {
        acceptThrough(2);
        allHold(9);
        ask(9);
        assertThat(commitAndRound()).containsExactly(new PurgeDue(9));
    }

    @Test
    void aPurgeDoesNotCoverWhatWasTrimmedWhileItRan() {
        acceptThrough(7);
        allHold(7);
        ask(5);
        assertThat(commitAndRound()).containsExactly(new PurgeDue(5));
        ask(7);
        assertThat(commitAndRound()).isEmpty();

        bench.acceptor.purged(5);
        assertThat(ask(7)).containsExactly(purged(5));
        assertThat(round()).containsExactly(new PurgeDue(7));
    }

    @Test
    void afterAFailureOrARestartItPurgesAgainWhenAsked() {
        acceptThrough(5);
        allHold(5);
        ask(5);
        assertThat(commitAndRound()).containsExactly(new PurgeDue(5));

        bench.acceptor.purgeFailed();
        assertThat(round()).isEmpty();
        assertThat(ask(5)).containsExactly(purged(0));
        assertThat(round()).containsExactly(new PurgeDue(5));
        bench.acceptor.purged(5);

        bench.restart();
        assertThat(round()).isEmpty();
        assertThat(ask(5)).containsExactly(purged(0));
        assertThat(round()).containsExactly(new PurgeDue(5));
    }

    @Test
    void clientsAndLearnersOfAnotherLogAreIgnored() {
        acceptThrough(5);
        allHold(5);
        assertThat(bench.give(AcceptorBench.client(4), new PurgeRequest(LOG, 5))).isEmpty();
        assertThat(bench.give(learner(0), new PurgeRequest(new LogId(LOG.value() + 1), 5))).isEmpty();
        assertThat(bench.view().trimPoint()).isZero();
    }

    @Test
    void anAcceptorThatIsOutConfirmsNothing() {
        acceptThrough(5);
        allHold(5);
        bench.acceptor.onStorageFailed("the disk is gone", bench.nowNanos, bench.effects);
        assertThat(ask(5)).isEmpty();
        assertThat(commitAndRound()).isEmpty();
    }
}
