package io.synod.client;

import io.synod.protocol.Bytes;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of one submit call. This object drops its reference to the values as soon as all values are encoded into
 * blocks.
 */
final class Submission {

    final long firstSerial;
    final int count;
    final long submittedNanos;

    /** The idempotency key; null if there is no key. A submit call with a key has only one value. */
    final @Nullable ValueKey key;

    private List<Bytes> values;

    /** How many of the values are in blocks. */
    int sealed;

    /** How many of the values have their outcome. */
    int completed;

    Submission(long firstSerial, List<Bytes> values, @Nullable ValueKey key, long submittedNanos) {
        this.firstSerial = firstSerial;
        this.count = values.size();
        this.values = values;
        this.key = key;
        this.submittedNanos = submittedNanos;
    }

    /** The first value that is not in a block yet. */
    Bytes next() {
        return values.get(sealed);
    }

    void sealNext() {
        if (++sealed == count) {
            values = List.of();
        }
    }

    /** Returns whether a value that is not in a block yet belongs to a replicated object. */
    boolean hasUnsealedObjectValue() {
        return values.stream().skip(sealed).anyMatch(value -> ObjectLayout.isOfObject(value.buffer()));
    }

    boolean isSealed() {
        return sealed == count;
    }

    /** Returns the total size of the values that are not in a block yet, in bytes. */
    long bytesUnsealed() {
        long bytes = 0;
        for (int i = sealed; i < count; i++) {
            bytes += values.get(i).length();
        }
        return bytes;
    }
}
