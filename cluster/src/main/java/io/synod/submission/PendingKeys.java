package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.protocol.Digest;
import io.synod.role.Deterministic;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tracks each submitted value that has an idempotency key and no outcome yet. A later request with the same key and the
 * same value gets the outcome of the first request. A different value under the same key is submitted too, since only
 * the log can say which of the two gets the key. An append with a {@linkplain ValueKey#isStandIn stand-in key} shares
 * its outcome with no other request.
 */
@Deterministic
final class PendingKeys {

    private record Value(ValueKey key, List<Consumer<ValueOutcome>> outcomes) {}

    private final SubmissionRules rules;
    private final Map<Long, Value> bySerial = new LinkedHashMap<>();
    private final Map<Digest, Value> byKey = new LinkedHashMap<>();

    PendingKeys(SubmissionRules rules) {
        this.rules = rules;
    }

    /** Has a request share the outcome of an equal outstanding value with its key. Returns false if there is none. */
    boolean join(ValueKey key, Consumer<ValueOutcome> outcome) {
        Value first = rules.identifies(key) ? byKey.get(key.digest()) : null;
        if (first == null || !rules.repeats(first.key(), key)) {
            return false;
        }
        // A repeat may have other conditions than the first append, and a proof is about those of the first.
        first.outcomes().add(shared -> outcome.accept(shared instanceof ValueOutcome.Refused refused
                ? new ValueOutcome.Refused(refused.reason(), refused.detail()) : shared));
        return true;
    }

    /** Starts to track a submitted value. */
    void begin(long serial, ValueKey key, Consumer<ValueOutcome> outcome) {
        Value value = new Value(key, new ArrayList<>(List.of(outcome)));
        bySerial.put(serial, value);
        if (rules.identifies(key)) {
            byKey.putIfAbsent(key.digest(), value);
        }
    }

    /** Completes every waiting request with the given outcome. */
    void completeAll(ValueOutcome outcome) {
        for (long serial : List.copyOf(bySerial.keySet())) {
            complete(serial, outcome);
        }
    }

    /**
     * Gives an outcome to all requests that wait for the value with the given serial number. Returns false if that
     * value is not tracked here.
     */
    boolean complete(long serial, ValueOutcome outcome) {
        Value value = bySerial.remove(serial);
        if (value == null) {
            return false;
        }
        byKey.remove(value.key().digest(), value);
        value.outcomes().forEach(waiting -> waiting.accept(outcome));
        return true;
    }
}
