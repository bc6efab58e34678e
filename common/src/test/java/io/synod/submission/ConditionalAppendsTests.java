package io.synod.submission;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.RefusalReason;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AppendFindings.Finding;
import io.synod.protocol.stream.AppendFindings.Kind;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.AtomicAppend.Condition;
import io.synod.protocol.stream.AtomicAppend.Move;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.Place;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.AppendOutcome.Conflict;
import io.synod.submission.AppendOutcome.Obstacle;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ConditionalAppendsTests {

    private static final LogId LOG = new LogId(7);
    private static final Place READ = new Place(3, 0);
    private static final Place LATER = new Place(9, 1);
    private static final Bytes KEY = Bytes.ofUtf8("k");
    private static final ValueOutcome DECIDED = new ValueOutcome.Decided(LOG, 9, 1);
    private static final ValueOutcome CONFLICT = new ValueOutcome.Refused(RefusalReason.CONFLICT);
    private static final AppendOutcome HELD = new AppendOutcome.Submitted(DECIDED);
    private static final AppendOutcome CHANGED =
            new AppendOutcome.Conflicting(LOG, List.of(new Conflict(false, "s", READ, LATER)));

    private static final class FakeLearner implements StreamCalls {
        private int level = Levels.LINKS;
        private boolean isSilent;
        private Kind kind = Kind.UNCHANGED;
        private Place consumer = Place.NOWHERE;
        private int consumerCount;
        private int levelsAsked;

        @Override
        public int streamLevel() throws IOException {
            levelsAsked++;
            requireAnswer();
            return level;
        }

        @Override
        public AppendFindings check(LogId log, AtomicAppend append) throws IOException, ImpossibleException {
            requireAnswer();
            if (log.isKnown() && !log.equals(LOG)) {
                throw new ImpossibleException(Obstacle.OTHER_LOG, "of another log");
            }
            return new AppendFindings(LOG, List.of(new Finding(kind, LATER)), List.of(consumer), consumerCount);
        }

        private void requireAnswer() throws IOException {
            if (isSilent) {
                throw new IOException("no answer");
            }
        }
    }

    private final FakeLearner learner = new FakeLearner();
    private final List<FakeLearner> learners = new ArrayList<>(List.of(learner));
    private final ArrayDeque<ValueOutcome> answers = new ArrayDeque<>();
    private final List<AtomicAppend> submitted = new ArrayList<>();
    private final List<Bytes> keys = new ArrayList<>();
    private LogId presentLog = LOG;
    private LogId logOfPositions = LOG;
    private ConditionalAppends appends = withDeadline(TimeUnit.MINUTES.toNanos(1));

    private ConditionalAppends withDeadline(long nanos) {
        return new ConditionalAppends(this::answer, () -> learners, () -> presentLog, nanos);
    }

    private void answer(Bytes value, Bytes key, Consumer<ValueOutcome> outcome) {
        submitted.add(Objects.requireNonNull(AtomicAppend.read(value)));
        keys.add(key);
        outcome.accept(answers.removeFirst());
    }

    /** Submits an append with one condition and one move, whose attempts must be as many as the outcomes that they are given. */
    private AppendOutcome submit(@Nullable Bytes key, ValueOutcome... outcomes) throws InterruptedException {
        answers.addAll(List.of(outcomes));
        AtomicAppend append = AtomicAppend.of(key != null, List.of(new AtomicAppend.Value(Labels.NONE, KEY)),
                List.of(new Move("c", Place.NOWHERE, READ)), List.of(new Condition("s", READ)));
        CompletableFuture<AppendOutcome> told = new CompletableFuture<>();
        appends.submit(append, key, logOfPositions, told::complete);
        AppendOutcome outcome = told.orTimeout(30, TimeUnit.SECONDS).join();
        assertThat(answers).as("attempts that were not made before %s", outcome).isEmpty();
        return outcome;
    }

    private static void isImpossible(AppendOutcome outcome, Obstacle obstacle, String message) {
        assertThat(outcome).isInstanceOfSatisfying(AppendOutcome.Impossible.class, impossible -> {
            assertThat(impossible.obstacle()).isEqualTo(obstacle);
            assertThat(impossible.message()).contains(message);
        });
    }

    @Test
    void appendsThatHoldAskLearnersOnlyOnce() throws InterruptedException {
        assertThat(List.of(submit(null, DECIDED), submit(null, DECIDED))).containsOnly(HELD);
        assertThat(learner.levelsAsked).isOne();
    }

    @Test
    void anUnknownOutcomeIsNotTriedAgain() throws InterruptedException {
        ValueOutcome unknown = new ValueOutcome.Unknown(new SessionId(1, 0), 1);
        assertThat(submit(null, unknown)).isEqualTo(new AppendOutcome.Submitted(unknown));
    }

    @Test
    void t6AConditionThatIsTooOldIsBroughtUpToDateUnderTheSameKey() throws InterruptedException {
        assertThat(submit(KEY, CONFLICT, DECIDED)).isEqualTo(HELD);
        assertThat(submitted.getLast())
                .isEqualTo(submitted.getFirst().withConditions(List.of(new Condition("s", LATER))));
        assertThat(keys).containsOnly(KEY);
    }

    @Test
    void t6AConflictListsEachFailedConditionAndMove() throws InterruptedException {
        learner.kind = Kind.CHANGED;
        learner.consumer = LATER;
        assertThat(submit(null, CONFLICT)).isEqualTo(new AppendOutcome.Conflicting(LOG,
                List.of(new Conflict(false, "s", READ, LATER), new Conflict(true, "c", Place.NOWHERE, LATER))));
    }

    /** Two copies under one key are both too old; the other is brought up to date first, and its values are what the learner finds. */
    @Test
    void t4AStreamThatAnotherCopyUnderTheKeyHasChangedIsNoConflict() throws InterruptedException {
        learner.kind = Kind.CHANGED;
        assertThat(submit(KEY, CONFLICT, DECIDED)).isEqualTo(HELD);
    }

    @Test
    void t7AConflictUnderAKeyIsToldOnceTheKeyWasFreeAfterTheChange() throws InterruptedException {
        learner.kind = Kind.CHANGED;
        assertThat(submit(KEY, CONFLICT, CONFLICT)).isEqualTo(CHANGED);
        assertThat(submitted.getLast()).isEqualTo(submitted.getFirst());
    }

    @Test
    void t6APositionIsGoneOnlyIfNoLearnerThatAnswersHasIt() throws InterruptedException {
        learner.kind = Kind.GONE;
        FakeLearner other = new FakeLearner();
        learners.add(other);
        assertThat(submit(null, CONFLICT, DECIDED)).isEqualTo(HELD);
        other.isSilent = true;
        isImpossible(submit(null, CONFLICT), Obstacle.GONE, "retained only from 9:1");
    }

    @Test
    void t6TheDeadlineEndsTheAttempts() throws InterruptedException {
        appends = withDeadline(-1);
        isImpossible(submit(null, CONFLICT), Obstacle.UNAVAILABLE, "until the deadline");
    }

    @Test
    void aRefusalThatNoLearnerExplainsIsNoConflict() throws InterruptedException {
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
        learner.isSilent = true;
        isImpossible(submit(null, CONFLICT), Obstacle.UNAVAILABLE, "no answer");
    }

    @Test
    void t8OneConsumerTooManyIsNamedAsSuch() throws InterruptedException {
        learner.consumerCount = StreamLimits.CONSUMERS_MAX;
        isImpossible(submit(null, CONFLICT), Obstacle.TOO_MANY_CONSUMERS, "may have 4096");
    }

    @Test
    void t11PositionsOfAnotherLogAreRefusedBeforeAnythingIsSubmitted() throws InterruptedException {
        logOfPositions = new LogId(8);
        isImpossible(submit(null), Obstacle.OTHER_LOG, "of another log");
    }

    @Test
    void t12NothingIsSubmittedUntilTheLogAndAllLearnersThatAnswerHaveStreams() throws InterruptedException {
        learner.isSilent = true;
        isImpossible(submit(null), Obstacle.UNAVAILABLE, "no answer");
        learner.isSilent = false;
        learners.addFirst(new FakeLearner());
        for (int level : new int[] {0, Levels.OLDEST}) {
            learner.level = level;
            isImpossible(submit(null), Obstacle.NOT_UPGRADED, "synod upgrade");
        }
        learner.level = Levels.LINKS;
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
    }

    /** Its learners would deliver the bytes of an append as a value. */
    @Test
    void t12ALogThatWasRestoredFromBeforeTheUpgradeHasNoStreams() throws InterruptedException {
        assertThat(submit(null, DECIDED)).isEqualTo(HELD);
        presentLog = new LogId(8);
        learner.level = Levels.OLDEST;
        isImpossible(submit(null), Obstacle.NOT_UPGRADED, "synod upgrade");
    }

    @Test
    void t11AnAppendThatWasNotSentIsNotTriedAgainInWhatMayBeAnotherLog() throws InterruptedException {
        ValueOutcome unsent = new ValueOutcome.Refused(RefusalReason.NOT_SENT);
        assertThat(submit(null, unsent)).isEqualTo(new AppendOutcome.Submitted(unsent));
    }
}
