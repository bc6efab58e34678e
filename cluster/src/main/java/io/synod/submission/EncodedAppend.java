package io.synod.submission;

import io.synod.client.ValueKey;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.ValueDigests;
import io.synod.role.Deterministic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An append in the form in which the client takes it. The caller's thread encodes the append and computes its digest,
 * so that the event loop does not have to.
 *
 * @param log the log that the append's positions belong to; {@link LogId#UNKNOWN} means the present log
 */
@Deterministic
public record EncodedAppend(AtomicAppend append, LogId log, ValueKey key, Bytes bytes) {

    private static final ValueKey STAND_IN = new ValueKey(AtomicAppend.STAND_IN_KEY,
            Digest.of(AtomicAppend.STAND_IN_KEY), new ValueDigests(Digest.NONE, Digest.NONE));

    /**
     * Encodes an append.
     *
     * @param key the idempotency key; null if and only if {@link AtomicAppend#hasKey} is false
     */
    public static EncodedAppend of(AtomicAppend append, @Nullable Bytes key, LogId log) {
        Bytes bytes = append.toBytes();
        return new EncodedAppend(append, log, key == null ? STAND_IN : ValueKey.of(key, bytes), bytes);
    }

    /** Returns the append for a log in which its positions are valid too. */
    public EncodedAppend in(LogId valid) {
        return new EncodedAppend(append, valid, key, bytes);
    }

    EncodedAppend withoutMark() {
        return of(append.withMark(AtomicAppend.NO_MARK), append.hasKey() ? key.key() : null, log);
    }

    /** Returns the append with other conditions. The key stays, since its digests do not cover them (rule T4). */
    EncodedAppend withConditions(List<AtomicAppend.Condition> conditions, LogId ofLog) {
        AtomicAppend renewed = append.withConditions(conditions);
        return new EncodedAppend(renewed, ofLog, key, renewed.toBytes());
    }
}
