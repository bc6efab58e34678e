package io.synod.submission;

import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.role.Deterministic;
import io.synod.submission.AppendOutcome.Obstacle;
import io.synod.submission.LearnerAnswer.Conclusive;
import io.synod.submission.LearnerAnswer.Denied;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which learners are asked about streams, and draws one conclusion from their answers. An <em>inquiry</em> is
 * the series of questions that one call needs. An inquiry asks one learner at a time.
 */
@Deterministic
final class LearnerQuestions {

    private record Question(Inquiry inquiry, StreamCalls learner) {}

    private final Supplier<? extends List<? extends StreamCalls>> learners;
    private final RandomGenerator random;
    private final SubmissionRules rules;
    private final Consumer<SubmissionEffect> effects;
    private final TreeMap<Long, Question> unanswered = new TreeMap<>();
    private long lastNumber;

    LearnerQuestions(Supplier<? extends List<? extends StreamCalls>> learners, RandomGenerator random,
            SubmissionRules rules, Consumer<SubmissionEffect> effects) {
        this.learners = learners;
        this.random = random;
        this.rules = rules;
        this.effects = effects;
    }

    /** Asks all learners whether they support streams. One must answer, and all that answer must agree (rule T12). */
    void confirmStreams(Runnable confirmed, Consumer<Conclusive> failed) {
        new LevelInquiry(confirmed, failed).begin(learners);
    }

    /**
     * Asks the learners in turn to check an append's conditions, and the positions of the consumers that the append
     * moves. If one learner no longer retains a position, the other learners are asked too.
     */
    void check(LogId log, AtomicAppend append, Consumer<Conclusive> then) {
        new CheckInquiry(log, append.withoutValues(), then).begin(this::inOrderOfChecking);
    }

    /** Returns the learners in the order in which a check asks them. The random start spreads the searches. */
    private List<StreamCalls> inOrderOfChecking() {
        List<StreamCalls> all = new ArrayList<>(learners.get());
        Collections.rotate(all, random.nextInt(Math.max(1, all.size())));
        return all;
    }

    void onAnswer(long number, LearnerAnswer answer) {
        Question question = unanswered.get(number);
        if (question != null) {
            question.inquiry.onAnswer(question.learner, answer);
            // The question is removed last, so that failAll still ends its inquiry if the code above throws.
            unanswered.remove(number);
        }
    }

    /** Ends all inquiries, because no more answers will be handed in. */
    void failAll(Denied why) {
        unanswered.values().forEach(question -> question.inquiry.end(why));
        unanswered.clear();
    }

    private abstract class Inquiry {
        private final ArrayDeque<StreamCalls> unasked = new ArrayDeque<>();
        private final Consumer<Conclusive> then;
        private boolean hasEnded;

        Inquiry(Consumer<Conclusive> then) {
            this.then = then;
        }

        abstract SubmissionEffect.Ask question(long number, StreamCalls learner);

        abstract void onAnswer(StreamCalls learner, LearnerAnswer answer);

        abstract void onAllAsked();

        final void begin(Supplier<? extends List<? extends StreamCalls>> inOrder) {
            try {
                unasked.addAll(inOrder.get());
            } catch (RuntimeException e) {
                // A member's unusable address must fail only this call, and not the whole node.
                end(new LearnerAnswer.Thrown(e));
                return;
            }
            askNext();
        }

        final void askNext() {
            StreamCalls learner = unasked.pollFirst();
            if (learner == null) {
                onAllAsked();
            } else {
                lastNumber++;
                unanswered.put(lastNumber, new Question(this, learner));
                effects.accept(question(lastNumber, learner));
            }
        }

        final void end(Conclusive answer) {
            if (!hasEnded) {
                hasEnded = true;
                then.accept(answer);
            }
        }
    }

    private final class LevelInquiry extends Inquiry {
        private final Runnable confirmed;
        private boolean isAnswered;
        private String silent = "";

        LevelInquiry(Runnable confirmed, Consumer<Conclusive> failed) {
            super(failed);
            this.confirmed = confirmed;
        }

        @Override
        SubmissionEffect.Ask question(long number, StreamCalls learner) {
            return new SubmissionEffect.AskLevel(number, learner);
        }

        @Override
        void onAnswer(StreamCalls learner, LearnerAnswer answer) {
            switch (answer) {
                case LearnerAnswer.Level(int level) -> onLevel(learner, level);
                case LearnerAnswer.Silent(String why) -> {
                    silent = learner + ": " + why;
                    askNext();
                }
                case Conclusive failure -> end(failure);
            }
        }

        private void onLevel(StreamCalls learner, int level) {
            if (rules.hasStreams(level)) {
                isAnswered = true;
                askNext();
            } else {
                end(new Denied(Obstacle.NOT_UPGRADED,
                        (level == 0 ? learner + " is of a version without streams"
                                : "the log is at protocol level " + level + ", which has no streams")
                                + ": upgrade all servers, and run 'synod upgrade'"));
            }
        }

        @Override
        void onAllAsked() {
            if (isAnswered) {
                confirmed.run();
            } else {
                end(new Denied(Obstacle.UNAVAILABLE,
                        "no learner says whether the cluster has streams (" + silent + ")"));
            }
        }
    }

    private final class CheckInquiry extends Inquiry {
        private final LogId log;
        private final AtomicAppend append;
        /** The last answer of a learner that no longer retains the position of a condition. */
        private LearnerAnswer.@Nullable Found lacking;
        private String silent = "there is none";

        CheckInquiry(LogId log, AtomicAppend append, Consumer<Conclusive> then) {
            super(then);
            this.log = log;
            this.append = append;
        }

        @Override
        SubmissionEffect.Ask question(long number, StreamCalls learner) {
            return new SubmissionEffect.AskCheck(number, learner, log, append);
        }

        @Override
        void onAnswer(StreamCalls learner, LearnerAnswer answer) {
            switch (answer) {
                case LearnerAnswer.Found found -> onFound(learner, found);
                case LearnerAnswer.Silent(String why) -> skip(learner, why);
                case Conclusive failure -> end(failure);
                case LearnerAnswer.Level level -> throw new IllegalArgumentException(level + " answers no check");
            }
        }

        private void onFound(StreamCalls learner, LearnerAnswer.Found found) {
            AppendFindings findings = found.findings();
            if (findings.conditions().size() != append.conditions().size()
                    || findings.consumers().size() != append.moves().size()) {
                skip(learner, "its answer does not fit the question");
            } else if (findings.conditions().stream().anyMatch(rules::isGone)) {
                lacking = found;
                askNext();
            } else {
                end(found);
            }
        }

        private void skip(StreamCalls learner, String why) {
            silent = learner + ": " + why;
            askNext();
        }

        @Override
        void onAllAsked() {
            end(lacking != null ? lacking
                    : new Denied(Obstacle.UNAVAILABLE,
                            "no learner answers about streams and consumers (" + silent + ")"));
        }
    }
}
