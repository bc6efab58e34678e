package io.synod.submission;

import io.synod.client.output.EnvelopesNeeded;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.role.Deterministic;
import io.synod.submission.concurrent.HostPolicy;
import io.synod.submission.outcome.AppendOutcome.Obstacle;
import io.synod.submission.outcome.LearnerAnswer;
import io.synod.submission.outcome.LearnerAnswer.Conclusive;
import io.synod.submission.outcome.LearnerAnswer.Denied;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which learners are asked about streams, keys or trimmed instances, and draws a conclusion from their
 * responses. A <em>lookup</em> is the series of questions that one call needs. No lookup waits for a learner while
 * another could answer.
 */
@Deterministic
final class LearnerQuestions {

    private record Question(Lookup lookup, StreamCalls learner, long askedNanos, boolean isLate) {}

    private final Supplier<? extends List<? extends StreamCalls>> learners;
    private final RandomGenerator random;
    private final SubmissionRules rules;
    private final LongSupplier nowNanos;
    private final Consumer<SubmissionEffect> effects;
    private final TreeMap<Long, Question> unanswered = new TreeMap<>();
    /** The tasks that wait for a time, by the number of their reminder. */
    private final TreeMap<Long, Runnable> delayed = new TreeMap<>();
    private final HostPolicy policy = new HostPolicy();
    private long lastNumber;

    LearnerQuestions(Supplier<? extends List<? extends StreamCalls>> learners, RandomGenerator random,
            SubmissionRules rules, LongSupplier nowNanos, Consumer<SubmissionEffect> effects) {
        this.learners = learners;
        this.random = random;
        this.rules = rules;
        this.nowNanos = nowNanos;
        this.effects = effects;
    }

    /**
     * Asks a learner to check an append's conditions, and the positions of the consumers that the append moves. The
     * next learner is asked too if that one fails, is late, or no longer retains a position.
     */
    void check(LogId log, AtomicAppend append, Consumer<Conclusive> then) {
        new CheckLookup(log, append.withoutValues(), then).begin(this::inOrderOfChecking);
    }

    /** Asks a learner for envelopes. The next learner is asked too if that one fails, is late, or lacks them. */
    void fetchEnvelopes(EnvelopesNeeded request, Consumer<EnvelopePage> fetched, Consumer<String> failed) {
        new EnvelopeLookup(request, fetched, failed).begin(this::inOrderOfChecking);
    }

    /**
     * Asks a learner about idempotency keys. The next learner is asked too if that one fails, is late, or cannot say.
     *
     * @param found receives the findings, whose state is not {@code BEHIND}, and the time at which they were asked for
     */
    void findKeys(List<Digest> keys, ObjLongConsumer<KeyFindings> found, Consumer<Conclusive> failed) {
        new KeyLookup(keys, found, failed).begin(this::inOrderOfChecking);
    }

    /** Runs a task after a time, unless {@link #failAll} comes first. */
    void after(long nanos, Runnable task) {
        lastNumber++;
        delayed.put(lastNumber, task);
        effects.accept(new SubmissionEffect.Remind(lastNumber, nanos));
    }

    /** Returns the learners in the order in which a check asks them. The random start spreads the searches. */
    private List<StreamCalls> inOrderOfChecking() {
        List<StreamCalls> all = new ArrayList<>(learners.get());
        Collections.rotate(all, random.nextInt(Math.max(1, all.size())));
        all.sort(Comparator.comparing(learner -> !(learner instanceof StreamCalls.InThisProcess)));
        return policy.inOrder(all);
    }

    void onAnswer(long number, LearnerAnswer answer) {
        Question question = unanswered.get(number);
        if (question != null) {
            if (question.isLate) {
                policy.onLateEnded(question.learner);
            }
            question.lookup.take(question, answer);
            // The question is removed last, so that failAll still ends its lookup if the code above throws.
            unanswered.remove(number);
        }
    }

