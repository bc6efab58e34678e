package io.synod.client;

import io.synod.client.output.ClientOutput;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.message.KeyLocated;
import io.synod.role.Effects;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Outputs and counts the outcomes of a producer's values, in the order in which the values were submitted. Sometimes
 * the client must ask a learner for a value's index in its instance. That value's outcome and all later outcomes are
 * then <i>deferred</i> until the answer arrives or {@link Locator} gives up.
 *
 * <p>The outcome of a value with an idempotency key also needs a learner's answer, because the key may have been used
 * before. These outcomes wait in a separate queue, so they do not hold up the values without a key.
 */
final class Outcomes {

    private record Deferred(ClientOutput outcome, Locator.@Nullable Question question, int offset) {}

    private record Keyed(
            ClientOutput.Decided outcome, ClientOutput.Unknown unknown, ValueKey key, Locator.Question question) {}

    private final ClientRules rules;
    private final ClientCounters counters;
    private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();
    private final ArrayDeque<Keyed> keyed = new ArrayDeque<>();

    Outcomes(ClientRules rules, ClientCounters counters) {
        this.rules = rules;
        this.counters = counters;
    }

    /**
     * Outputs an outcome that needs no answer from a learner. If earlier outcomes are deferred, it waits behind them.
     */
    void give(ClientOutput outcome, Effects effects) {
        if (deferred.isEmpty()) {
            output(outcome, effects);
        } else {
            deferred.addLast(new Deferred(outcome, null, 0));
        }
    }

    /**
     * Outputs an outcome as soon as a learner has supplied the missing index, or the client has stopped asking.
     *
     * @param offset the index of the outcome's first value, relative to the index in the learner's answer
     */
    void giveLocated(ClientOutput.Decided outcome, Locator.Question question, int offset, Effects effects) {
        deferred.addLast(new Deferred(outcome, question, offset));
        release(effects);
    }

    /**
     * Outputs the outcome of a value that has an idempotency key. The outcome is held back until a learner says which
     * value was delivered under that key.
     *
     * @param outcome the outcome if this value is the first value under its key
     * @param unknown the outcome if no learner answers
     */
    void giveKeyed(
            ClientOutput.Decided outcome,
            ClientOutput.Unknown unknown,
            ValueKey key,
            Locator.Question question,
            Effects effects) {
        keyed.addLast(new Keyed(outcome, unknown, key, question));
        release(effects);
    }

    /** Outputs the deferred outcomes whose questions are answered. */
    void release(Effects effects) {
        for (Deferred first = deferred.peekFirst(); first != null; first = deferred.peekFirst()) {
            if (first.question != null && !first.question.isAnswered()) {
                break;
            }
            deferred.removeFirst();
            output(located(first), effects);
        }
        for (Keyed first = keyed.peekFirst(); first != null; first = keyed.peekFirst()) {
            if (!first.question.isAnswered()) {
                return;
            }
            keyed.removeFirst();
            output(judged(first), effects);
        }
    }

    /** Outputs all deferred outcomes with what is known so far, because no more answers will come. */
    void releaseAll(Effects effects) {
        for (Deferred next = deferred.pollFirst(); next != null; next = deferred.pollFirst()) {
            output(located(next), effects);
        }
        for (Keyed next = keyed.pollFirst(); next != null; next = keyed.pollFirst()) {
            output(judged(next), effects);
        }
    }

    boolean isEmpty() {
        return deferred.isEmpty() && keyed.isEmpty();
    }

    private void output(ClientOutput outcome, Effects effects) {
        switch (outcome) {
            case ClientOutput.Decided decided -> counters.decided += decided.count();
            case ClientOutput.Refused refused -> counters.refused += refused.count();
            case ClientOutput.Unknown unknown -> counters.unknown += unknown.count();
            case ClientOutput.SessionOpened unused -> {}
            case ClientOutput.SessionLost unused -> {}
        }
        effects.output(outcome);
    }

    private static ClientOutput located(Deferred deferred) {
        return deferred.question != null && deferred.question.index() >= 0
                && deferred.outcome instanceof ClientOutput.Decided decided
                        ? decided.withFirstIndex(deferred.question.index() + deferred.offset)
                        : deferred.outcome;
    }

    /**
     * Determines the outcome of a value that has an idempotency key. A learner's answer says which value was delivered
     * under the key, and where. If the same value was delivered, the outcome is its position. If a different value was
     * delivered, the submitted value is refused.
     *
     * <p>The answer may name a later instance than the one that holds the submitted value. This means that the learners
     * have since forgotten the key, and that the key was then reused. Such an answer says nothing about the submitted
     * value, so the outcome is unknown.
     */
    private ClientOutput judged(Keyed keyed) {
        ClientOutput.Decided outcome = keyed.outcome;
        Locator.Delivery delivery = keyed.question.delivery();
        if (delivery == null) {
            return keyed.unknown;
        }
        if (delivery.value().equals(KeyLocated.CONFLICT)) {
            return new ClientOutput.Refused(outcome.producer(), outcome.firstSerial(), 1, RefusalReason.CONFLICT);
        }
        long instance = rules.instanceOfKey(delivery.instance(), outcome.instance());
        if (instance > outcome.instance()) {
            return keyed.unknown;
        }
        return keyed.key.value().repeats(delivery.value())
                ? outcome.at(instance, delivery.index())
                : new ClientOutput.Refused(outcome.producer(), outcome.firstSerial(), 1,
                        RefusalReason.KEY_OF_ANOTHER_VALUE);
    }
}
