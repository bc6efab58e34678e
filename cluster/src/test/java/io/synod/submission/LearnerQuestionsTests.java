package io.synod.submission;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.output.EnvelopesNeeded;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.submission.SubmissionEffect.Ask;
import io.synod.submission.SubmissionEffect.Remind;
import io.synod.submission.concurrent.HostPolicy;
import io.synod.submission.outcome.LearnerAnswer;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Which learner is asked when. The tests give the answers and the reminders themselves. */
class LearnerQuestionsTests {

    private static final LogId LOG = new LogId(7);
    private static final AtomicAppend MOVE = AtomicAppend.of(false, List.of(),
            List.of(new AtomicAppend.Move("c", LogPosition.NOWHERE, LogPosition.NOWHERE)), List.of());

    private static class Learner implements StreamCalls {
        @Override
        public AppendFindings check(LogId log, AtomicAppend append) {
            return new AppendFindings(LOG, List.of(), List.of(LogPosition.NOWHERE), 0);
        }

        @Override
        public String toString() {
            return getClass().getSimpleName();
        }
    }

    private static final class OwnLearner extends Learner implements StreamCalls.InThisProcess {}

    private final Learner own = new OwnLearner();
    private final Learner distant = new Learner();
    private final List<SubmissionEffect> effects = new ArrayList<>();
    private final List<Object> results = new ArrayList<>();
    private long nowNanos;
    private final LearnerQuestions questions = new LearnerQuestions(() -> List.of(distant, own),
            new SplittableRandom(2), new SubmissionRules(), () -> nowNanos, effects::add);

    private List<SubmissionEffect> after(Runnable input) {
        effects.clear();
        input.run();
        return List.copyOf(effects);
    }

    private List<SubmissionEffect> check() {
        return after(() -> questions.check(LOG, MOVE, results::add));
    }

    private List<SubmissionEffect> answer(SubmissionEffect question) {
        return after(() -> questions.onAnswer(((Ask) question).number(), StreamCalls.ask((Ask) question)));
    }

    private List<SubmissionEffect> remind(SubmissionEffect reminder) {
        nowNanos += ((Remind) reminder).afterNanos();
        return after(() -> questions.onReminder(((Remind) reminder).number()));
    }

    private static StreamCalls askedBy(List<SubmissionEffect> effects) {
        return ((Ask) effects.getFirst()).learner();
    }

    /** The JDK's HTTP client reports a refused connection without a message. */
    @Test
    void aFailureWithoutAMessageIsStillExplained() {
        assertThat(answerAfter(new ConnectException())).isEqualTo(new LearnerAnswer.Silent("it cannot be reached"));
        assertThat(answerAfter(new EOFException())).isEqualTo(new LearnerAnswer.Silent("java.io.EOFException"));
        assertThat(answerAfter(new IOException("it is busy"))).isEqualTo(new LearnerAnswer.Silent("it is busy"));
    }

    private static LearnerAnswer answerAfter(IOException failure) {
        StreamCalls failing = (_, _) -> {
            throw failure;
        };
        return StreamCalls.ask(new SubmissionEffect.AskCheck(1, failing, LOG, MOVE));
    }

    @Test
    void theOwnLearnerIsAskedFirstAndAloneWhileItAnswers() {
        for (int i = 0; i < 20; i++) {
            List<SubmissionEffect> asked = check();
            assertThat(askedBy(asked)).isSameAs(own);
            assertThat(answer(asked.getFirst())).isEmpty();
            assertThat(remind(asked.getLast())).isEmpty();
        }
        assertThat(results).hasSize(20).hasOnlyElementsOfType(LearnerAnswer.Found.class);
    }

    @Test
    void aLearnerThatHangsIsOvertakenAndThenAskedLastUntilItsQuestionEnds() {
        List<SubmissionEffect> hung = check();
        List<SubmissionEffect> second = remind(hung.getLast());
        assertThat(nowNanos).isEqualTo(HostPolicy.WAIT_NANOS_MIN);
        assertThat(askedBy(second)).isSameAs(distant);
        assertThat(answer(second.getFirst())).isEmpty();
        assertThat(askedBy(check())).isSameAs(distant);
        assertThat(answer(hung.getFirst())).isEmpty();
        assertThat(askedBy(check())).isSameAs(own);
        assertThat(results).singleElement().isInstanceOf(LearnerAnswer.Found.class);
    }

    @Test
    void aSlowLearnerStillCountsWhenTheOtherFailsAndTheNextWaitIsLonger() {
        List<SubmissionEffect> slow = check();
        questions.onAnswer(((Ask) remind(slow.getLast()).getFirst()).number(), new LearnerAnswer.Silent("down"));
        assertThat(answer(slow.getFirst())).isEmpty();
        assertThat(results).singleElement().isInstanceOf(LearnerAnswer.Found.class);
        assertThat(((Remind) check().getLast()).afterNanos()).isEqualTo(2 * HostPolicy.WAIT_NANOS_MIN);
    }

    /** Fetches instance 5, and lets the learners give these answers in turn. */
    private void fetch(LearnerAnswer... answers) {
        List<SubmissionEffect> next =
                after(() -> questions.fetchEnvelopes(new EnvelopesNeeded(1, LOG, 5), results::add, results::add));
        for (LearnerAnswer answer : answers) {
            long number = ((SubmissionEffect.AskEnvelopes) next.getFirst()).number();
            next = after(() -> questions.onAnswer(number, answer));
        }
    }

    @Test
    void envelopesComeFromTheNextLearnerIfTheFirstIsBehind() {
        EnvelopePage page = new EnvelopePage(LOG, 5, List.of(new EnvelopePage.Instance(0, Bytes.EMPTY, List.of())));

        fetch(new LearnerAnswer.Fetched(new EnvelopePage(LOG, 5, List.of())), new LearnerAnswer.Fetched(page));

        assertThat(results).containsExactly(page);
    }

    @Test
    void envelopesOfAnotherLogAreNotTakenAndTheLastFailureIsNamed() {
        fetch(new LearnerAnswer.Fetched(
                new EnvelopePage(new LogId(8), 5, List.of(new EnvelopePage.Instance(0, Bytes.EMPTY, List.of())))),
                new LearnerAnswer.Silent("it cannot be reached"));

        assertThat(results).containsExactly("no learner gives it (Learner: it cannot be reached)");
    }
}
