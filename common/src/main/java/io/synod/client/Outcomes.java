package io.synod.client;

import io.synod.protocol.message.KeyLocated;
import io.synod.role.Effects;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Outputs and counts the outcomes of a lane's values, in the order in which the values were submitted. Sometimes the
 * client must ask a learner for a value's index in its instance. That value's outcome and all later outcomes then wait
 * for the answer. {@link Locator} bounds that wait. A value with an idempotency key may have been delivered elsewhere
 * in the log, so its outcome depends on a learner's answer too. But values without a key do not wait for that answer.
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

    /** Outputs an outcome that needs no answer from a learner, or queues it behind the deferred outcomes. */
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
     * @param offset the index of the outcome's first value, minus the index that the question asks for
     */
    void giveLocated(ClientOutput.Decided outcome, Locator.Question question, int offset, Effects effects) {
        deferred.addLast(new Deferred(outcome, question, offset));
        release(effects);
    }

    /**
     * Outputs the outcome of a value with a key as soon as a learner says which value was delivered under the key.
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
            case ClientOutput.Decided decided -> counters.decided(decided.count());
            case ClientOutput.Refused refused -> counters.refused(refused.count());
            case ClientOutput.Unknown unknown -> counters.unknown(unknown.count());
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
     * Returns the outcome of a value that has a key. A learner's answer names the instance in which a value was
     * delivered under that key. This method compares that instance with the submitted value's <i>turn</i>: the instance
     * in which the value would be delivered if its key were new. A delivery at or before the turn determines the
     * outcome. A delivery after the turn means that learners have since forgotten the key, and that the key was used
     * again. The outcome is then unknown.
     */
    private ClientOutput judged(Keyed keyed) {
        ClientOutput.Decided outcome = keyed.outcome;
        Locator.Delivery delivery = keyed.question.delivery();
        if (delivery == null) {
            return keyed.unknown;
        }
        if (delivery.value().equals(KeyLocated.CONFLICT)) {
            return new ClientOutput.Refused(outcome.lane(), outcome.firstSerial(), 1, RefusalReason.CONFLICT);
        }
        long instance = rules.instanceOfKey(delivery.instance(), outcome.instance());
        if (instance > outcome.instance()) {
            return keyed.unknown;
        }
        return delivery.value().equals(keyed.key.value())
                ? outcome.at(instance, delivery.index())
                : new ClientOutput.Refused(outcome.lane(), outcome.firstSerial(), 1,
                        RefusalReason.KEY_OF_ANOTHER_VALUE);
    }
}
