package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;

/**
 * The digests by which a repeat under an idempotency key is told from another value. Learners remember one of the two,
 * so a value must be compared by both.
 *
 * @param essence covers the value's {@linkplain LabeledValue#essence essence}, which a retry has in common with the
 *     first attempt
 * @param verbatim covers the bytes as they were submitted
 */
public record ValueDigests(Digest essence, Digest verbatim) {

    /** Returns the digests of a value that is no append. */
    public static ValueDigests of(Bytes value) {
        LabeledValue labeled = LabeledValue.of(value);
        Bytes essence = labeled == null ? value : labeled.essenceAlone();
        Digest verbatim = Digest.of(value);
        return new ValueDigests(essence.equals(value) ? verbatim : Digest.of(essence), verbatim);
    }

    /** Returns the digests of a keyed value, whether it is an append or not. */
    public static ValueDigests ofAny(Bytes value) {
        AtomicAppend append = AtomicAppend.read(value);
        return append == null ? of(value) : of(append);
    }

    /** Returns the digests of an append, which do not cover its conditions (rule T4). */
    public static ValueDigests of(AtomicAppend append) {
        Digest verbatim = append.identity();
        AtomicAppend essence = append.hasKey() ? append.essence() : append;
        return new ValueDigests(essence.equals(append) ? verbatim : essence.identity(), verbatim);
    }

    /**
     * Returns the digest that learners remember if the value is delivered at a protocol level. Releases that speak only
     * the lower levels know no essence, and all learners must have the same state.
     */
    public Digest rememberedAt(int level) {
        return level >= Levels.BOUND ? essence : verbatim;
    }

    /** Returns whether this value repeats the value of which learners remember the given digest. */
    public boolean repeats(Digest remembered) {
        return remembered.equals(essence) || remembered.equals(verbatim);
    }
}
