package io.synod.learner.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.learner.Batches;
import io.synod.learner.LearnerHarness;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.learner.state.LogState;
import io.synod.learner.state.SnapshotWriter;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.AtomicAppend.Condition;
import io.synod.protocol.stream.AtomicAppend.Move;
import io.synod.protocol.stream.Garbling;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamLimits;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What a learner makes of appends in the decided log, and how its snapshots keep streams and consumers (rules T1 to T5,
 * T11, T12).
 */
class AppendsInTheLogTests {

    private static final SessionId SESSION = new SessionId(2, 0);
    private static final LogPosition READ = new LogPosition(3, 0);
    private static final long MILLIS = 1_000;

    /** The state after {@link #writeThreeStreamsAndMoveAConsumer}, line by line as {@code SnapshotCodec} draws it. */
    private static final Bytes FORMAT_5 = Bytes.wrap(HexFormat.of().parseHex("""
            00000005
            03 03 0000000000000000
            0000000000000003 50523db0218fcda7
            00000000
            00000004 00000002 00000000000003e8 00000002
            00000001 0000000000000002 00000000 0000000000000001 ffffffffffffffff 00000002 0000000000000002
                0000000000000003 0000000000000000 00000000
            00000001 8254c329a92850f6d539dd376f4816ee d3286c5cf4fe170423674216cde262a4 0000000000000003 00000000
                0000000000000003
            0000000000000003 00000000
            00000001 01 63 0000000000000003 00000000 00000000000003e8
            00000002 02f590758a6d2936 0000000000000003 00000001 b4dc9bd462de412b 0000000000000003 00000002
            """.replaceAll("\\s", "")));

    private LogState state = begun(true);

    /** Returns a log of two instances that remembers two streams, with a session whose window is two. */
    private static LogState begun(boolean hasStreams) {
        LogState begun = LogState.empty();
        EntryWriter first = new EntryWriter(64).genesis(new LogEntry.Genesis(new SessionLimits(4, 2, 1_000, 2)));
        for (Bytes batch : List.of((hasStreams ? first.levelMark() : first).take(),
                Batches.batch().open(1, 2).bytes())) {
            begun.apply(begun.position() + 1, batch.checksum(), batch);
        }
        return begun;
    }

    /** Returns an append with a value for each of some streams, which is that stream's name. */
    private static AtomicAppend append(boolean hasKey, List<Move> moves, List<Condition> conditions,
            String... streams) {
        return AtomicAppend.of(hasKey, Stream.of(streams)
                .map(stream -> new AtomicAppend.Value(new Labels(List.of(stream), Map.of()), Bytes.ofUtf8(stream)))
                .toList(), moves, conditions);
    }

    private static List<Condition> unchanged(String stream, LogPosition since) {
        return List.of(new Condition(stream, since));
    }

    private static List<Move> created(String consumer) {
        return List.of(new Move(consumer, LogPosition.NOWHERE, READ));
    }

    private List<String> decide(long number, AtomicAppend append) {
        return decide(number, append.toBytes());
    }

    private List<String> decide(long number, Bytes value) {
        return apply(
                new EntryWriter(64).keyedValue(SESSION, number, Bytes.ofUtf8("k"), value).timestamp(MILLIS).take());
    }

    private List<String> decideWithoutKey(long number, Bytes value) {
        return apply(new EntryWriter(64).beginValues(SESSION, number).value(value).endValues().take());
    }

    /** Returns what the next instance delivers, each value as "index=text". */
    private List<String> apply(Bytes batch) {
        List<String> texts = new ArrayList<>();
        for (ValueRun run : state.apply(state.position() + 1, batch.checksum(), batch)) {
            int index = run.firstIndex();
            for (Bytes value : run.values()) {
                LabeledValue labeled = LabeledValue.of(value);
                texts.add(index++ + "=" + (labeled == null ? "plain" : labeled.value().utf8()));
            }
        }
        return texts;
    }

    private LearnerSnapshot snapshot() {
        return state.snapshot(LearnerHarness.LOG);
    }

