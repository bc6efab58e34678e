package io.synod.submission;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.Client;
import io.synod.client.ClientSettings;
import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.ClientOutput;
import io.synod.client.output.EnvelopesNeeded;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.Quorums;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AppendFindings.Finding;
import io.synod.protocol.stream.AppendFindings.Kind;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.AtomicAppend.Condition;
import io.synod.protocol.stream.AtomicAppend.Move;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.SubmissionEffect.Answered;
import io.synod.submission.SubmissionEffect.AppendEnded;
import io.synod.submission.SubmissionEffect.Ask;
import io.synod.submission.SubmissionEffect.AskCheck;
import io.synod.submission.SubmissionEffect.Remind;
import io.synod.submission.SubmissionEffect.Validated;
import io.synod.submission.SubmissionEffect.ValuesEnded;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.AppendOutcome.Conflict;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The tests host the machine with a client and no thread, and give the client's outputs themselves. */
class SubmissionMachineTests {

    private static final LogId LOG = new LogId(7);
    private static final long DEADLINE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final LogPosition READ = new LogPosition(3, 0);
    private static final LogPosition LATER = new LogPosition(9, 1);
    private static final Bytes KEY = Bytes.ofUtf8("k");
    private static final ValueOutcome DECIDED = new ValueOutcome.Decided(LogId.UNKNOWN, 9, 1);
    private static final ValueOutcome CONFLICT = new ValueOutcome.Refused(RefusalReason.CONFLICT);
    private static final AppendOutcome HELD = new AppendOutcome.Submitted(DECIDED);
    private static final AppendOutcome CHANGED =
            new AppendOutcome.Conflicting(LOG, List.of(new Conflict(false, "s", READ, LATER)));

    private static final class FakeLearner implements StreamCalls {
        private boolean isSilent;
        private Kind kind = Kind.UNCHANGED;
        private LogPosition consumer = LogPosition.NOWHERE;
        private int consumerCount;
        private int checksAsked;
        /** The streams whose finding is not {@link #kind}. */
        private final Map<String, Kind> kinds = new HashMap<>();
        private long next = Long.MAX_VALUE;

        @Override
        public AppendFindings check(LogId log, AtomicAppend append) throws IOException, ImpossibleException {
            requireAnswer();
            if (log.isKnown() && !log.equals(LOG)) {
                throw new ImpossibleException(Obstacle.OTHER_LOG, "of another log");
            }
            if (append.positionBeyond(next) != null) {
                throw new ImpossibleException(Obstacle.BEYOND_THE_END, "beyond the end");
            }
            checksAsked++;
            if (append.moves().isEmpty()) {
                assertThat(AtomicAppend.read(append.toBytes())).isNotNull();
                return new AppendFindings(LOG, append.conditions().stream()
                        .map(one -> new Finding(kinds.getOrDefault(one.stream(), kind), LATER)).toList(), List.of(), 0);
            }
            return new AppendFindings(LOG, List.of(new Finding(kind, LATER)), List.of(consumer), consumerCount);
        }

        private void requireAnswer() throws IOException {
            if (isSilent) {
                throw new IOException("no answer");
            }
        }

        @Override
        public String toString() {
            return "learner 0";
        }
    }

    private final FakeLearner learner = new FakeLearner();
    private final List<FakeLearner> learners = new ArrayList<>(List.of(learner));
    private final Client client = new Client(
            ClientSettings.of(new ClusterLayout(1, 1, 1, false), Quorums.majority(1)), new SplittableRandom(1));
    private LogId presentLog = LOG;
    private LogId logOfPositions = LOG;
    private final LogId formerLog = new LogId(6);
    private long seenUpTo = READ.instance();
    private long nowNanos;
    private SubmissionMachine machine = machine(new SubmissionRules());

    private SubmissionMachine machine(SubmissionRules rules) {
        return new SubmissionMachine(new SeeingProducer(), DEADLINE_NANOS, () -> presentLog, () -> learners,
                new SplittableRandom(2), rules);
    }

    /** The client has no cluster, so the test says how far the client has seen the log. */
    private final class SeeingProducer implements Producer {
        private final Producer producer = Producer.of(client, 0);

        @Override
        public Admission submit(List<Bytes> values, long atNanos) {
            return producer.submit(values, atNanos);
        }

        @Override
        public Admission submit(ValueKey key, Bytes value, long atNanos) {
            return producer.submit(key, value, atNanos);
        }

