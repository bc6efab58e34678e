package io.synod.learner.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Batches;
import io.synod.learner.Learner;
import io.synod.learner.LearnerHarness;
import io.synod.learner.output.ReadIndex;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerSettings;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.Quorums;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A read sees all that was delivered anywhere before it was asked for (rules M11 to M13). */
class ReadIndexRequestsTests {

    private static final StorageId STORE = new StorageId(1, 9);

    private final LearnerHarness harness = LearnerHarness.registered();

    private long ask() {
        long number = harness.learner().askReadIndex();
        harness.round();
        return number;
    }

    private void answer(int acceptor, long number, long highest) {
        answer(acceptor, number, LearnerHarness.LOG, STORE, highest);
    }

    private void answer(int acceptor, long number, LogId log, StorageId store, long highest) {
        harness.say(acceptor, new ReadIndexResponse(number, log, store, highest)).round();
    }

    private List<Long> served() {
        return harness.outputs(ReadIndex.class).stream().map(ReadIndex::question).toList();
    }

    @Test
    void m11AReadWaitsUntilAllThatAnyOfEnoughAcceptorsAcceptedIsDelivered() {
        long read = ask();
        assertThat(harness.sent(ReadIndexRequest.class)).containsOnly(new ReadIndexRequest(read, LearnerHarness.LOG))
                .hasSize(3);
        answer(0, read, 0);
        answer(0, read, 0);
        assertThat(served()).as("one acceptor").isEmpty();
        answer(2, read, 1);
        assertThat(served()).as("instance 1 is not delivered").isEmpty();
        harness.decide(1, Batches.of("x")).round();
        assertThat(harness.outputs).endsWith(new ReadIndex(read, LearnerHarness.LOG, 1));
    }

    @Test
    void m11SoManyAnswersAreNeededThatOneIsOfEveryQuorumThatDecides() {
        LearnerSettings settings = LearnerSettings.of(0, new ClusterLayout(5, 1, 1, false), new Quorums(5, 4, 2));
        LearnerHarness flexible = new LearnerHarness(settings).start().register(0);
        long read = flexible.learner().askReadIndex();
        flexible.round();
        for (int acceptor = 0; acceptor < 4; acceptor++) {
            assertThat(flexible.outputs(ReadIndex.class)).as("%d answers", acceptor).isEmpty();
            flexible.say(acceptor, new ReadIndexResponse(read, LearnerHarness.LOG, STORE, 0)).round();
        }
        assertThat(flexible.outputs(ReadIndex.class)).hasSize(1);
    }

    @Test
    void m12OneQuestionServesAllThatCameBeforeItAndNoneThatCameLater() {
        long first = harness.learner().askReadIndex();
        assertThat(harness.learner().askReadIndex()).isEqualTo(first);
        harness.round();
        long later = ask();
        assertThat(later).isEqualTo(first + 1);
        assertThat(harness.sent(ReadIndexRequest.class)).as("one at a time").hasSize(3);
        answer(0, first, 0);
        answer(1, first, 0);
        assertThat(served()).containsExactly(first);
        assertThat(harness.sent(ReadIndexRequest.class)).hasSize(5).last().extracting(ReadIndexRequest::number)
                .isEqualTo(later);
        answer(2, first, 0);
        answer(0, later, 0);
        assertThat(served()).as("the first question's answers do not count").containsExactly(first);
        answer(1, later, 0);
        assertThat(served()).containsExactly(first, later);
    }

    @Test
    void theOtherAcceptorsAreAskedWhenOneOfTheQuickestFallsSilent() {
        long first = ask();
        answer(0, first, 0);
        answer(2, first, 0);
        long second = ask();
        answer(0, second, 0);
        assertThat(harness.sent(ReadIndexRequest.class)).hasSize(3 + 2);
        harness.now += 5_000_000;
        harness.round();
        assertThat(harness.sent(ReadIndexRequest.class)).hasSize(3 + 2 + 2);
        answer(1, second, 0);
        assertThat(served()).containsExactly(first, second);
    }

