package io.synod.client;

import io.synod.learner.output.ValueRun;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.Message;
import io.synod.role.Effects;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks the cluster's learners for facts that the learner inside this client cannot know: the index of a {@code Run}'s
 * first value, and which value was delivered under an idempotency key. Each question is repeated with exponential
 * backoff, for a bounded time. If no answer comes, the result is unknown.
 */
final class Locator {

    /**
     * How long the client waits for a learner to supply a value's index. After that, the outcome is reported without
     * the index.
     */
    static final long GIVE_UP_NANOS = 400_000_000L;

    private static final long WAIT_NANOS_MIN = 5_000_000L;
    private static final long WAIT_NANOS_MAX = 200_000_000L;
    private static final int QUESTIONS_MAX = 4_096;
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * The position at which a value was delivered under an idempotency key.
     *
     * @param value the digest of the value
     */
    record Delivery(long instance, int index, Digest value) {}

    /**
     * A question about the index at which some delivered values begin in their instance, or about the value that was
     * delivered under a key.
     */
    static final class Question {
        private final LogId logId;
        private final Message message;
        private final long giveUpNanos;
        private long nextNanos;
        private long waitNanos = WAIT_NANOS_MIN;
        /** The position in {@link Locator#learners} of the learner that was asked last; -1 before the first send. */
        private int askedOf = -1;
        private @Nullable KeyWatch watch;
        private boolean answered;
        private int index = Located.UNKNOWN;
        private @Nullable Delivery delivery;

        private Question(LogId logId, Message message, long askedNanos, long giveUpNanos) {
            this.logId = logId;
            this.message = message;
            this.giveUpNanos = giveUpNanos;
            this.nextNanos = askedNanos;
        }

        private void answer(KeyLocated located) {
            if (located.deliveredAt() != KeyLocated.NOWHERE) {
                delivery = new Delivery(located.deliveredAt(), located.index(), located.value());
            }
            answered = true;
        }

        /** Whether the question is finished, because an answer came or the client stopped waiting for an answer. */
        boolean isAnswered() {
            return answered;
        }

        /** The index of the run's first value; below 0 if no learner has supplied the index. */
        int index() {
            return index;
        }

        /** The position and digest of the value that was delivered under the key; null if they are unknown. */
        @Nullable
        Delivery delivery() {
            return delivery;
        }
    }

    private record Key(long instance, SessionId session, long number) {}

    private List<NodeId> learners;
    /** The unanswered questions, oldest first. */
    private final LinkedHashMap<Key, Question> open = new LinkedHashMap<>();
    private int learner;
    private long nextNanos = NEVER;
    /** The places of the instance that is being delivered; null unless that instance has come from a learner. */
    private @Nullable List<EnvelopePage.Place> places;
    /** The indexes of {@link #places}. They are filled in at the first use, since few instances concern the client. */
    private final Map<Key, Integer> indexes = new LinkedHashMap<>();

    /** Replaces the learners that are asked. */
    void use(List<NodeId> newLearners) {
        learners = newLearners;
        learner = 0;
    }

    /**
     * @param learners the learners to ask; if the list is empty, the result of every question is unknown
     */
    Locator(List<NodeId> learners) {
        this.learners = learners;
    }

    /** Takes the places of the instance that is delivered next; null if that instance comes from the acceptors. */
    void usePlaces(@Nullable List<EnvelopePage.Place> newPlaces) {
        places = newPlaces;
        indexes.clear();
    }

    /**
     * Returns an answered question if the places of the run's instance say what a learner would be asked, or else null.
     * Learners remember indexes and verdicts only briefly, so a client that catches up may be too late to ask.
     *
     * @param block the block that has the run's first value
     */
    @Nullable
    Question fromPlaces(LogId logId, long instance, ValueRun run, Block block) {
        if (places == null) {
            return null;
        }
        if (indexes.isEmpty()) {
            places.forEach(place -> indexes.put(new Key(instance, place.session(), place.number()), place.index()));
        }
        Integer index = indexes.get(new Key(instance, run.session(), run.firstNumber()));
        if (index == null && !block.deliversUnlessRefused()) {
            return null;
        }
        Question question = new Question(logId, new Locate(logId, instance, run.session(), run.firstNumber()), 0, 0);
        question.answered = true;
        if (index == null) {
            question.delivery = new Delivery(instance, 0, KeyLocated.CONFLICT);
        } else if (block.key != null) {
            question.delivery = new Delivery(instance, index, block.key.value().verbatim());
        } else {
            question.index = index;
        }
        return question;
    }

