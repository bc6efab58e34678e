package io.synod.learner;

import static io.synod.learner.LearnerHarness.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ErasureOutcome;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.view.ErasureProgress;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.BatchOutline;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.Envelopes;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.EraseRequest;
import io.synod.protocol.message.ErasureAnswer;
import io.synod.protocol.message.ErasureQuestion;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.protocol.message.Report;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.Labels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Rules E1, E5 and E13 at a learner. */
class LearnerErasureTests {

    private static final LearnerSettings SETTINGS = LearnerHarness.settings(3, 2);
    private static final ClusterLayout LAYOUT = SETTINGS.layout();
    private static final List<StorageId> STORES =
            List.of(new StorageId(1, 10), new StorageId(1, 11), new StorageId(1, 12));
    private static final long GRACE = Math.max(SETTINGS.trim().takeOverNanos(), SETTINGS.leaseNanos());
    private static final long SECONDS = 1_000 * MILLIS;
    private static final long PEER = 7;
    private static final LogEntry.Erasure ERASURE =
            new LogEntry.Erasure(Bytes.ofUtf8("user-17"), new LogPosition(2, 0));

    private final LearnerHarness harness = new LearnerHarness(SETTINGS).start();
    private final Learner learner = harness.learner();
    private Memberships members = formed(Levels.BOUND);

    private static Memberships formed(int level) {
        return Memberships.formed(Membership.configured(level, LAYOUT, SETTINGS.quorums(), 2).formed(STORES), null);
    }

    private LogId log() {
        return members.logId();
    }

