package io.synod.internal.append;

import io.synod.protocol.Bytes;
import io.synod.submission.ValueOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Values that are submitted by one call, and who waits for each. So the client's loop works once a group, not once a value. One thread fills
 * it; once it is submitted, any may read it.
 */
public final class ValueGroup {

    /** What a value counts beside its bytes, for what is kept of it. */
    private static final int OVERHEAD_BYTES = 256;

    private final List<Bytes> values = new ArrayList<>();
    private final List<Bytes> keys = new ArrayList<>();
    private final List<Consumer<ValueOutcome>> receivers = new ArrayList<>();
    private long room;

    /** The room that a value of so many bytes takes while it is under way. */
    static long roomOf(int bytes) {
        return (long) bytes + OVERHEAD_BYTES;
    }

    /** Returns the room that these values take while they are under way. */
    static long roomOf(List<Bytes> values) {
        long sum = 0;
        for (int i = 0; i < values.size(); i++) {
            sum += roomOf(values.get(i).length());
        }
        return sum;
    }

    /** Whether a value may join: all have an idempotency key, or none has. */
    boolean takes(@Nullable String key) {
        return isEmpty() || keys.isEmpty() == (key == null);
    }

    /** Adds a value that it {@link #takes}. */
    public ValueGroup add(byte[] value, @Nullable String key, Consumer<ValueOutcome> receiver) {
        values.add(Bytes.wrap(value));
        if (key != null) {
            keys.add(Bytes.ofUtf8(key));
        }
        receivers.add(receiver);
        room += roomOf(value.length);
        return this;
    }

    /** Adds the values of a group that it {@link #takes}. */
    ValueGroup addAll(ValueGroup other) {
        values.addAll(other.values);
        keys.addAll(other.keys);
        receivers.addAll(other.receivers);
        room += other.room;
        return this;
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    List<Bytes> values() {
        return values;
    }

    /** The key of each value; null if they have none. */
    @Nullable
    List<Bytes> keys() {
        return keys.isEmpty() ? null : keys;
    }

    /** The room that all values take. */
    long room() {
        return room;
    }

    /** Tells the outcomes of values that follow each other, given that of the first. */
    void tell(int first, int count, ValueOutcome outcome) {
        for (int i = 0; i < count; i++) {
            receivers.get(first + i).accept(outcome.further(i));
        }
    }
}
