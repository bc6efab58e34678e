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
 * The values with an idempotency key that were submitted and have no outcome yet. A request with the key of one of them
 * waits for its outcome, or is refused if it has another value. Only the loop's thread may use it.
 */
final class KeysUnderWay {

    private record Value(ValueKey key, List<Consumer<ValueOutcome>> outcomes) {}

    private final Map<Long, Value> bySerial = new HashMap<>();
    private final Map<Digest, Value> byKey = new HashMap<>();

    /** Joins a value to the one under way with its key; returns false if there is none. */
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

    /** A value was submitted whose key is not under way. */
    void begin(long serial, ValueKey key, Consumer<ValueOutcome> outcome) {
        Value value = new Value(key, new ArrayList<>(List.of(outcome)));
        bySerial.put(serial, value);
        byKey.put(key.digest(), value);
    }

    /** Gives all who wait for any value the same outcome. */
    void completeAll(ValueOutcome outcome) {
        for (long serial : List.copyOf(bySerial.keySet())) {
            complete(serial, outcome);
        }
    }

    /** Gives all who wait for a value its outcome; returns false if the serial is not that of a value with a key. */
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