    /** Lets the learner deliver the first instance of a log. */
    private void begin(int level) {
        members = formed(level);
        harness.service(effects -> learner.onMemberships(members, harness.now, effects));
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            harness.say(acceptor, new LearnerRegistered(log(), 0, 0, false));
        }
        EntryWriter genesis = new EntryWriter(0).genesis(new LogEntry.Genesis(SessionLimits.DEFAULT));
        for (int marked = Levels.OLDEST; marked < level; marked++) {
            genesis.levelMark();
        }
        deliver(genesis.take());
    }

    private void deliver(Bytes batch) {
        long instance = learner.delivered() + 1;
        harness.decide(instance, batch).round();
        assertThat(learner.delivered()).isEqualTo(instance);
    }

    private static Bytes batchOf(LogEntry.Erasure erasure) {
        return new EntryWriter(0).erasure(erasure).take();
    }

    private void request(long number) {
        harness.service(effects -> learner.requestErasure(number, ERASURE, harness.now + SECONDS, harness.now,
                effects));
    }

    /** Begins a log whose instance 2 is an erasure. */
    private void beginErased() {
        begin(Levels.BOUND);
        deliver(batchOf(ERASURE));
    }

    private void allConfirm(long through) {
        learner.erased(through);
        harness.from(LAYOUT.learner(1), PEER, new ErasureAnswer(log(), through));
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            harness.say(acceptor, new Purged(log(), STORES.get(acceptor), through));
        }
    }

    private List<String> missing() {
        return learner.view(harness.now).erasure().missing();
    }

    @Test
    void aRequestIsRepeatedUntilAnEqualEntryIsDelivered() {
        begin(Levels.BOUND);
        request(4);
        deliver(batchOf(new LogEntry.Erasure(ERASURE.stream(), new LogPosition(1, 0))));
        harness.pass(ErasureRequests.RESEND_NANOS);
        assertThat(harness.sentTo(LAYOUT.proposer(0), EraseRequest.class))
                .containsExactly(new EraseRequest(log(), 1, ERASURE), new EraseRequest(log(), 2, ERASURE));

        harness.forget();
        deliver(batchOf(ERASURE));
        harness.pass(2 * SECONDS);
        ErasureOutcome outcome = new ErasureOutcome(4, ErasureOutcome.Kind.DELIVERED, 3);
        assertThat(harness.outputs(ErasureOutcome.class)).containsExactly(outcome);
        assertThat(harness.outputs).containsSubsequence(harness.outputs(Delivered.class).getFirst(), outcome);
        assertThat(harness.sent(EraseRequest.class)).isEmpty();
    }

    @Test
    void e13AnErasureWaitsForAMarkThatAnEarlierMoveMayCreate() {
        begin(Levels.ERASURE_MARK);
        deliver(new EntryWriter(0).open(new LogEntry.OpenSession(1, 2, 100)).take());
        append(1, AtomicAppend.of(false,
                List.of(new AtomicAppend.Value(new Labels(List.of("s"), Map.of()), Bytes.EMPTY)), List.of(),
                List.of(new AtomicAppend.Condition("s", new LogPosition(2, 0)))).withMark(0));
        AtomicAppend creation = dueMove();
        request(4);
        deliver(batchOf(ERASURE));
        append(2, creation);
        assertThat(learner.logState().erasureMark().at()).isEqualTo(new LogPosition(3, 0));
        assertThat(harness.outputs(ErasureOutcome.class)).isEmpty();

        append(3, dueMove());
        assertThat(harness.outputs(ErasureOutcome.class))
                .containsExactly(new ErasureOutcome(4, ErasureOutcome.Kind.DELIVERED, 4));
    }

    private AtomicAppend dueMove() {
        return Objects.requireNonNull(learner.logState().erasureMark().dueMove());
    }

    private void append(long number, AtomicAppend append) {
        deliver(new EntryWriter(0).keyedValue(new SessionId(2, 0), number, AtomicAppend.STAND_IN_KEY, append.toBytes())
                .take());
    }

    @Test
    void requestsAreBoundedAndEndAtTheirDeadline() {
        begin(Levels.BOUND);
        for (int number = 0; number <= ErasureRequests.REQUESTS_MAX; number++) {
            request(number);
        }
        assertThat(harness.outputs(ErasureOutcome.class))
                .containsExactly(new ErasureOutcome(ErasureRequests.REQUESTS_MAX, ErasureOutcome.Kind.OVERLOADED, 0));

        harness.forget();
        harness.pass(SECONDS);
        assertThat(harness.outputs(ErasureOutcome.class)).hasSize(ErasureRequests.REQUESTS_MAX)
                .allMatch(outcome -> outcome.kind() == ErasureOutcome.Kind.UNKNOWN);
    }

    @Test
    void belowLevelFourNobodyIsAsked() {
        begin(Levels.LINKS);
        request(4);
        assertThat(harness.outputs(ErasureOutcome.class))
                .containsExactly(new ErasureOutcome(4, ErasureOutcome.Kind.NOT_UPGRADED, 0));
        assertThat(harness.sent(EraseRequest.class)).isEmpty();
    }

    @Test
    void acceptorsAreAskedAfterTheGraceAndNobodyOnceAllHaveConfirmed() {
        beginErased();
        assertThat(missing()).containsExactly("acceptor 0", "acceptor 1", "acceptor 2", "learner 0", "learner 1");
        harness.pass(GRACE - MILLIS);
        assertThat(harness.sent(PurgeRequest.class)).isEmpty();
        assertThat(harness.sentTo(LAYOUT.learner(1), ErasureQuestion.class)).isNotEmpty();
        harness.pass(MILLIS);
        assertThat(harness.sentToAcceptor(2, PurgeRequest.class)).containsExactly(new PurgeRequest(log(), 2));

        allConfirm(2);
        harness.forget();
        harness.pass(10 * SECONDS);
        assertThat(learner.view(harness.now).erasure()).isEqualTo(new ErasureProgress(2, List.of()));
        assertThat(harness.sent(PurgeRequest.class)).isEmpty();
        assertThat(harness.sent(ErasureQuestion.class)).isEmpty();
    }

    @Test
    void aSilentMemberIsAskedSeldomButForEver() {
        beginErased();
        harness.say(0, new Purged(log(), STORES.get(0), 2)).pass(GRACE + 5 * SECONDS).forget();
        harness.pass(5 * ErasureCompletion.PAUSE_NANOS_MAX);
        assertThat(harness.sentToAcceptor(0, PurgeRequest.class)).isEmpty();
        assertThat(harness.sentToAcceptor(1, PurgeRequest.class)).hasSize(5);
        assertThat(harness.sent(ErasureQuestion.class)).hasSize(5);
    }

    @Test
    void aSteadyFlowOfErasuresDoesNotPutOffTheFirst() {
        beginErased();
        for (long passed = 0; passed < GRACE; passed += GRACE / 4) {
            deliver(batchOf(ERASURE));
            harness.pass(GRACE / 4);
        }
        assertThat(harness.sentToAcceptor(0, PurgeRequest.class)).containsExactly(new PurgeRequest(log(), 2));
        harness.pass(GRACE);
        assertThat(harness.sentToAcceptor(0, PurgeRequest.class)).endsWith(new PurgeRequest(log(), 6));
    }

    @Test
    void onlyTheMembersOwnWordOnThisLogCounts() {
        beginErased();
        LogId other = new LogId(log().value() + 1);
        harness.say(0, new Purged(other, STORES.get(0), 2)).say(1, new Purged(log(), new StorageId(1, 99), 2))
                .say(2, new Purged(log(), STORES.get(2), 1)).say(1, new ErasureAnswer(log(), 2))
                .from(LAYOUT.learner(1), PEER, new ErasureAnswer(other, 2))
                .from(LAYOUT.learner(1), PEER, new Purged(log(), STORES.get(1), 2));
        assertThat(missing()).hasSize(5);
    }

    @Test
    void anAnswerCoversNoLaterErasure() {
        beginErased();
        allConfirm(2);
        harness.say(0, new Purged(log(), STORES.get(0), 1_000));
        assertThat(learner.erasureProgress(3, harness.now).missing()).contains("learner 0");
        deliver(Bytes.EMPTY);
        assertThat(learner.erasureProgress(3, harness.now).complete()).isTrue();

        deliver(batchOf(ERASURE));
        assertThat(missing()).hasSize(5);
        assertThat(learner.erasureProgress(2, harness.now).complete()).isTrue();
    }

    @Test
    void allAreAskedAgainAfterAChangeOfMembers() {
        beginErased();
        allConfirm(2);
        harness.pass(GRACE + SECONDS).forget();
        Membership first = members.newest();
        Memberships changed = members.decided(new Membership(2, first.level(), first.replicas(), first.quorums(),
                first.trimQuorum(), first.acceptors(), first.proposers(), first.learners()), 8, 3);

        harness.service(effects -> learner.onMemberships(changed, harness.now, effects)).pass(SECONDS);

        assertThat(missing()).containsExactly("acceptor 0", "acceptor 1", "acceptor 2", "learner 1");
        assertThat(harness.sent(PurgeRequest.class)).isNotEmpty();
        assertThat(harness.sent(ErasureQuestion.class)).isNotEmpty();
    }

    @Test
    void aLearnerThatHasRestartedIsAskedAgain() {
        beginErased();
        allConfirm(2);
        Report report = new Report(LearnerHarness.STORE, log(), 0, List.of());
        harness.from(LAYOUT.learner(1), PEER, report).pass(SECONDS).forget();
        assertThat(missing()).isEmpty();

        harness.from(LAYOUT.learner(1), PEER + 1, report).pass(SECONDS);
        assertThat(missing()).containsExactly("learner 1");
        assertThat(harness.sent(ErasureQuestion.class)).isNotEmpty();
    }

    @Test
    void aLearnerAnswersWhatItsServiceHasFinishedUnlessItHasStopped() {
        beginErased();
        ErasureQuestion question = new ErasureQuestion(log());
        harness.from(LAYOUT.learner(1), PEER, question);
        learner.erased(2);
        harness.from(LAYOUT.learner(1), PEER, question);
        harness.from(LAYOUT.learner(1), PEER, new ErasureQuestion(new LogId(log().value() + 1)));
        harness.service(effects -> learner.storeFailed("the disk is gone", effects));
        harness.from(LAYOUT.learner(1), PEER, question);

        assertThat(harness.sent(ErasureAnswer.class))
                .containsExactly(new ErasureAnswer(log(), 0), new ErasureAnswer(log(), 2));
    }

    @Test
    void aClientGetsABatchOfErasuresWholeAndPassesOverIt() {
        EntryWriter writer = new EntryWriter(0);
        for (int i = 0; i < 50; i++) {
            writer.erasure(ERASURE);
        }
        writer.timestamp(1_800_000_000_000L);
        Bytes batch = writer.take();
        assertThat(Envelopes.of(batch)).isNull();
        assertThat(new BatchOutline(batch).envelopesFor(List.of())).isNull();

        LearnerHarness client = LearnerHarness.ofClient().start();
        Memberships known = Memberships.configured(LearnerHarness.LOG,
                Membership.configured(Levels.BOUND, client.settings.layout(), client.settings.quorums(), 1));
        client.service(effects -> client.clientLearner().onMemberships(known, client.now, effects)).register(1);
        client.decide(2, batch).round();

        assertThat(client.delivered()).isEqualTo(2);
        assertThat(client.deliveredInstances()).isEmpty();
        assertThat(client.clientLearner().view(client.now).counters().malformed()).isZero();
    }
}
