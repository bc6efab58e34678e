package io.synod.protocol.stream;

/**
 * What a binary page of the log says about the values that its reader does not get (rule T10).
 *
 * @param mayHaveDropped whether the selected streams may have values before the first retained instance
 * @param hasOmittedErased whether the page leaves out an erased value of the selected streams
 * @param passed the erasures that may lie at or after the position that the reader has named, or were delivered during
 *     the read. What the reader has got so far may have values that they erase (rule T17)
 * @param met the erasures that were delivered during the read, or after what the reader says it has seen
 */
public record PageLosses(boolean mayHaveDropped, boolean hasOmittedErased, Erasures passed, Erasures met) {

    /** Whether some erasures may have taken a value of the selected streams. */
    public enum Erasures {
        NONE, OF_OTHER_STREAMS, OF_THESE_STREAMS;

        private int toBits(int any) {
            return this == NONE ? 0 : this == OF_THESE_STREAMS ? any : any | any << SPARES_SHIFT;
        }

        private static Erasures of(byte bits, int any) {
            return (bits & any) == 0 ? NONE : (bits & any << SPARES_SHIFT) == 0 ? OF_THESE_STREAMS : OF_OTHER_STREAMS;
        }
    }

    /** Clients of 0.7.0 ignore a byte without this bit. */
    private static final int IS_KNOWN = 0x80;
    private static final int DROPPED = 1;
    private static final int ERASED = 2;
    private static final int PASSES_ERASURE = 4;
    private static final int MEETS_ERASURE = 8;
    private static final int SPARES_SHIFT = 2;

    public byte toByte() {
        return (byte) (IS_KNOWN | (mayHaveDropped ? DROPPED : 0) | (hasOmittedErased ? ERASED : 0)
                | passed.toBits(PASSES_ERASURE) | met.toBits(MEETS_ERASURE));
    }

    /** Reads what {@link #toByte} wrote. */
    public static PageLosses of(byte bits) {
        return new PageLosses((bits & DROPPED) != 0, (bits & ERASED) != 0,
                Erasures.of(bits, PASSES_ERASURE), Erasures.of(bits, MEETS_ERASURE));
    }
}