    /** Asks for the index of the value {@code firstNumber} among all values that were delivered in its instance. */
    Question ask(LogId logId, long instance, SessionId session, long firstNumber, long nowNanos) {
        return ask(
                new Key(instance, session, firstNumber),
                new Question(logId, new Locate(logId, instance, session, firstNumber), nowNanos,
                        nowNanos + GIVE_UP_NANOS));
    }

    /**
     * Asks which value was delivered under an idempotency key, and repeats the question until {@code giveUpNanos}. A
     * producer asks when a value with a key is ready for delivery. The answer shows whether the key was used before.
     * If the answer should be announced, the question is sent only when the announcement is late.
     */
    Question askKey(LocateKey locate, KeyWatch watch, long nowNanos, long giveUpNanos) {
        Question question = new Question(locate.logId(), locate, nowNanos, giveUpNanos);
        KeyLocated announced = watch.onTurn(locate.instance(), locate.number());
        if (announced != null) {
            question.answer(announced);
            return question;
        }
        if (watch.covers(locate.number())) {
            question.watch = watch;
            await(question, nowNanos);
        }
        return ask(new Key(locate.instance(), locate.session(), locate.number()), question);
    }

    /**
     * Returns how many blocks may be in flight when another value with a key is sent. Each may need a question, and
     * the value's outcome is unknown without one. Half of the questions are left to values without keys.
     */
    int room() {
        return QUESTIONS_MAX / 2 - open.size();
    }

    /** Returns the learner that is asked now; null if there is none. */
    @Nullable
    NodeId learner() {
        return learners.isEmpty() ? null : learners.get(learner);
    }

    private Question ask(Key key, Question question) {
        if (learners.isEmpty() || open.size() >= QUESTIONS_MAX) {
            question.answered = true;
        } else {
            open.put(key, question);
            nextNanos = Math.min(nextNanos, question.nextNanos);
        }
        return question;
    }

    void onLocated(Located located) {
        Question question = open.remove(new Key(located.instance(), located.session(), located.number()));
        if (question != null) {
            question.index = located.index();
            question.answered = true;
        }
    }

    /** Returns whether a question has waited for the answer. */
    boolean onLocated(KeyLocated located) {
        Question question = open.remove(new Key(located.instance(), located.session(), located.number()));
        if (question != null) {
            question.answer(located);
        }
        return question != null;
    }

    /** Abandons the questions about any log other than {@code present}, because no learner will answer them. */
    void useLog(LogId present) {
        open.values().removeIf(question -> {
            question.answered |= !question.logId.equals(present);
            return question.answered;
        });
    }

    /** Sends the questions that are due, and gives up the questions that have timed out. */
    void onRound(long nowNanos, Effects effects) {
        if (nowNanos < nextNanos) {
            return;
        }
        nextNanos = NEVER;
        int askedLast = learner;
        for (Iterator<Question> it = open.values().iterator(); it.hasNext();) {
            Question question = it.next();
            if (nowNanos >= question.giveUpNanos) {
                question.answered = true;
                it.remove();
                continue;
            }
            if (nowNanos >= question.nextNanos) {
                if (question.askedOf == askedLast) {
                    // The present learner has not answered, so try the next one. A question that an earlier learner
                    // left unanswered must not move the client on, or it would keep returning to a dead learner.
                    learner = (askedLast + 1) % learners.size();
                }
                send(question, nowNanos, effects);
            }
            nextNanos = Math.min(nextNanos, Math.min(question.nextNanos, question.giveUpNanos));
        }

    }

    private void send(Question question, long nowNanos, Effects effects) {
        effects.send(learners.get(learner), question.message);
        if (question.watch != null) {
            question.watch.onLate();
            question.watch = null;
        }
        await(question, nowNanos);
    }

    private void await(Question question, long nowNanos) {
        question.askedOf = learner;
        question.nextNanos = nowNanos + question.waitNanos;
        question.waitNanos = Math.min(2 * question.waitNanos, WAIT_NANOS_MAX);
    }

    long nextDeadlineNanos() {
        return open.isEmpty() ? NEVER : nextNanos;
    }
}
