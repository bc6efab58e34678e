package io.synod.client;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ValueDigests;

/**
 * The idempotency key of a value. The value is delivered once under its key, even if it is submitted many times or by
 * several clients.
 *
 * @param key the key in the form that the log entry stores ({@link QuotedKey}), 1 to
 *     {@link io.synod.protocol.ProtocolLimits#KEY_BYTES_MAX} bytes
 * @param digest the digest of the key, without quotes
 * @param value the digests of the value; they show whether two values with the same key are the same
 */
public record ValueKey(Bytes key, Digest digest, ValueDigests value) {

    public static ValueKey of(Bytes key, Bytes value) {
        AtomicAppend append = AtomicAppend.read(value);
        return new ValueKey(key, QuotedKey.digest(key),
                append == null ? ValueDigests.of(value) : ValueDigests.of(append));
    }

    /**
     * Returns whether the key only stands in for an idempotency key, in an append that has none. Two such appends are
     * never the same append, even if their keys and their bytes are equal.
     */
    public boolean isStandIn() {
        return value.verbatim().equals(Digest.NONE);
    }
}
