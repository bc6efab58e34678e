package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;

/**
 * The value that was delivered under an idempotency key which the log's table may have forgotten (rule U6).
 *
 * @param essence the digest of the value's essence
 */
public record KeyOriginal(long instance, int index, Digest essence) {

    /** Returns whether a value or an encoded append under the same key is a retry, and not another value. */
    public boolean isRepeatedBy(Bytes value) {
        return ValueDigests.ofAny(value).repeats(essence);
    }
}