    void onReminder(long number) {
        Runnable task = delayed.remove(number);
        Question question = unanswered.get(number);
        if (task != null) {
            task.run();
        } else if (question != null && !question.lookup.hasEnded) {
            unanswered.put(number, new Question(question.lookup, question.learner, question.askedNanos, true));
            policy.onLate(question.learner);
            question.lookup.askMore();
        }
    }

    /** Ends all lookups, because no more answers will be handed in. */
    void failAll(Denied why) {
        unanswered.values().forEach(question -> question.lookup.end(why));
        unanswered.clear();
        delayed.clear();
    }

    private abstract class Lookup {

        final ArrayDeque<StreamCalls> unasked = new ArrayDeque<>();
        private final Consumer<Conclusive> then;
        int open;
        boolean hasEnded;

        Lookup(Consumer<Conclusive> then) {
            this.then = then;
        }

        /** Asks one or more of the learners that were not asked yet, if there are any. */
        abstract void askMore();

        abstract void onAnswer(Question question, LearnerAnswer answer);

        /** Ends the lookup with what the learners have said so far. */
        abstract void conclude();

        final void begin(Supplier<? extends List<? extends StreamCalls>> inOrder) {
            try {
                unasked.addAll(inOrder.get());
            } catch (RuntimeException e) {
                // A member's unusable address must fail only this call, and not the whole node.
                end(new LearnerAnswer.Thrown(e));
                return;
            }
            goOn();
        }

        final void take(Question question, LearnerAnswer answer) {
            open--;
            if (!hasEnded) {
                onAnswer(question, answer);
            }
            if (!hasEnded) {
                goOn();
            }
        }

        private void goOn() {
            askMore();
            if (open == 0) {
                conclude();
            }
        }

        /** Records a question to a learner, and returns its number. */
        final long open(StreamCalls learner) {
            open++;
            lastNumber++;
            unanswered.put(lastNumber, new Question(this, learner, nowNanos.getAsLong(), false));
            return lastNumber;
        }

        /** Asks the next learner, if there is one, and sets the time after which that learner is late. */
        final void askNext(BiFunction<Long, StreamCalls, SubmissionEffect.Ask> question) {
            StreamCalls learner = unasked.poll();
            if (learner != null) {
                long number = open(learner);
                effects.accept(question.apply(number, learner));
                if (!unasked.isEmpty()) {
                    effects.accept(new SubmissionEffect.Remind(number, policy.waitNanos()));
                }
            }
        }

        final void end(Conclusive answer) {
            if (!hasEnded) {
                hasEnded = true;
                then.accept(answer);
            }
        }
    }

    private final class CheckLookup extends Lookup {
        private final LogId log;
        private final AtomicAppend append;
        /** The answer with the fewest positions that are no longer retained, among those that have any. */
        private LearnerAnswer.@Nullable Found lacking;
        private String silent = "there is none";

        CheckLookup(LogId log, AtomicAppend append, Consumer<Conclusive> then) {
            super(then);
            this.log = log;
            this.append = append;
        }

        @Override
        void askMore() {
            askNext((number, learner) -> new SubmissionEffect.AskCheck(number, learner, log, append));
        }

        @Override
        void onAnswer(Question question, LearnerAnswer answer) {
            switch (answer) {
                case LearnerAnswer.Found found -> onFound(question, found);
                case LearnerAnswer.Silent(String why) -> silent = question.learner + ": " + why;
                case Conclusive failure -> end(failure);
                case LearnerAnswer.Fetched unused -> throw new IllegalArgumentException("a page answers no check");
                case LearnerAnswer.Keys unused -> throw new IllegalArgumentException("keys answer no check");
            }
        }

        private void onFound(Question question, LearnerAnswer.Found found) {
            if (!found.findings().fits(append)) {
                silent = question.learner + ": its response does not fit the question";
            } else if (goneIn(found) > 0) {
                lacking = lacking != null && goneIn(lacking) < goneIn(found) ? lacking : found;
            } else {
                policy.onAnswered(nowNanos.getAsLong() - question.askedNanos);
                end(found);
            }
        }

        private long goneIn(LearnerAnswer.Found found) {
            return found.findings().conditions().stream().filter(rules::isGone).count();
        }

