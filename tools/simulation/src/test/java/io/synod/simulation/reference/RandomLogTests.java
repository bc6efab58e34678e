package io.synod.simulation.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.output.LearnerOutput;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.SessionEnded;
import io.synod.learner.output.SessionNeedsRenewal;
import io.synod.learner.output.SessionOpened;
import io.synod.learner.output.ValueRun;
import io.synod.learner.output.ValuesBuffered;
import io.synod.learner.session.ClientSessions;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerRules;
import io.synod.learner.state.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the sessions and snapshots of a learner against the reference, on logs that no sound client would write. */
class RandomLogTests {

    private static final LogId LOG = new LogId(77);
    private static final int LOGS = 300;
    private static final int INSTANCES = 60;

    @Test
    void itIsWhatValueByValueReckoningSays() {
        int[] delivered = {0};
        for (int seed = 0; seed < 3_000; seed++) {
            RandomLog log = new RandomLog(new SplittableRandom(seed));
            SessionTable checked = SessionTable.ofLog(SessionLimits.DEFAULT, new LearnerRules());
            for (long instance = 1; instance <= 60; instance++) {
                Bytes batch = log.next(instance);
                List<String> expected = expected(log.delivered);
                assertThat(texts(checked.apply(instance, batch)))
                        .as("seed %d instance %d", seed, instance)
                        .isEqualTo(expected);
                delivered[0] += expected.size();
            }
        }
        assertThat(delivered[0]).isGreaterThan(20_000);
    }

    @Test
    void aClientsLearnerTakesAsDeliveredOnlyWhatALearnerThatKnowsTheTableDelivers() {
        int delivered = 0;
        int lost = 0;
        int renewals = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            RandomLog log = new RandomLog(new SplittableRandom(seed));
            ClientSessions own = new ClientSessions(log.limits, new LearnerRules());
            List<SessionId> mine = new ArrayList<>();
            int startsAt = 1 + seed % 20;
            for (long instance = 1; instance <= 60; instance++) {
                if (instance == startsAt) {
                    for (long nonce = 0; nonce < 3; nonce++) {
                        own.expectNonce(nonce, -nonce);
                    }
                }
                Bytes batch = log.next(instance);
                List<String> all = expected(log.delivered);
                if (instance < startsAt) {
                    continue;
                }
                List<String> taken = texts(own.apply(instance, batch));
                for (LearnerOutput event : own.events()) {
                    switch (event) {
                        case SessionOpened opened -> mine.add(opened.session());
                        case SessionEnded ended -> {
                            lost += ended.certain() ? 0 : 1;
                            assertThat(mine.remove(ended.session())).isTrue();
                        }
                        case SessionNeedsRenewal _ -> renewals++;
                        case ValuesBuffered _ -> {}
                        default -> throw new AssertionError(event);
                    }
                }
                // Without the index, which a client's learner knows only at times, and then rightly; and of values with
                // a key it knows that their turn came.
                List<String> allNumbers = Stream.of(all, expected(log.reference.passedOver())).flatMap(List::stream)
                        .map(RandomLogTests::withoutIndex).toList();
                for (String text : taken) {
                    assertThat(text.contains("@-1=") ? allNumbers : all)
                            .as("seed %d instance %d", seed, instance)
                            .contains(text.contains("@-1=") ? withoutIndex(text) : text);
                }
                delivered += taken.size();
            }
        }
        assertThat(delivered).isGreaterThan(2_000);
        assertThat(lost).isGreaterThan(100);
        assertThat(renewals).isGreaterThan(100);
    }

    private static String withoutIndex(String text) {
        return text.replaceAll("@-?\\d+", "");
    }

    private static List<Bytes> randomLog(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        RandomLog log = new RandomLog(random);
        List<Bytes> batches = new ArrayList<>();
        for (long instance = 1; instance <= INSTANCES; instance++) {
            batches.add(log.next(instance));
        }
        return batches;
    }

    private static List<ValueRun> apply(LogState state, List<Bytes> batches, long instance) {
        Bytes batch = batches.get((int) instance - 1);
        return state.apply(instance, batch.checksum(), batch);
    }

    /** S8: what was delivered is known to every learner that begins with the snapshot. */
    @Test
    void s8AStateHandedOverAtAnyInstanceDeliversWhatTheOriginalDoes() {
        int handedOver = 0;
        for (long seed = 0; seed < LOGS; seed++) {
            List<Bytes> batches = randomLog(seed);
            LogState original = LogState.empty();
            List<LogState> others = new ArrayList<>();
            for (long instance = 1; instance <= INSTANCES; instance++) {
                List<String> delivered = texts(apply(original, batches, instance));
                for (LogState other : others) {
                    assertThat(texts(apply(other, batches, instance)))
                            .as("seed %s, instance %s", seed, instance)
                            .isEqualTo(delivered);
                }
                if (instance % 7 == seed % 7) {
                    others.add(LogState.of(original.snapshot(LOG)));
                    handedOver++;
                }
            }
            for (LogState other : others) {
                assertThat(other.snapshot(LOG)).isEqualTo(original.snapshot(LOG));
            }
        }
        assertThat(handedOver).isGreaterThan(LOGS * 8);
    }

    @Test
    void aSnapshotIsNoLongerThanForetold() {
        for (long seed = 0; seed < LOGS; seed++) {
            List<Bytes> batches = randomLog(seed);
            LogState state = LogState.empty();
            for (long instance = 1; instance <= INSTANCES; instance++) {
                apply(state, batches, instance);
                assertThat(state.snapshot(LOG).length()).isLessThanOrEqualTo((int) state.snapshotBytesMax());
            }
        }
    }

    /** What comes from a peer is judged: whatever its bytes are, it is refused in one way. */
    @Test
    void aSnapshotThatIsCutOrGarbledIsRefusedOrRead() {
        List<Bytes> batches = randomLog(11);
        LogState state = LogState.empty();
        for (long instance = 1; instance <= INSTANCES; instance++) {
            apply(state, batches, instance);
        }
        byte[] whole = state.snapshot(LOG).state().toByteArray();
        for (int length = 0; length < whole.length; length++) {
            Bytes cut = Bytes.wrap(whole, 0, length);
            assertThatThrownBy(() -> LogState.of(new LearnerSnapshot(INSTANCES, LOG, cut)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        SplittableRandom random = new SplittableRandom(3);
        for (int i = 0; i < 2_000; i++) {
            byte[] garbled = whole.clone();
            garbled[random.nextInt(garbled.length)] = (byte) random.nextInt();
            try {
                LogState.of(new LearnerSnapshot(INSTANCES, LOG, Bytes.wrap(garbled)));
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
    }

    private static List<String> expected(List<ReferenceSessions.Delivery> deliveries) {
        List<String> texts = new ArrayList<>();
        for (ReferenceSessions.Delivery one : deliveries) {
            texts.add(one.session() + "#" + one.number() + "@" + texts.size() + "=" + one.value().utf8());
        }
        return texts;
    }

    /** Each value as "session#number@index=text". */
    private static List<String> texts(List<ValueRun> runs) {
        List<String> texts = new ArrayList<>();
        for (ValueRun run : runs) {
            int i = 0;
            for (Bytes value : run.values()) {
                int index = run.firstIndex() == ValueRun.INDEX_UNKNOWN ? ValueRun.INDEX_UNKNOWN : run.firstIndex() + i;
                texts.add(run.session() + "#" + (run.firstNumber() + i) + "@" + index + "=" + value.utf8());
                i++;
            }
            assertThat(i).isEqualTo(run.count());
        }
        return texts;
    }
}