    private void writeThreeStreamsAndMoveAConsumer() {
        assertThat(decide(1, append(true, created("c"), List.of(), "x", "y", "z"))).hasSize(3);
    }

    @Test
    void t1AnAppendIsJudgedInItsTurnAndNotWhenItArrives() {
        assertThat(decide(1, append(false, List.of(), List.of(), "a"))).containsExactly("0=a");
        assertThat(decide(3, append(false, List.of(), unchanged("b", READ), "late"))).isEmpty();
        assertThat(decideWithoutKey(2, new Labels(List.of("b"), Map.of()).attachTo(Bytes.ofUtf8("b"))))
                .containsExactly("0=b");
        assertThat(state.sessions().verdicts().find(SESSION, 3))
                .isEqualTo(new AppendVerdicts.Verdict(new LogPosition(5, 1), false));
    }

    @Test
    void t2AnAppendIsDeliveredWholeThoughTheWindowIsSmaller() {
        assertThat(decide(2, append(false, List.of(), List.of(), "b", "c", "d"))).isEmpty();
        assertThat(decide(1, append(false, List.of(), List.of(), "a"))).containsExactly("0=a", "1=b", "2=c", "3=d");
    }

    @Test
    void t3ARefusedAppendMovesNothingAndUsesItsNumberButNotItsKey() {
        decide(1, append(false, List.of(), List.of(), "a"));
        assertThat(decide(2, append(true, created("c"), unchanged("a", READ), "b"))).isEmpty();
        assertThat(state.consumers()).isEmpty();
        assertThat(decide(2, append(true, List.of(), List.of(), "again"))).isEmpty();
        assertThat(decide(3, append(true, List.of(), List.of(), "other"))).containsExactly("0=other");
    }

    @Test
    void t4ARepeatIsNoConflictThoughItsOwnValuesBreakItsCondition() {
        AtomicAppend append = append(true, created("c"), unchanged("a", READ), "a");
        assertThat(decide(1, append)).containsExactly("0=a");
        assertThat(decide(2, append)).isEmpty();
        assertThat(decide(3, append.withConditions(List.of()))).isEmpty();
        assertThat(state.sessions().verdicts().find(SESSION, 2)).isNull();
        assertThat(state.sessions().counters().duplicates).isEqualTo(2);
    }

    @Test
    void t4BelowLevel4ALearnerRemembersTheBytesAsEarlierReleasesDo() {
        AtomicAppend traced = AtomicAppend.of(true,
                List.of(new AtomicAppend.Value(new Labels(List.of(), Map.of("traceparent", "1")), Bytes.ofUtf8("a"))),
                List.of(), List.of());
        decide(1, traced);

        assertThat(state.sessions().keys().all()).singleElement()
                .satisfies(key -> assertThat(key.value).isEqualTo(Digest.of(traced.toBytes())));
    }

    @Test
    void t5AValueBeforeTheFirstAppendOfTheLogStillBreaksACondition() {
        decideWithoutKey(1, new Labels(List.of("a"), Map.of()).attachTo(Bytes.ofUtf8("a")));
        assertThat(decide(2, append(false, List.of(), unchanged("a", READ), "b"))).isEmpty();
        assertThat(decide(3, append(false, List.of(), unchanged("a", new LogPosition(5, 0)), "b")))
                .containsExactly("0=b");
    }

    @Test
    void t12BelowTheLevelOfStreamsNothingIsJudged() {
        state = begun(false);
        Bytes append = append(false, created("c"), List.of(), "a", "b").toBytes();
        assertThat(apply(new EntryWriter(64).keyedValue(SESSION, 1, Bytes.ofUtf8("k"), append).take()))
                .containsExactly("0=plain");
        assertThat(state.consumers()).isEmpty();
        assertThat(snapshot().state().intAt(0)).isEqualTo(3);
    }

    @Test
    void snapshotsKeepTheirFormatUntilTheFirstAppend() {
        decideWithoutKey(1, new Labels(List.of("a"), Map.of()).attachTo(Bytes.ofUtf8("a")));
        assertThat(snapshot().state().intAt(0)).isEqualTo(4);
        decide(2, append(false, List.of(), List.of()));
        assertThat(snapshot().state().intAt(0)).isEqualTo(5);
    }