        @Override
        void conclude() {
            end(lacking != null ? lacking
                    : new Denied(Obstacle.UNAVAILABLE,
                            "no learner answers about streams and consumers (" + silent + ")"));
        }
    }

    private final class KeyLookup extends Lookup {
        private final List<Digest> keys;
        private final ObjLongConsumer<KeyFindings> found;
        /** Of the learners that have neither given findings nor said that they have no index. */
        private int failures;
        private int denials;
        private boolean isAnyWithoutIndex;
        private String silent = "there is no learner";

        KeyLookup(List<Digest> keys, ObjLongConsumer<KeyFindings> found, Consumer<Conclusive> failed) {
            super(failed);
            this.keys = keys;
            this.found = found;
        }

        @Override
        void askMore() {
            askNext((number, learner) -> new SubmissionEffect.AskKeys(number, learner, keys));
        }

        @Override
        void onAnswer(Question question, LearnerAnswer answer) {
            switch (answer) {
                case LearnerAnswer.Keys(KeyFindings findings) -> onFindings(question, findings);
                case LearnerAnswer.Silent(String why) -> onFailure(question, why);
                case Denied denied -> {
                    // Learners read a changed file of tokens one by one, so another may take the token.
                    denials++;
                    onFailure(question, denied.outcome().message());
                }
                case LearnerAnswer.Thrown thrown -> onFailure(question, thrown.exception().toString());
                case LearnerAnswer.Found unused -> throw new IllegalArgumentException("a check finds no keys");
                case LearnerAnswer.Fetched unused -> throw new IllegalArgumentException("a page has no keys");
            }
        }

        private void onFindings(Question question, KeyFindings findings) {
            switch (findings.state()) {
                case NO_INDEX -> isAnyWithoutIndex = true;
                case BEHIND -> onFailure(question, "it has no quorum, or its index of keys is not ready");
                case NEEDLESS, SEARCHED -> {
                    hasEnded = true;
                    policy.onAnswered(nowNanos.getAsLong() - question.askedNanos);
                    found.accept(findings, question.askedNanos);
                }
            }
        }

        private void onFailure(Question question, String why) {
            failures++;
            silent = question.learner + ": " + why;
        }

        @Override
        void conclude() {
            if (isAnyWithoutIndex && failures == 0) {
                // All learners are of versions in which their keys hold only for as long as the table has them.
                hasEnded = true;
                found.accept(KeyFindings.none(LogId.UNKNOWN, KeyFindings.State.NO_INDEX), nowNanos.getAsLong());
            } else {
                end(new Denied(denials > 0 && denials == failures ? Obstacle.DENIED : Obstacle.UNAVAILABLE, silent));
            }
        }
    }

    private final class EnvelopeLookup extends Lookup {
        private final EnvelopesNeeded request;
        private final Consumer<EnvelopePage> fetched;
        private String silent = "there is none";

        EnvelopeLookup(EnvelopesNeeded request, Consumer<EnvelopePage> fetched, Consumer<String> failed) {
            super(end -> failed.accept(end instanceof Denied denied ? denied.outcome().message() : end.toString()));
            this.request = request;
            this.fetched = fetched;
        }

        @Override
        void askMore() {
            askNext((number, learner) -> new SubmissionEffect.AskEnvelopes(number, learner, request.log(),
                    request.first()));
        }

        @Override
        void onAnswer(Question question, LearnerAnswer answer) {
            if (!(answer instanceof LearnerAnswer.Fetched(EnvelopePage page))) {
                silent = question.learner + ": " + (answer instanceof LearnerAnswer.Silent(String why) ? why : answer);
            } else if (!page.log().equals(request.log()) || page.first() != request.first()) {
                silent = question.learner + ": its response does not fit the question";
            } else if (page.instances().isEmpty()) {
                silent = question.learner + ": it has not come that far";
            } else {
                hasEnded = true;
                fetched.accept(page);
            }
        }

        @Override
        void conclude() {
            end(new Denied(Obstacle.UNAVAILABLE, "no learner gives it (" + silent + ")"));
        }
    }
}
