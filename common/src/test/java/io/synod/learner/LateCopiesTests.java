package io.synod.learner;

import static io.synod.learner.LearnerHarness.MILLIS;
import static io.synod.learner.LearnerHarness.ballot;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.setup.LearnerRecovery;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.setup.LearnerSettings;
import io.synod.learner.state.LogState;
import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.ErasureAnswer;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.protocol.message.Report;
import io.synod.protocol.stream.Labels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rules E8 and E9: what a learner does about the copies of erased values that come after the erasure. */
class LateCopiesTests {

    private static final LearnerSettings IN_MEMORY = LearnerHarness.settings(3, 2);
    private static final LearnerSettings ON_DISK = IN_MEMORY.withStoring(IN_MEMORY.storing().withDurable(true));
    private static final List<StorageId> STORES =
            List.of(new StorageId(1, 10), new StorageId(1, 11), new StorageId(1, 12));
    private static final Memberships MEMBERS = Memberships
            .formed(Membership.configured(Levels.BOUND, ON_DISK.layout(), ON_DISK.quorums(), 2).formed(STORES), null);
    private static final LogId LOG = MEMBERS.logId();
    private static final long GRACE = Math.max(ON_DISK.trim().takeOverNanos(), ON_DISK.leaseNanos()) + MILLIS;
    private static final long PEER = 7;
    private static final SessionId SESSION = new SessionId(2, 0);
    private static final SessionId OTHER = new SessionId(2, 1);
    private static final long ERASURE = 4;

    private final List<Bytes> decided = new ArrayList<>();
    private LearnerHarness harness = new LearnerHarness(ON_DISK);

    private static Bytes value(String text) {
        return new Labels(List.of("user-17"), Map.of()).attachTo(Bytes.ofUtf8(text));
    }

    private static EntryWriter batch() {
        return new EntryWriter(0);
    }

    private static EntryWriter values(SessionId session, long first, String... texts) {
        return values(batch(), session, first, texts);
    }

    private static EntryWriter values(EntryWriter batch, SessionId session, long first, String... texts) {
        batch.beginValues(session, first);
        List.of(texts).forEach(text -> batch.value(value(text)));
        return batch.endValues();
    }

    private static EntryWriter plain() {
        return batch().beginValues(SESSION, 1).value(Bytes.ofUtf8("plain")).endValues();
    }

    private static EntryWriter keyed(SessionId session, long number) {
        return batch().keyedValue(session, number, Bytes.ofUtf8("key"), value("secret"));
    }

    private static String textOf(Delivered delivered) {
        return new String(delivered.batch().toByteArray(), StandardCharsets.ISO_8859_1);
    }