        @Override
        public boolean expectLog(LogId log) {
            return !log.equals(formerLog) && producer.expectLog(log);
        }

        /** {@link KeyGateTests} has the lookups of keys. */
        @Override
        public boolean isRelayed() {
            return true;
        }

        @Override
        public long nextIn(LogId log) {
            return log.equals(LOG) ? seenUpTo : 0;
        }

        @Override
        public void enableCatchUp() {
            client.enableCatchUp();
        }

        @Override
        public void onEnvelopes(EnvelopesNeeded request, EnvelopePage page) {
            client.onEnvelopes(request, page);
        }

        @Override
        public void onNoEnvelopes(EnvelopesNeeded request, String why) {
            client.onNoEnvelopes(request, why);
        }
    }

    private List<SubmissionEffect> effects() {
        List<SubmissionEffect> all = new ArrayList<>();
        for (SubmissionEffect effect = machine.nextEffect(); effect != null; effect = machine.nextEffect()) {
            all.add(effect);
        }
        return all;
    }

    /** Has the learners answer all questions, and returns the other effects. */
    private List<SubmissionEffect> effectsAfterAnswers() {
        List<SubmissionEffect> others = new ArrayList<>();
        for (SubmissionEffect effect = machine.nextEffect(); effect != null; effect = machine.nextEffect()) {
            if (effect instanceof Ask ask) {
                machine.onAnswer(ask.number(), StreamCalls.ask(ask), nowNanos);
            } else if (!(effect instanceof Remind)) {
                others.add(effect);
            }
        }
        return others;
    }

    /** Returns how many values the client has taken, which is also the serial of the last one. */
    private long taken() {
        return client.view(nowNanos).counts().submitted();
    }

    private void give(long serial, ValueOutcome outcome) {
        machine.onOutput(switch (outcome) {
            case ValueOutcome.Decided at ->
                    new ClientOutput.Decided(0, serial, 1, at.log(), at.instance(), at.index(), 0);
            case ValueOutcome.Refused refused -> new ClientOutput.Refused(0, serial, 1, refused.reason());
            case ValueOutcome.Unknown in -> new ClientOutput.Unknown(0, serial, 1, in.session(), in.number());
            case ValueOutcome.NodeFailed _ -> throw new AssertionError("a client has no such output");
        }, nowNanos);
    }

    /** Returns an append with one condition and one move. */
    private EncodedAppend append(@Nullable Bytes key) {
        return EncodedAppend.of(AtomicAppend.of(key != null, List.of(new AtomicAppend.Value(Labels.NONE, KEY)),
                List.of(new Move("c", LogPosition.NOWHERE, READ)), List.of(new Condition("s", READ))), key,
                logOfPositions);
    }

    /** Validates and submits an append. It must make as many attempts as there are outcomes to give. */
    private AppendOutcome submit(@Nullable Bytes key, ValueOutcome... outcomes) {
        long serial = taken();
        machine.validate("a", append(key), nowNanos);
        List<SubmissionEffect> told = effectsAfterAnswers();
        if (told.getFirst() instanceof Validated validated) {
            machine.append("a", append(key).in(validated.log()), nowNanos);
            told = effects();
        }
        for (ValueOutcome outcome : outcomes) {
            assertThat(told).isEmpty();
            assertThat(taken()).isEqualTo(++serial);
            give(serial, outcome);
            told = effectsAfterAnswers();
        }
        assertThat(taken()).isEqualTo(serial);
        assertThat(told).hasSize(1);
        return told.getFirst() instanceof Answered(_, LearnerAnswer.Denied denied) ? denied.outcome()
                : ((AppendEnded) told.getFirst()).outcome();
    }

    private void submitWithKey(String caller, String value) {
        machine.submit(caller, List.of(Bytes.ofUtf8(value)), List.of(ValueKey.of(KEY, Bytes.ofUtf8(value))), nowNanos);
    }

    @Test
    void valuesAndAppendsReachTheClientInTheOrderOfTheCalls() {
        machine.submit("a", List.of(KEY, KEY), null, nowNanos);
        machine.append("b", append(null), nowNanos);
        machine.submit("c", List.of(KEY), null, nowNanos);
        machine.flush(nowNanos);
        give(3, DECIDED);
        machine.onOutput(new ClientOutput.Decided(0, 1, 2, LogId.UNKNOWN, 9, 1, 0), nowNanos);
        give(4, DECIDED);
        assertThat(effects()).containsExactly(new AppendEnded("b", HELD), new ValuesEnded("a", 0, 2, DECIDED),
                new ValuesEnded("c", 0, 1, DECIDED));
    }

