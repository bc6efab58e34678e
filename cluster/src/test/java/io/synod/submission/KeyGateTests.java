package io.synod.submission;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyFindings.State;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.protocol.stream.Labels;
import io.synod.submission.SubmissionEffect.AppendEnded;
import io.synod.submission.SubmissionEffect.AskKeys;
import io.synod.submission.SubmissionEffect.Remind;
import io.synod.submission.SubmissionEffect.ValuesEnded;
import io.synod.submission.concurrent.HostPolicy;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rule U6: a key reaches the client only if the log's table is sure to judge it, or no index has it. */
class KeyGateTests {

    private static final LogId LOG = new LogId(7);
    private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Bytes PAID = Bytes.ofUtf8("paid");
    private static final ValueOutcome FIRST = new ValueOutcome.Decided(LOG, 5, 1);

    private record Due(long nanos, long number) {}

    private final class Learner implements StreamCalls {
        private final String name;
        private State state = State.SEARCHED;
        private @Nullable IOException failure;
        private boolean hangs;

        Learner(String name) {
            this.name = name;
        }

        @Override
        public AppendFindings check(LogId log, AtomicAppend append) {
            throw new AssertionError("no check is needed");
        }

        @Override
        public KeyFindings findKeys(List<Digest> keys) throws IOException {
            asked.add(keys.size());
            if (failure != null) {
                throw failure;
            }
            Map<Digest, KeyOriginal> found = new HashMap<>(state == State.SEARCHED ? index : Map.of());
            found.keySet().retainAll(keys);
            return KeyFindings.read(new KeyFindings(LOG, state, found).toBytes());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private final class NotingProducer implements Producer {
        @Override
        public Admission submit(List<Bytes> values, long atNanos) {
            values.forEach(value -> submitted.add(text(value)));
            return new Admission(null, submitted.size() - values.size() + 1L);
        }

        @Override
        public Admission submit(ValueKey key, Bytes value, long atNanos) {
            return submit(List.of(key.key()), atNanos);
        }

        @Override
        public boolean expectLog(LogId log) {
            return true;
        }

        @Override
        public long nextIn(LogId log) {
            return 0;
        }
    }

    private final Map<Digest, KeyOriginal> index = new HashMap<>();
    private final List<Learner> learners = List.of(new Learner("a"), new Learner("b"), new Learner("c"));
    private final SubmissionMachine machine = new SubmissionMachine(new NotingProducer(), DEADLINE_NANOS, () -> LOG,
            () -> learners, new SplittableRandom(1));
    private final PriorityQueue<Due> reminders = new PriorityQueue<>(Comparator.comparingLong(Due::nanos));
    /** The key of each value that the client has taken, or the value if it has no key. */
    private final List<String> submitted = new ArrayList<>();
    /** How many keys each question had. */
    private final List<Integer> asked = new ArrayList<>();
    private final List<SubmissionEffect> told = new ArrayList<>();
    private long nowNanos;

    private static String text(Bytes bytes) {
        return new String(bytes.toByteArray(), StandardCharsets.UTF_8);
    }

    private void remember(ValueKey key) {
        index.put(key.digest(), new KeyOriginal(5, 1, key.value().essence()));
    }

    private static ValueKey paid(String key) {
        return ValueKey.of(Bytes.ofUtf8(key), PAID);
    }

    private void pay(String... keys) {
        machine.submit(keys[0], Stream.of(keys).map(_ -> PAID).toList(),
                Stream.of(keys).map(KeyGateTests::paid).toList(), nowNanos);
    }

    private void submitWithoutKey(String value) {
        machine.submit(value, List.of(Bytes.ofUtf8(value)), null, nowNanos);
        machine.flush(nowNanos);
    }

    /** Lets time pass, in which each learner that does not hang answers at once. */
    private void run(long nanos) {
        long endNanos = nowNanos + nanos;
        runEffects();
        while (!reminders.isEmpty() && reminders.element().nanos <= endNanos) {
            Due due = reminders.remove();
            nowNanos = due.nanos;
            machine.onReminder(due.number, nowNanos);
            runEffects();
        }
        nowNanos = endNanos;
    }

    private void runEffects() {
        for (SubmissionEffect effect = machine.nextEffect(); effect != null; effect = machine.nextEffect()) {
            if (effect instanceof Remind remind) {
                reminders.add(new Due(nowNanos + remind.afterNanos(), remind.number()));
            } else if (!(effect instanceof AskKeys ask)) {
                told.add(effect);
            } else if (!((Learner) ask.learner()).hangs) {
                machine.onAnswer(ask.number(), StreamCalls.ask(ask), nowNanos);
            }
        }
        machine.flush(nowNanos);
    }

    private void letAllSay(State state) {
        learners.forEach(learner -> learner.state = state);
    }

    private ValueOutcome.Refused onlyRefusal() {
        assertThat(told).hasSize(1);
        return (ValueOutcome.Refused) ((ValuesEnded) told.getFirst()).outcome();
    }

    @Test
    void anOldKeyGetsItsOutcomeFromTheIndexAndTheOtherValuesKeepTheirOrder() {
        remember(paid("old"));
        remember(ValueKey.of(Bytes.ofUtf8("taken"), Bytes.ofUtf8("another")));

        submitWithoutKey("before");
        pay("new", "old", "taken");
        submitWithoutKey("between");
        pay("newer");
        assertThat(submitted).containsExactly("before");
        run(0);

        assertThat(submitted).containsExactly("before", "new", "between", "newer");
        assertThat(told).containsExactly(new ValuesEnded("new", 1, 1, FIRST),
                new ValuesEnded("new", 2, 1, new ValueOutcome.Refused(RefusalReason.KEY_OF_ANOTHER_VALUE)));
    }

    @Test
    void anAppendUnderAnOldKeyIsNotSubmitted() {
        EncodedAppend append = EncodedAppend.of(
                AtomicAppend.of(true, List.of(new AtomicAppend.Value(Labels.NONE, PAID)), List.of(), List.of()),
                Bytes.ofUtf8("old"), LOG);
        remember(append.key());

        machine.append("repeat", append, nowNanos);
        run(0);

        assertThat(submitted).isEmpty();
        assertThat(told).containsExactly(new AppendEnded("repeat", new AppendOutcome.Submitted(FIRST)));
    }

    @Test
    void waitingCallsShareQuestionsOfALimitedSize() {
        remember(paid("4999"));

        pay("first");
        pay(IntStream.range(0, 5_000).mapToObj(String::valueOf).toArray(String[]::new));
        pay("last");
        run(0);

        assertThat(asked).containsExactly(1, KeyFindings.QUESTION_KEYS_MAX, 5_001 - KeyFindings.QUESTION_KEYS_MAX);
        assertThat(submitted).hasSize(5_001).endsWith("4998", "last");
    }

    @Test
    void whileTheTableSufficesOnlyTheFirstKeyWaitsAndAnIdleClientAsksNothing() {
        letAllSay(State.NEEDLESS);
        pay("first");
        for (int second = 0; second < 30; second++) {
            run(TimeUnit.SECONDS.toNanos(1));
            pay("key-" + second);
            assertThat(submitted).endsWith("key-" + second);
        }

        run(KeyGate.ASK_AHEAD_NANOS + KeyGate.TICK_NANOS + HostPolicy.WAIT_NANOS_MIN);
        assertThat(reminders).isEmpty();
    }

    @Test
    void aTableThatHasSufficedIsNotTrustedOnceTheLearnersFallSilent() {
        letAllSay(State.NEEDLESS);
        pay("first");
        run(0);
        learners.forEach(learner -> learner.failure = new IOException("it is down"));
        run(KeyFindings.FRESH_NANOS);

        pay("second");
        run(DEADLINE_NANOS - KeyGate.TICK_NANOS);
        assertThat(told).isEmpty();
        run(2 * KeyGate.TICK_NANOS);

        assertThat(onlyRefusal().reason()).isEqualTo(RefusalReason.NOT_SENT);
        assertThat(onlyRefusal().detail()).contains("it is down", "HTTP port");
        assertThat(submitted).containsExactly("first");
    }

    @Test
    void aValueWithoutAKeyWaitsOnlyBrieflyBehindAKeyAndDoesNotOvertakeIt() {
        letAllSay(State.BEHIND);
        pay("before");
        submitWithoutKey("plain");
        pay("after");
        run(KeyGate.HOLD_UP_NANOS_MAX);
        assertThat(onlyRefusal().reason()).isEqualTo(RefusalReason.NOT_SENT);

        letAllSay(State.SEARCHED);
        run(KeyGate.TICK_NANOS);
        assertThat(submitted).containsExactly("plain", "after");
    }

    @Test
    void aKeyWaitsForAnIndexThatIsBeingMade() {
        remember(paid("old"));
        letAllSay(State.BEHIND);
        pay("old");
        run(DEADLINE_NANOS / 2);

        learners.getLast().state = State.SEARCHED;
        run(KeyGate.TICK_NANOS);

        assertThat(told).containsExactly(new ValuesEnded("old", 0, 1, FIRST));
        assertThat(submitted).isEmpty();
    }

    @Test
    void aLearnerThatHangsDelaysOnlyOneLookup() {
        learners.getFirst().hangs = true;
        for (int key = 0; key < 30; key++) {
            pay("key-" + key);
            run(0);
            run(submitted.size() > key ? 0 : HostPolicy.WAIT_NANOS_MIN);
        }

        assertThat(submitted).hasSize(30);
        assertThat(nowNanos).isEqualTo(HostPolicy.WAIT_NANOS_MIN);
    }

    @Test
    void keysAreRefusedAtTheDeadlineWhileAllLearnersHang() {
        learners.forEach(learner -> learner.hangs = true);
        pay("key");
        run(DEADLINE_NANOS);

        assertThat(onlyRefusal().reason()).isEqualTo(RefusalReason.NOT_SENT);
    }

    @Test
    void aTokenThatAllLearnersRefuseFailsAtOnce() {
        learners.forEach(learner -> learner.failure = new StreamCalls.DeniedException("it answers 403"));
        pay("key");
        run(0);

        assertThat(onlyRefusal().reason()).isEqualTo(RefusalReason.DENIED);
        assertThat(onlyRefusal().detail()).contains("403", "a token that may read the whole log");
    }

    @Test
    void theTableAloneJudgesOnlyIfEveryLearnerSaysThatItHasNoIndex() {
        letAllSay(State.NO_INDEX);
        learners.getLast().failure = new IOException("it is down");
        pay("key");
        run(DEADLINE_NANOS / 2);
        assertThat(submitted).isEmpty();

        learners.getLast().failure = null;
        run(KeyGate.TICK_NANOS);
        assertThat(submitted).containsExactly("key");
    }

    @Test
    void atAServiceValuesWithoutKeysDoNotWait() {
        machine.letCallsWithoutKeysOvertake();
        pay("key");
        submitWithoutKey("plain");

        assertThat(submitted).containsExactly("plain");
    }

    @Test
    void theEndOfTheNodeRefusesWhatWaits() {
        pay("key");
        submitWithoutKey("plain");
        machine.onNodeEnded("closed");
        run(0);

        ValueOutcome refused = new ValueOutcome.Refused(RefusalReason.NOT_RUNNING, "closed");
        assertThat(told).containsExactly(new ValuesEnded("key", 0, 1, refused),
                new ValuesEnded("plain", 0, 1, refused));
        assertThat(submitted).isEmpty();
    }
}