    private void start() {
        harness.start().service(effects -> harness.learner().onMemberships(MEMBERS, harness.now, effects));
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            harness.say(acceptor, new LearnerRegistered(LOG, 0, 0, false));
        }
    }

    /** Delivers a batch with the first value of a session in instance 3, and erases its stream in instance 4. */
    private void erase(EntryWriter first) {
        start();
        deliver(batch().genesis(new LogEntry.Genesis(SessionLimits.DEFAULT)).levelMark().levelMark());
        deliver(batch().open(new LogEntry.OpenSession(1, 1, 16)).open(new LogEntry.OpenSession(2, 2, 16)));
        deliver(first);
        deliver(batch().erasure(new LogEntry.Erasure(Bytes.ofUtf8("user-17"), new LogPosition(ERASURE, 0))));
    }

    private Delivered deliver(EntryWriter batch) {
        Delivered delivered = deliverWithoutStoring(batch);
        harness.learner().stored(delivered.instance());
        return delivered;
    }

    private Delivered deliverWithoutStoring(EntryWriter batch) {
        decided.add(batch.take());
        harness.decide(decided.size(), decided.getLast()).round();
        return harness.outputs(Delivered.class).getLast();
    }

    private void peerHolds(long instance) {
        harness.from(ON_DISK.layout().learner(1), PEER, new Report(LearnerHarness.STORE, LOG, instance, List.of()))
                .round();
    }

    private void allConfirm(long through) {
        harness.learner().erased(through);
        harness.from(ON_DISK.layout().learner(1), PEER, new ErasureAnswer(LOG, through));
        for (int acceptor = 0; acceptor < 3; acceptor++) {
            harness.say(acceptor, new Purged(LOG, STORES.get(acceptor), through));
        }
    }

    private void beacon(Ballot promised, Ballot leader, long highestAccepted) {
        harness.say(2, new AcceptorBeacon(STORES.get(2), LOG, AcceptorBeacon.Status.VOTING, promised, leader, 0, 0,
                ERASURE, highestAccepted, 0, false)).round();
    }

    private List<String> missing() {
        return harness.learner().erasureProgress(ERASURE, harness.now).missing();
    }

    /** Returns the highest instance that an acceptor is asked to purge soon; 0 if it is not asked. */
    private long askedToPurge() {
        harness.forget();
        harness.pass(2 * GRACE);
        return harness.sentToAcceptor(2, PurgeRequest.class).stream().mapToLong(PurgeRequest::instance).max().orElse(0);
    }

    @Test
    void aDuplicateLosesItsBytesAndTheValuesBesideItKeepTheirs() {
        erase(values(SESSION, 1, "secret"));

        Delivered mixed = deliver(values(values(SESSION, 1, "secret", "new"), SESSION, 4, "held"));

        assertThat(textOf(mixed)).doesNotContain("secret").contains("new", "held");
        assertThat(mixed.runs()).singleElement().satisfies(run -> assertThat(run.values()).contains(value("new")));
    }

    @Test
    void aValueKeepsItsBytesIfItsOwnBatchRepeatsItOrEndsItsSession() {
        erase(values(SESSION, 1, "secret"));

        Delivered delivered = deliver(values(values(SESSION, 2, "new").close(SESSION), SESSION, 1, "secret", "new"));

        assertThat(textOf(delivered)).doesNotContain("secret");
        assertThat(delivered.runs()).singleElement().satisfies(run -> assertThat(run.values()).contains(value("new")));
    }

    @Test
    void aReplayOfTheStoredBatchesGivesTheStateOfTheDecidedOnes() {
        erase(keyed(SESSION, 1));
        assertThat(textOf(deliver(keyed(OTHER, 1)))).doesNotContain("secret");
        assertThat(textOf(deliver(keyed(OTHER, 1)))).doesNotContain("secret");
        deliver(batch().close(SESSION));
        assertThat(textOf(deliver(keyed(SESSION, 1)))).doesNotContain("secret");

        LogState stored = LogState.empty();
        LogState original = LogState.empty();
        for (Delivered one : harness.outputs(Delivered.class)) {
            assertThat(stored.apply(one.instance(), one.batch()))
                    .isEqualTo(original.apply(one.instance(), decided.get((int) one.instance() - 1)));
        }
        assertThat(stored.snapshot(LOG)).isEqualTo(original.snapshot(LOG));
    }

    @Test
    void anErasureIsIncompleteUntilAcceptorsHavePurgedADuplicate() {
        erase(values(SESSION, 1, "secret"));
        allConfirm(ERASURE);
        assertThat(missing()).isEmpty();

        deliver(values(SESSION, 1, "secret"));
        assertThat(missing()).containsExactly("acceptor 0", "acceptor 1", "acceptor 2");
        peerHolds(ERASURE);
        assertThat(askedToPurge()).as("while another learner still needs the instance").isZero();
        peerHolds(5);
        assertThat(askedToPurge()).isEqualTo(5);

        allConfirm(5);
        assertThat(missing()).isEmpty();
        assertThat(askedToPurge()).isZero();
    }

    /** The other learners may hold the instance only in memory, so the acceptors may have its only durable copy. */
    @Test
    void aLearnerAsksForNoPurgeOfWhatItsOwnDiskLacks() {
        erase(values(SESSION, 1, "secret"));
        allConfirm(ERASURE);
        deliverWithoutStoring(values(SESSION, 1, "secret"));
        peerHolds(5);

        assertThat(askedToPurge()).isZero();
        harness.learner().stored(5);
        assertThat(askedToPurge()).isEqualTo(5);
    }

    @Test
    void aRetryIsPurgedButHoldsUpNoErasure() {
        erase(keyed(SESSION, 1));
        deliver(keyed(OTHER, 1));
        allConfirm(ERASURE);
        peerHolds(5);

        assertThat(missing()).isEmpty();
        assertThat(askedToPurge()).isEqualTo(5);
    }

    @Test
    void aDuplicateWithoutAStreamCausesNoPurge() {
        erase(plain());
        allConfirm(ERASURE);

        Delivered duplicate = deliver(plain());
        peerHolds(5);

        assertThat(duplicate.batch()).isEqualTo(decided.getLast());
        assertThat(askedToPurge()).isZero();
    }

    @Test
    void anErasureWaitsForWhatAnAcceptorHasOfAFormerLeader() {
        erase(values(SESSION, 1, "secret"));
        beacon(ballot(1), ballot(1), 3);
        beacon(ballot(1), ballot(2), 5);
        allConfirm(ERASURE);
        assertThat(missing()).containsExactly("acceptor 2");

        deliver(batch());
        peerHolds(5);
        assertThat(askedToPurge()).isEqualTo(5);
        allConfirm(5);
        assertThat(missing()).isEmpty();
    }

    @Test
    void aLaterElectionCausesOnePurgeAndLeavesTheErasureComplete() {
        erase(values(SESSION, 1, "secret"));
        beacon(ballot(1), ballot(1), 3);
        allConfirm(ERASURE);
        deliver(batch());
        deliver(batch());
        peerHolds(6);

        beacon(ballot(2), ballot(2), 5);
        beacon(ballot(2), ballot(2), 6);

        assertThat(missing()).isEmpty();
        assertThat(askedToPurge()).isEqualTo(5);
    }

    @Test
    void anErasureDoesNotWaitForAnInstanceThatAnAcceptorHasLostInACrash() {
        erase(values(SESSION, 1, "secret"));
        beacon(ballot(1), ballot(1), 9);
        beacon(ballot(1), ballot(1), ERASURE);
        allConfirm(ERASURE);

        assertThat(missing()).isEmpty();
    }

    @Test
    void aRestartedLearnerHasTheInstancesPurgedThatItDoesNotRemember() {
        erase(values(SESSION, 1, "secret"));
        deliver(values(SESSION, 1, "secret"));
        LearnerSnapshot snapshot = harness.learner().logState().snapshot(LOG);

        harness = new LearnerHarness(ON_DISK,
                new LearnerRecovery(LearnerHarness.STORE, LOG, snapshot, List.of(), null, null), new LearnerRules());
        start();
        peerHolds(5);
        allConfirm(ERASURE);

        assertThat(missing()).containsExactly("acceptor 0", "acceptor 1", "acceptor 2");
        assertThat(askedToPurge()).isEqualTo(5);
        assertThat(textOf(deliver(values(SESSION, 1, "secret")))).doesNotContain("secret");
    }

    @Test
    void aLearnerWithoutADiskAsksForNoTrimBeyondTheErasure() {
        harness = new LearnerHarness(IN_MEMORY);
        erase(values(SESSION, 1, "secret"));
        allConfirm(ERASURE);

        assertThat(textOf(deliver(values(SESSION, 1, "secret")))).doesNotContain("secret");
        peerHolds(5);

        assertThat(askedToPurge()).isZero();
        assertThat(missing()).isEmpty();
    }
}