    @Test
    void t11Format5IsWrittenAsItIsStored() {
        writeThreeStreamsAndMoveAConsumer();
        assertThat(HexFormat.of().formatHex(snapshot().state().toByteArray()))
                .isEqualTo(HexFormat.of().formatHex(FORMAT_5.toByteArray()));
    }

    @Test
    void t11AStoredSnapshotOfFormat5HasTableFloorAndConsumers() {
        state = LogState.of(new LearnerSnapshot(3, LearnerHarness.LOG, FORMAT_5));
        assertThat(snapshot().state()).isEqualTo(FORMAT_5);
        assertThat(state.consumers()).map(one -> new ConsumerPosition(one.name(), one.position(), one.movedMillis()))
                .containsExactly(new ConsumerPosition("c", READ, MILLIS));
        assertThat(decide(2, append(false, List.of(), unchanged("x", READ), "below the floor"))).isEmpty();
        assertThat(decide(3, append(false, List.of(), unchanged("z", new LogPosition(3, 2)), "changed"))).isEmpty();
        assertThat(decide(4, append(false, List.of(), unchanged("x", new LogPosition(3, 1)), "x")))
                .containsExactly("0=x");
    }

    @Test
    void aSnapshotOfFormat5ThatIsCutOrGarbledIsRefusedOrRead() {
        for (int length = 0; length < FORMAT_5.length(); length++) {
            LearnerSnapshot cut = new LearnerSnapshot(3, LearnerHarness.LOG, FORMAT_5.slice(0, length));
            assertThatIllegalArgumentException().isThrownBy(() -> LogState.of(cut));
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 5_000; i++) {
            try {
                state = LogState.of(new LearnerSnapshot(3, LearnerHarness.LOG, Garbling.of(FORMAT_5, random)));
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
    }

    @Test
    void aSnapshotOfAllConsumersWithTheLongestNamesIsTheSameInSlicesAndNoLongerThanForetold() {
        for (int i = 0; i < StreamLimits.CONSUMERS_MAX / StreamLimits.MOVES_MAX; i++) {
            List<Move> moves = IntStream.range(i * StreamLimits.MOVES_MAX, (i + 1) * StreamLimits.MOVES_MAX)
                    .mapToObj(n -> new Move("c".repeat(251) + (1_000 + n), LogPosition.NOWHERE, READ)).toList();
            decide(i + 1, append(false, moves, List.of(), "s" + i));
        }
        LearnerSnapshot whole = snapshot();
        SnapshotWriter writer = state.beginSnapshot();
        int slices = 1;
        while (!writer.write(1)) {
            slices++;
        }
        assertThat(slices).isGreaterThan(3);
        assertThat(writer.snapshot(state.position(), LearnerHarness.LOG)).isEqualTo(whole);
        assertThat(whole.length()).isLessThanOrEqualTo((int) state.snapshotBytesMax());
        assertThat(LogState.of(whole).consumers()).hasSize(StreamLimits.CONSUMERS_MAX).isEqualTo(state.consumers());
    }

    @Test
    void garbledAppendsAndLabelsInTheLogLeaveAStateThatASnapshotKeeps() {
        AtomicAppend append = append(false, created("consumer"), unchanged("a", new LogPosition(1_000, 0)), "a", "b");
        SplittableRandom random = new SplittableRandom(1);
        int moved = 0;
        for (int log = 0; log < 2_000; log++) {
            state = begun(true);
            for (int number = 1; number <= 6; number += 2) {
                decide(number, Garbling.of(append.toBytes(), random));
                decideWithoutKey(number + 1,
                        Garbling.of(random.nextBoolean() ? append.value(0) : append.toBytes(), random));
            }
            LogState restored = LogState.of(snapshot());
            assertThat(restored.snapshot(LearnerHarness.LOG)).isEqualTo(snapshot());
            assertThat(restored.consumers()).isEqualTo(state.consumers());
            moved += state.consumers().isEmpty() ? 0 : 1;
        }
        assertThat(moved).isBetween(100, 1_900);
    }
}
