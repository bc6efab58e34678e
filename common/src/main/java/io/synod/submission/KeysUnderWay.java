package io.synod.submission;

import io.synod.client.RefusalReason;
import io.synod.client.ValueKey;
import io.synod.protocol.Digest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tracks each submitted value that has an idempotency key and no outcome yet. A later request with the same key and the
 * same value gets the outcome of the first request. A later request with the same key and a different value is refused.
 * Only the event loop's thread may use this class.
 */
final class KeysUnderWay {

    private record Value(ValueKey key, List<Consumer<ValueOutcome>> outcomes) {}

    private final Map<Long, Value> bySerial = new HashMap<>();
    private final Map<Digest, Value> byKey = new HashMap<>();

    /** Attaches a request to the outstanding value that has the same key; returns false if there is no such value. */
    boolean join(ValueKey key, Consumer<ValueOutcome> outcome) {
        Value first = byKey.get(key.digest());
        if (first == null) {
            return false;
        }
        if (first.key().value().equals(key.value())) {
            first.outcomes().add(outcome);
        } else {
            outcome.accept(new ValueOutcome.Refused(RefusalReason.KEY_OF_ANOTHER_VALUE));
        }
        return true;
    }

    /** Records a submitted value whose key no other outstanding value has. */
    void begin(long serial, ValueKey key, Consumer<ValueOutcome> outcome) {
        Value value = new Value(key, new ArrayList<>(List.of(outcome)));
        bySerial.put(serial, value);
        byKey.put(key.digest(), value);
    }

    /** Gives the same outcome to all requests for all outstanding values. */
    void completeAll(ValueOutcome outcome) {
        for (long serial : List.copyOf(bySerial.keySet())) {
            complete(serial, outcome);
        }
    }

    /**
     * Gives a value's outcome to all requests that wait for it. Returns false if {@code serial}, the client's serial
     * number for the value, belongs to no outstanding value with a key.
     */
    boolean complete(long serial, ValueOutcome outcome) {
        Value value = bySerial.remove(serial);
        if (value == null) {
            return false;
        }
        byKey.remove(value.key().digest());
        value.outcomes().forEach(waiting -> waiting.accept(outcome));
        return true;
    }
}