    @Test
    void aRepeatOfAValueUnderWayGetsTheOutcomeOfTheFirst() {
        submitWithKey("a", "same");
        submitWithKey("b", "same");
        assertThat(effects()).isEmpty();
        assertThat(taken()).isOne();
        give(1, DECIDED);
        assertThat(effects()).containsExactly(new ValuesEnded("a", 0, 1, DECIDED), new ValuesEnded("b", 0, 1, DECIDED));
    }

    @Test
    void anotherValueUnderAKeyThatIsUnderWayIsJudgedByTheLog() {
        submitWithKey("a", "one");
        submitWithKey("b", "another");
        assertThat(effects()).isEmpty();
        give(1, CONFLICT);
        give(2, DECIDED);
        assertThat(effects()).containsExactly(new ValuesEnded("a", 0, 1, CONFLICT),
                new ValuesEnded("b", 0, 1, DECIDED));
    }

    @Test
    void t7ACopyThatIsUnderWayDoesNotConfirmAConflict() {
        learner.kind = Kind.CHANGED;
        machine.append("a", append(KEY), nowNanos);
        give(1, CONFLICT);
        machine.append("copy", append(KEY), nowNanos);
        assertThat(effectsAfterAnswers()).isEmpty();
        give(2, CONFLICT);
        give(3, DECIDED);
        assertThat(effects()).contains(new AppendEnded("a", HELD));
    }

    @Test
    void afterTheOutcomeTheKeyIsSubmittedAnew() {
        submitWithKey("a", "same");
        give(1, DECIDED);
        submitWithKey("b", "same");
        give(1, DECIDED);
        assertThat(effects()).containsExactly(new ValuesEnded("a", 0, 1, DECIDED));
        assertThat(taken()).isEqualTo(2);
    }

    private List<SubmissionEffect> decideTheFirstOfTwoAppendsWithoutAKey() {
        long first = taken() + 1;
        machine.append("a", append(null), nowNanos);
        machine.append("b", append(null), nowNanos);
        give(first, DECIDED);
        return effects();
    }

    @Test
    void appendsWithoutAKeyShareNoOutcomeUnlessTheRuleIsBroken() {
        assertThat(decideTheFirstOfTwoAppendsWithoutAKey()).containsExactly(new AppendEnded("a", HELD));
        machine = machine(new SubmissionRules() {
            @Override
            boolean identifies(ValueKey key) {
                return true;
            }
        });
        assertThat(decideTheFirstOfTwoAppendsWithoutAKey()).contains(new AppendEnded("b", HELD));
    }

    @Test
    void theEndOfTheNodeEndsEveryCall() {
        machine.append("refused", append(null), nowNanos);
        give(1, CONFLICT);
        machine.append("sent", append(null), nowNanos);
        machine.submit("gathered", List.of(KEY), null, nowNanos);
        machine.validate("validating", append(null).in(new LogId(8)), nowNanos);
        assertThat(effects()).hasSize(2).hasOnlyElementsOfType(Ask.class);
        machine.onNodeEnded("why");
        ValueOutcome failed = new ValueOutcome.NodeFailed("why");
        LearnerAnswer.Denied denied = new LearnerAnswer.Denied(Obstacle.UNAVAILABLE, "this client does not run: why");
        assertThat(effects()).containsExactly(new AppendEnded("sent", new AppendOutcome.Submitted(failed)),
                new ValuesEnded("gathered", 0, 1, failed), new AppendEnded("refused", denied.outcome()),
                new Answered("validating", denied));
    }

    /** Has appends refused, whose callers are numbered from 1. */
    private void refuse(int count, IntFunction<EncodedAppend> appends) {
        for (int i = 1; i <= count; i++) {
            machine.append(i, appends.apply(i), nowNanos);
            give(i, CONFLICT);
        }
    }

    private static EncodedAppend ifUnchanged(String... streams) {
        return EncodedAppend.of(AtomicAppend.of(false, List.of(new AtomicAppend.Value(Labels.NONE, KEY)), List.of(),
                Stream.of(streams).map(stream -> new Condition(stream, READ)).toList()), null, LOG);
    }