    @Test
    void m12AnswersOfAnotherLogOrOfAReplacedStoreDoNotCount() {
        Membership configured = Membership.configured(1, new ClusterLayout(3, 1, 1, false), Quorums.majority(3), 1);
        Membership formed = configured.formed(List.of(STORE, STORE, STORE));
        harness.service(effects -> harness.learner().onMemberships(
                new Memberships(LearnerHarness.LOG, LogId.UNKNOWN, formed, 1, null, 1), harness.now, effects));
        long read = ask();
        answer(0, read, 0);
        answer(1, read, new LogId(78), STORE, 0);
        answer(1, read, LearnerHarness.LOG, new StorageId(1, 10), 0);
        assertThat(served()).isEmpty();
        answer(1, read, LearnerHarness.LOG, new StorageId(2, 10), 0);
        assertThat(served()).as("an earlier build let it rejoin").containsExactly(read);
    }

    /**
     * Members change while a question is under way: it keeps its number, so late answers to what was asked before come
     * too.
     */
    @Test
    void m12AnswersOfFormerMembersDoNotCount() {
        Membership formed = Membership.configured(1, new ClusterLayout(3, 1, 1, false), Quorums.majority(3), 1)
                .formed(List.of(STORE, STORE, STORE));
        Membership next = new Membership(2, formed.level(), false, Quorums.majority(3), 1,
                List.of(Member.of(1).withStorageId(STORE), Member.of(2).withStorageId(STORE),
                        Member.of(3).withStorageId(STORE)),
                formed.proposers(), formed.learners());
        Memberships before = new Memberships(LearnerHarness.LOG, LogId.UNKNOWN, formed, 1, null, 1);
        harness.service(effects -> harness.learner().onMemberships(before, harness.now, effects));
        long read = ask();
        harness.service(effects -> harness.learner().onMemberships(before.decided(next, 1, 0), harness.now, effects));
        harness.round();
        answer(0, read, 0);
        answer(1, read, 0);
        assertThat(served()).as("acceptor 0 has left").isEmpty();
        answer(1, read, LearnerHarness.LOG, new StorageId(2, 10), 0);
        answer(2, read, LearnerHarness.LOG, new StorageId(2, 10), 0);
        assertThat(served()).as("a later generation counts only among the first members").isEmpty();
        answer(3, read, 0);
        assertThat(served()).containsExactly(read);
    }

    @Test
    void aQuestionIsRepeatedToWhoeverHasNotAnswered() {
        long read = ask();
        answer(1, read, 0);
        harness.forget();
        harness.pass(6 * LearnerHarness.MILLIS);
        assertThat(harness.sentToAcceptor(0, ReadIndexRequest.class)).hasSize(1);
        assertThat(harness.sentToAcceptor(1, ReadIndexRequest.class)).isEmpty();
        harness.pass(1_000 * LearnerHarness.MILLIS);
        assertThat(harness.sentToAcceptor(0, ReadIndexRequest.class)).hasSizeBetween(5, 12);
        answer(2, read, 0);
        harness.forget();
        harness.pass(1_000 * LearnerHarness.MILLIS);
        assertThat(harness.sent(ReadIndexRequest.class)).as("it is served").isEmpty();
    }

    /** An acceptor may name an instance that is never decided, and die. The first answer of the third is lost. */
    @Test
    void m11AReadWaitsForTheLowestAnswersThatAreEnoughAndAsksTheOthersAgain() {
        long read = ask();
        answer(0, read, 4);
        answer(1, read, 0);
        assertThat(harness.learner().readWait().instance()).isEqualTo(4);
        harness.forget();
        harness.pass(300 * LearnerHarness.MILLIS);
        assertThat(harness.sentToAcceptor(2, ReadIndexRequest.class)).isNotEmpty();
        assertThat(served()).isEmpty();
        answer(2, read, 0);
        assertThat(served()).containsExactly(read);
    }

    @Test
    void theNumbersOfTwoIncarnationsDiffer() {
        assertThat(new Learner(harness.settings, LearnerRecovery.empty(STORE), new java.util.SplittableRandom(2))
                .askReadIndex()).isNotEqualTo(harness.learner().askReadIndex());
    }

    @Test
    void aLearnerThatStoppedServesNoRead() {
        long read = ask();
        harness.service(effects -> harness.learner().storeFailed("disk", effects));
        answer(0, read, 0);
        answer(1, read, 0);
        assertThat(served()).isEmpty();
    }
}
