package io.synod.learner.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Batches;
import io.synod.learner.LearnerHarness;
import io.synod.learner.relay.SessionReport.Cause;
import io.synod.learner.relay.SessionReport.Denied;
import io.synod.learner.relay.SessionReport.Ended;
import io.synod.learner.relay.SessionReport.Placed;
import io.synod.learner.relay.SessionReport.Rejected;
import io.synod.learner.relay.SessionReport.Unknown;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.protocol.stream.Labels;
import io.synod.role.MonotonicTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the seeds of the simulation do not reach, since their applications follow the protocol. */
class RelayTests {

    private static final LogId LOG = LearnerHarness.LOG;
    private static final Digest OTHER_SECRET = new Digest(3, 4);

    private final RelayHarness host = new RelayHarness(Levels.RELAYING);
    private final SessionId session = host.open(RelayHarness.SECRET);
    private final long owner = host.lastClaim();

    private Bytes values(long first, String... values) {
        return Batches.batch().values(session, first, values).bytes();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProofIsSearchedOnlyForAnApplicationThatCanReadIt(boolean takesProofs) {
        long claim = host.claim(new SessionClaim(RelayHarness.SECRET, LOG, session, 0, 1, takesProofs));
        Bytes append = AtomicAppend.of(false,
                List.of(new AtomicAppend.Value(new Labels(List.of("s"), Map.of()), Bytes.EMPTY)), List.of(),
                List.of(new AtomicAppend.Condition("s", new LogPosition(2, 0)))).toBytes();
        EntryWriter entries = new EntryWriter(64);
        entries.keyedValue(session, 1, AtomicAppend.STAND_IN_KEY, append);
        entries.keyedValue(session, 2, AtomicAppend.STAND_IN_KEY, append);

        host.submit(claim, entries.take());
        host.decideSubmits();

        RelayOutput.Reported last = host.learner.outputs(RelayOutput.Reported.class).getLast();
        assertThat(last.report().events()).containsExactly(new Placed(1, 1, 2, 0),
                new SessionReport.Refused(2, Cause.CONFLICT));
        assertThat(last.conflicts()).isEqualTo(takesProofs ? Map.of(2L, append) : Map.of());
    }

    @Test
    void belowLevelFiveAClaimWaitsForTheRaise() {
        RelayHarness old = new RelayHarness(Levels.RELAYING - 1);

        long claim = old.claim(new SessionClaim(OTHER_SECRET, LogId.UNKNOWN, null, 0, 0, false));

        assertThat(old.takeEvents(claim)).isEmpty();
        assertThat(old.takeSubmits()).isEmpty();

        old.useLevel(Levels.FLOOR);
        old.learner.round();
        old.decideSubmits();

        assertThat(old.takeEvents(claim)).first().isInstanceOf(SessionReport.Opened.class);
    }

    @Test
    void aWrongSecretNeitherShowsNorWritesNorDisturbsASession() {
        host.submit(owner, values(1, "a"));
        host.decideSubmits();

        for (Digest wrong : new Digest[] {OTHER_SECRET,
                new SessionClaim(RelayHarness.SECRET, LOG, null, 0, 0, false).nonce()}) {
            long stranger = host.claim(new SessionClaim(wrong, LOG, session, 1, 1, false));
            host.submit(stranger, values(2, "forged"));

            assertThat(host.takeEvents(stranger)).containsExactly(new Unknown(1, SessionClaim.WINDOW),
                    new Ended(Long.MAX_VALUE));
        }
        assertThat(host.takeSubmits()).isEmpty();
        assertThat(host.takeEvents(owner)).containsExactly(new Placed(1, 1, 2, 0));
    }

    @Test
    void anEndedSessionShowsItsOutcomesOnlyForItsSecret() {
        host.submit(owner, Batches.batch().values(session, 1, "a").close(session).bytes());
        host.decideSubmits();

        assertThat(host.takeEvents(host.claim(new SessionClaim(OTHER_SECRET, LOG, session, 1, 1, false))))
                .containsExactly(new Unknown(1, SessionClaim.WINDOW), new Ended(Long.MAX_VALUE));
        assertThat(host.takeEvents(host.claim(new SessionClaim(RelayHarness.SECRET, LOG, session, 1, 1, false))))
                .containsExactly(new Placed(1, 1, 2, 0), new Ended(Long.MAX_VALUE));
    }

    @Test
    void valuesWithOldKeysGetTheirOutcomesOnlyWhenTheSessionHasEndedBeforeThem() {
        var originals = Map.of(Digest.of(Bytes.ofUtf8("old")), new KeyOriginal(7, 3, Digest.of(Bytes.ofUtf8("paid"))));

        host.submit(owner, Batches.batch().keyed(session, 1, "new", "a").keyed(session, 2, "old", "paid")
                .values(session, 3, "b").bytes(), originals);
        host.submit(owner, Batches.batch().keyed(session, 4, "old", "another").bytes(), originals);

        assertThat(host.takeEvents(owner)).isEmpty();
        host.decideSubmits();
        assertThat(host.takeEvents(owner)).containsExactly(new Placed(1, 1, 2, 0), new Placed(2, 1, 7, 3),
                new SessionReport.Refused(4, Cause.KEY_OF_ANOTHER_VALUE), new Ended(2));
    }

    @Test
    void aClaimCannotCloseAnotherSession() {
        var _ = host.open(OTHER_SECRET);

        host.submit(host.lastClaim(), Batches.batch().close(session).bytes());

        assertThat(host.takeEvents(host.lastClaim())).singleElement().isInstanceOf(Denied.class);
        assertThat(host.takeSubmits()).isEmpty();
    }

    @Test
    void aLearnerThatSkipsAPartOfTheLogDropsItsClaims() {
        host.submit(owner, values(1, "a"));

        host.relay.onSkipped();
        host.learner.round();

        assertThat(host.takeEvents(owner)).singleElement().isInstanceOf(SessionReport.Dropped.class);
        assertThat(host.relay.nextDeadlineNanos()).isEqualTo(MonotonicTime.NO_DEADLINE);
    }

    @Test
    void aLeaderWithASmallerLimitEndsTheSessionAtTheLargestValue() {
        host.submit(owner, values(1, "a", "the largest", "c"));
        Submit refused = host.takeSubmits().getFirst();

        host.learner.from(host.learner.settings.layout().proposer(0), 9,
                new SubmitRefused(refused.attempt(), SubmitRefused.Reason.TOO_LARGE, 0)).round();
        host.decideSubmits();

        assertThat(host.takeEvents(owner)).containsExactly(new Rejected(2, Cause.TOO_LARGE, ""), new Ended(1));
        assertThat(host.relay.nextDeadlineNanos()).isEqualTo(MonotonicTime.NO_DEADLINE);
    }

    @Test
    void entriesThatFindNoRoomTogetherAreSentApartAndInOrder() {
        Bytes together = Batches.batch().values(session, 2, "b", "c").values(session, 4, "d").bytes();
        List<Bytes> messages = List.of(values(1, "a"), together, values(5, "e"));
        messages.forEach(message -> host.submit(owner, message));

        List<Submit> again = afterNoRoomFor(host.takeSubmits().get(1));
        assertThat(again).map(Submit::entries)
                .containsExactly(values(1, "a"), values(2, "b", "c"), values(4, "d"), values(5, "e"));

        again.subList(0, 2).forEach(host::decide);
        List<Submit> rest = afterNoRoomFor(again.get(2));
        assertThat(rest).map(Submit::entries).containsExactly(values(4, "d"), values(5, "e"));

        rest.forEach(host::decide);
        assertThat(host.learner.outputs(RelayOutput.Reported.class).stream()
                .mapToLong(RelayOutput.Reported::freedBytes).sum())
                .isEqualTo(messages.stream().mapToLong(Bytes::length).sum());
        assertThat(host.takeEvents(owner)).containsExactly(new Placed(1, 1, 2, 0), new Placed(2, 2, 3, 0),
                new Placed(4, 1, 4, 0), new Placed(5, 1, 5, 0));
        assertThat(host.relay.nextDeadlineNanos()).isEqualTo(MonotonicTime.NO_DEADLINE);
    }

    @Test
    void aBlockOfSeveralValuesFitsTheSmallestQueue() {
        String value = "v".repeat(900);

        RelayedBlock block = RelayedBlock.read(values(1, value, value, value), 2_000, RelayedBlock.Gate.OPEN);

        assertThat(block).isNotNull();
        assertThat(block.entries)
                .isEqualTo(Batches.batch().values(session, 1, value, value).values(session, 3, value).bytes());
    }

    @Test
    void aLeaderThatStaysFullGetsFewSubmits() {
        EntryWriter entries = new EntryWriter(64);
        for (int number = 1; number <= 256; number++) {
            entries.encoded(values(number, "a"));
        }
        host.submit(owner, entries.take());

        List<Submit> submits = host.takeSubmits();
        for (int refusals = 0; refusals < 20; refusals++) {
            submits = afterNoRoomFor(submits.getFirst());
        }

        assertThat(submits).map(Submit::entries).hasSize(9).startsWith(values(1, "a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimeoutSplitsEntriesUnlessTheLeaderCouldHaveRefusedThem(boolean wentToTheLeader) {
        if (wentToTheLeader) {
            host.learner.from(host.learner.settings.layout().proposer(0), 9, new LeaderHint(0));
        }
        host.submit(owner, Batches.batch().values(session, 1, "a").values(session, 2, "b").bytes());
        assertThat(host.takeSubmits()).hasSize(1);

        host.learner.pass(150 * LearnerHarness.MILLIS);

        assertThat(host.takeSubmits()).hasSize(wentToTheLeader ? 1 : 2);
    }

    private List<Submit> afterNoRoomFor(Submit refused) {
        host.learner.from(host.learner.settings.layout().proposer(0), 9,
                new SubmitRefused(refused.attempt(), SubmitRefused.Reason.OVERLOADED, 0))
                .pass(50 * LearnerHarness.MILLIS);
        return host.takeSubmits();
    }

    @Test
    void entriesThatOutgrowASubmitByTheKeysOfALimitedTokenAreNotRead() {
        EntryWriter entries = new EntryWriter(ProtocolLimits.VALUE_BYTES_MAX);
        for (int number = 1; number <= 1_024; number++) {
            entries.keyedValue(session, number, Bytes.ofUtf8("k"), Bytes.wrap(new byte[16_350]));
        }
        Bytes message = entries.take();
        RelayedBlock.Gate limited = new RelayedBlock.Gate() {
            @Override
            public @Nullable String whyDenied(Bytes value, boolean hasKey) {
                return null;
            }

            @Override
            public Bytes keyFor(Bytes key, Bytes value) {
                return Bytes.ofUtf8("k".repeat(32));
            }
        };

        assertThat(RelayedBlock.read(message, 1 << 20, RelayedBlock.Gate.OPEN)).isNotNull();
        assertThat(RelayedBlock.read(message, 1 << 20, limited)).isNull();
    }

    @Test
    void randomClaimsAndEntriesThrowNothingLeaveNothingAndSpareOtherSessions() {
        Set<Class<?>> seen = new HashSet<>();
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            RelayHarness fuzzed = new RelayHarness(Levels.RELAYING);
            SessionId spared = fuzzed.open(RelayHarness.SECRET);
            SessionId own = fuzzed.open(OTHER_SECRET);
            for (int step = 0; step < 60; step++) {
                act(fuzzed, random.nextInt(10) == 0 ? spared : own, random);
            }
            for (int round = 0; round < 3; round++) {
                fuzzed.learner.now += 2_000 * LearnerHarness.MILLIS;
                fuzzed.learner.round();
                fuzzed.decideSubmits();
            }
            fuzzed.submit(1, Batches.batch().values(spared, 1, "a").bytes());
            fuzzed.decideSubmits();

            assertThat(fuzzed.takeEvents(1)).as("seed %d", seed)
                    .containsExactly(new Placed(1, 1, fuzzed.learner.delivered(), 0));
            assertThat(fuzzed.relay.nextDeadlineNanos()).as("seed %d", seed).isEqualTo(MonotonicTime.NO_DEADLINE);
            for (RelayOutput.Reported told : fuzzed.learner.outputs(RelayOutput.Reported.class)) {
                told.report().events().forEach(event -> seen.add(event.getClass()));
            }
        }
        assertThat(seen).containsExactlyInAnyOrder(SessionReport.Event.class.getPermittedSubclasses());
    }

    private static void act(RelayHarness at, SessionId named, SplittableRandom random) {
        List<SubmitRefused.Reason> reasons = List.of(SubmitRefused.Reason.values());
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> claimAtRandom(at, named, random);
            case 3, 4 -> at.decideSubmits();
            case 5 -> at.relay.release(random.nextLong(2, at.lastClaim() + 2));
            case 6 -> at.takeSubmits().forEach(submit -> at.learner.from(at.learner.settings.layout().proposer(0), 9,
                    new SubmitRefused(submit.attempt(),
                            reasons.get(random.nextInt(reasons.size())), 0)));
            default -> {
                RelayedBlock block = RelayedBlock.read(entries(named, random), 10,
                        (_, _) -> random.nextInt(40) == 0 ? "denied" : null);
                if (block != null) {
                    at.relay.submit(at.lastClaim(), block);
                }
            }
        }
        at.learner.now += random.nextInt(50) * LearnerHarness.MILLIS;
        at.learner.round();
    }

    private static void claimAtRandom(RelayHarness at, SessionId named, SplittableRandom random) {
        SessionId session = switch (random.nextInt(16)) {
            case 0, 1 -> null;
            case 2 -> new SessionId(named.instance() + random.nextInt(3), random.nextInt());
            default -> named;
        };
        var _ = at.claim(new SessionClaim(random.nextInt(16) == 0 ? new Digest(random.nextLong(), 4) : OTHER_SECRET,
                random.nextInt(16) == 0 ? new LogId(random.nextLong()) : LOG, session, counter(random),
                counter(random), random.nextBoolean()));
    }

    /** Returns a number that the reader of claims lets through. */
    private static long counter(SplittableRandom random) {
        return random.nextInt(16) == 0 ? random.nextLong(ProtocolLimits.INSTANCE_MAX)
                : Math.clamp(number(random), 0, ProtocolLimits.INSTANCE_MAX);
    }

    private static Bytes entries(SessionId named, SplittableRandom random) {
        Batches batch = Batches.batch();
        long number = number(random);
        for (int left = random.nextInt(4); left > 0; left--) {
            String value = "v".repeat(random.nextInt(30) == 0 ? 11 : random.nextInt(2));
            var _ = switch (random.nextInt(30)) {
                case 0 -> batch.close(named);
                case 1 -> batch.open(random.nextLong(), 1);
                case 2, 3, 4 -> batch.values(named, number(random), value, value);
                default -> random.nextBoolean() ? batch.values(named, number, value)
                        : batch.keyed(named, number, "k", value);
            };
            number++;
        }
        return Bytes.wrap(garbled(batch.bytes().toByteArray(), random));
    }

    private static long number(SplittableRandom random) {
        long[] edges =
                {-1, SessionClaim.WINDOW, ProtocolLimits.INSTANCE_MAX, Long.MAX_VALUE - ProtocolLimits.VALUES_MAX};
        return random.nextInt(10) == 0 ? edges[random.nextInt(edges.length)] : random.nextInt(4);
    }

    private static byte[] garbled(byte[] bytes, SplittableRandom random) {
        if (bytes.length > 0 && random.nextInt(4) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }
}