    private static ValueOutcome proved(int findings) {
        return new ValueOutcome.Refused(RefusalReason.CONFLICT, "",
                new AppendFindings(LOG, Collections.nCopies(findings, new Finding(Kind.CHANGED, LATER)), List.of(), 0));
    }

    @Test
    void u7AProofSparesTheQuestionOnlyIfItFitsTheAppend() {
        machine.append("fits", ifUnchanged("s"), nowNanos);
        machine.append("does not fit", ifUnchanged("s"), nowNanos);
        machine.onOutcome(1, 1, proved(1), nowNanos);
        assertThat(effects()).containsExactly(new AppendEnded("fits", CHANGED));
        machine.onOutcome(2, 1, proved(2), nowNanos);
        assertThat(effects()).singleElement().isInstanceOf(Ask.class);
    }

    @Test
    void u7ARepeatWithOtherConditionsDoesNotGetTheProofOfTheFirst() {
        for (String stream : List.of("s", "unchanged")) {
            machine.append(stream,
                    EncodedAppend.of(AtomicAppend.of(true, List.of(new AtomicAppend.Value(Labels.NONE, KEY)), List.of(),
                            List.of(new Condition(stream, READ))), KEY, LOG),
                    nowNanos);
        }
        assertThat(taken()).isOne();
        machine.onOutcome(1, 1, proved(1), nowNanos);
        assertThat(effects()).singleElement().isInstanceOfSatisfying(SubmissionEffect.AskCheck.class,
                ask -> assertThat(ask.append().conditions()).containsExactly(new Condition("unchanged", READ)));
    }

    @Test
    void t6ABurstOfTrueConditionsIsSubmittedAgainAfterFewQuestions() {
        refuse(10_000, i -> ifUnchanged("s" + i));
        assertThat(effectsAfterAnswers()).isEmpty();
        assertThat(taken()).isEqualTo(20_000);
        assertThat(learner.checksAsked).isEqualTo(RefusedAppends.QUESTIONS_MAX + 100);
    }

    @Test
    void t6EachAppendOfASharedQuestionGetsItsOwnFindings() {
        learner.kinds.put("s", Kind.CHANGED);
        refuse(300, i -> i == 200 ? ifUnchanged("a", "s") : ifUnchanged("a", "b", "c"));
        assertThat(effectsAfterAnswers()).containsExactly(new AppendEnded(200, CHANGED));
        assertThat(taken()).isEqualTo(599);
    }

    @Test
    void t6AnAppendWithAMoveSharesNoQuestion() {
        learner.consumer = LATER;
        refuse(300, i -> i == 200 ? append(null) : ifUnchanged("a"));
        assertThat(effectsAfterAnswers()).containsExactly(new AppendEnded(200,
                new AppendOutcome.Conflicting(LOG, List.of(new Conflict(true, "c", LogPosition.NOWHERE, LATER)))));
    }

    @Test
    void t6AnAppendThatFailsASharedQuestionFailsNoOther() {
        learner.next = READ.instance();
        refuse(300, i -> ifUnchanged("a").withConditions(List.of(new Condition("a", i == 200 ? LATER : READ)), LOG));
        assertThat(effectsAfterAnswers()).containsExactly(
                new AppendEnded(200, new AppendOutcome.Impossible(Obstacle.BEYOND_THE_END, "beyond the end")));
        assertThat(taken()).isEqualTo(599);
    }

    @Test
    void t6TheLearnerThatRetainsMostAnswersASharedQuestion() {
        learners.add(new FakeLearner());
        learners.getLast().kind = Kind.GONE;
        learner.kinds.put("old", Kind.GONE);
        refuse(2_000, i -> ifUnchanged(i % 50 == 0 ? "old" : "new"));
        assertThat(effectsAfterAnswers()).hasSize(40);
    }

    @Test
    void refusedAppendsDoNotPileUpBehindALearnerThatHangs() {
        refuse(300, _ -> ifUnchanged("s"));
        assertThat(effects()).hasSize(RefusedAppends.QUESTIONS_MAX).hasOnlyElementsOfType(Ask.class);
        nowNanos += DEADLINE_NANOS + 1;
        machine.append("late", ifUnchanged("s"), nowNanos);
        give(301, CONFLICT);
        assertThat(effects()).hasSize(300 - RefusedAppends.QUESTIONS_MAX).hasOnlyElementsOfType(AppendEnded.class);
        machine.onNodeEnded("why");
        assertThat(effects()).hasSize(RefusedAppends.QUESTIONS_MAX + 1).hasOnlyElementsOfType(AppendEnded.class);
    }

    @Test
    void aBurstEndsWhenNoLearnerIsLeft() {
        refuse(10_000, _ -> ifUnchanged("s"));
        learner.isSilent = true;
        learners.clear();
        assertThat(effectsAfterAnswers()).hasSize(10_000).hasOnlyElementsOfType(AppendEnded.class);
    }

    @Test
    void anAnswerThatDoesNotFitTheQuestionCountsAsNone() {
        machine.check("a", LOG, append(null).append().withConditions(List.of()), nowNanos);
        assertThat(effectsAfterAnswers()).containsExactly(new Answered("a", new LearnerAnswer.Denied(
                Obstacle.UNAVAILABLE, "no learner answers about streams and consumers (" + learner
                        + ": its response does not fit the question)")));
    }

    @Test
    void t11PositionsAreTrustedOnlyInThePresentLogAndSoonAfterADecidedAppend() {
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
        StreamCheckCache checkCache = machine.checkCache();
        assertThat(checkCache.logFor(append(null), LOG, ServedEnd.NONE, SubmissionRules.FRESH_NANOS - 1))
                .isEqualTo(LOG);
        assertThat(checkCache.logFor(append(null), LOG, ServedEnd.NONE, SubmissionRules.FRESH_NANOS)).isNull();
        assertThat(checkCache.logFor(append(null).in(new LogId(8)), LOG, ServedEnd.NONE, 0)).isNull();
        assertThat(checkCache.logFor(append(null).in(LogId.UNKNOWN), LOG, ServedEnd.NONE, SubmissionRules.FRESH_NANOS))
                .isEqualTo(LOG);
    }

    @Test
    void t13AReadVouchesOnlyForItsOwnLogAndNotForThatLogsLife() {
        seenUpTo = 1;
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
        StreamCheckCache checkCache = machine.checkCache();
        ServedEnd read = new ServedEnd(LOG, READ.instance());
        ServedEnd earlier = new ServedEnd(LOG, READ.instance() - 1);
        assertThat(checkCache.logFor(append(null), LOG, read.then(earlier), 0)).isEqualTo(LOG);
        assertThat(checkCache.logFor(append(null), LOG, earlier, 0)).isNull();
        assertThat(checkCache.logFor(append(null), LOG, earlier.then(new ServedEnd(new LogId(8), 99)), 0)).isNull();
        assertThat(checkCache.logFor(append(null), LOG, read, SubmissionRules.FRESH_NANOS)).isNull();
    }

    @Test
    void t13OnlyALearnerRefusesAPositionThatTheClientHasNotSeen() {
        logOfPositions = LogId.UNKNOWN;
        seenUpTo = READ.instance() - 1;
        learner.next = seenUpTo;
        isImpossible(submit(null), Obstacle.BEYOND_THE_END, "beyond the end");

        learner.next = READ.instance();
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
    }

    @Test
    void t13NoLearnerIsAskedAboutAPositionThatTheClientHasSeen() {
        logOfPositions = LogId.UNKNOWN;
        seenUpTo = READ.instance() - 1;
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);

        learner.isSilent = true;
        seenUpTo = READ.instance();
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
    }

    private static void isImpossible(AppendOutcome outcome, Obstacle obstacle, String message) {
        assertThat(outcome).isInstanceOfSatisfying(AppendOutcome.Impossible.class, impossible -> {
            assertThat(impossible.obstacle()).isEqualTo(obstacle);
            assertThat(impossible.message()).contains(message);
        });
    }

    @Test
    void appendsThatHoldAskLearnersOnlyOnce() {
        assertThat(List.of(submit(null, DECIDED), submit(null, DECIDED))).containsOnly(HELD);
        assertThat(learner.checksAsked).isOne();
    }

    @Test
    void anUnknownOutcomeIsNotTriedAgain() {
        ValueOutcome unknown = new ValueOutcome.Unknown(new SessionId(1, 0), 1);
        assertThat(submit(null, unknown)).isEqualTo(new AppendOutcome.Submitted(unknown));
    }

    @Test
    void t6AConditionThatIsTooOldIsBroughtUpToDateUnderTheSameKey() {
        AtomicAppend question = append(KEY).append().withoutValues();
        machine.append("a", append(KEY), nowNanos);
        give(1, CONFLICT);
        assertThat(effectsAfterAnswers()).isEmpty();
        give(2, CONFLICT);
        AskCheck second = new AskCheck(2, learner, LOG, question.withConditions(List.of(new Condition("s", LATER))));
        assertThat(effects()).containsExactly(second);
        machine.onAnswer(2, StreamCalls.ask(second), nowNanos);
        machine.append("repeat", append(KEY), nowNanos);
        give(3, DECIDED);
        assertThat(effects()).containsExactly(new AppendEnded("a", HELD), new AppendEnded("repeat", HELD));
        List<Condition> later = second.append().conditions();
        assertThat(append(KEY).withConditions(later, LOG))
                .isEqualTo(EncodedAppend.of(append(KEY).append().withConditions(later), KEY, LOG));
    }

    @Test
    void t6AConflictListsEachFailedConditionAndMove() {
        learner.kind = Kind.CHANGED;
        learner.consumer = LATER;
        assertThat(submit(null, CONFLICT)).isEqualTo(new AppendOutcome.Conflicting(LOG,
                List.of(new Conflict(false, "s", READ, LATER), new Conflict(true, "c", LogPosition.NOWHERE, LATER))));
    }

    /**
     * Two copies of an append have the same key, and both have old conditions. The other copy is brought up to date
     * first, so the learner finds that copy's values in the stream.
     */
    @Test
    void t4AStreamThatAnotherCopyUnderTheKeyHasChangedIsNoConflict() {
        learner.kind = Kind.CHANGED;
        assertThat(submit(KEY, CONFLICT, DECIDED)).isEqualTo(HELD);
    }

    @Test
    void t7AConflictUnderAKeyIsToldOnceTheKeyWasFreeAfterTheChange() {
        learner.kind = Kind.CHANGED;
        assertThat(submit(KEY, CONFLICT, CONFLICT)).isEqualTo(CHANGED);
    }

    @Test
    void t6APositionIsGoneOnlyIfNoLearnerThatAnswersHasIt() {
        learner.kind = Kind.GONE;
        FakeLearner other = new FakeLearner();
        learners.add(other);
        assertThat(submit(null, CONFLICT, DECIDED)).isEqualTo(HELD);
        other.isSilent = true;
        isImpossible(submit(null, CONFLICT), Obstacle.GONE, "retained only from 9:1");
    }

    @Test
    void t6TheDeadlineEndsTheAttempts() {
        machine.append("a", append(null), nowNanos);
        nowNanos = DEADLINE_NANOS;
        give(1, CONFLICT);
        assertThat(effectsAfterAnswers()).isEmpty();
        nowNanos++;
        give(2, CONFLICT);
        assertThat(effectsAfterAnswers()).containsExactly(new AppendEnded("a", new AppendOutcome.Impossible(
                Obstacle.UNAVAILABLE, "the conditions could not be brought up to date until the deadline")));
    }

    @Test
    void aRefusalThatNoLearnerExplainsIsNoConflict() {
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
        learner.isSilent = true;
        isImpossible(submit(null, CONFLICT), Obstacle.UNAVAILABLE, "no answer");
    }

    @Test
    void t8OneConsumerTooManyIsNamedAsSuch() {
        learner.consumerCount = StreamLimits.CONSUMERS_MAX;
        isImpossible(submit(null, CONFLICT), Obstacle.TOO_MANY_CONSUMERS, "may have 4096");
    }

    @Test
    void t11PositionsOfAnotherLogAreRefusedBeforeAnythingIsSubmitted() {
        logOfPositions = new LogId(8);
        isImpossible(submit(null), Obstacle.OTHER_LOG, "of another log");
    }

    @Test
    void t11AnAppendThatWasNotSentIsNotTriedAgainInWhatMayBeAnotherLog() {
        ValueOutcome unsent = new ValueOutcome.Refused(RefusalReason.NOT_SENT);
        assertThat(submit(null, unsent)).isEqualTo(new AppendOutcome.Submitted(unsent));
    }

    @Test
    void o4ACommandForTheFormerLogThatComesAfterTheChangeIsRefused() {
        machine.submit("former", List.of(KEY), null, List.of(formerLog), nowNanos);
        machine.submit("present", List.of(KEY), null, List.of(LOG), nowNanos);
        machine.flush(nowNanos);

        assertThat(effects())
                .containsExactly(new ValuesEnded("former", 0, 1, new ValueOutcome.Refused(RefusalReason.NOT_SENT)));
        assertThat(taken()).isEqualTo(1);
    }
}
