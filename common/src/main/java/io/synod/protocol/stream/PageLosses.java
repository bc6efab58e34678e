package io.synod.protocol.stream;

import org.jspecify.annotations.Nullable;

/**
 * What a binary page of the log says about the values that its reader does not get (rule T10).
 *
 * @param mayHaveDropped whether the selected streams may have values before the first retained instance
 * @param hasOmittedErased whether the page leaves out an erased value of the selected streams
 * @param mayPassErasure whether an erasure of any stream may lie at or after the position that the reader has named, or
 *     was delivered during the read. What the reader has got so far may then have erased values (rule T17)
 * @param mayMeetErasure whether an erasure was delivered during the read, or after what the reader says it has seen
 */
public record PageLosses(boolean mayHaveDropped, boolean hasOmittedErased, boolean mayPassErasure,
        boolean mayMeetErasure) {

    /** Versions up to 0.4.0 write the kind of a frame in this place, which never has this bit. */
    private static final int IS_KNOWN = 0x80;
    private static final int DROPPED = 1;
    private static final int ERASED = 2;
    private static final int PASSES_ERASURE = 4;
    private static final int MEETS_ERASURE = 8;

    public byte toByte() {
        return (byte) (IS_KNOWN | (mayHaveDropped ? DROPPED : 0) | (hasOmittedErased ? ERASED : 0)
                | (mayPassErasure ? PASSES_ERASURE : 0) | (mayMeetErasure ? MEETS_ERASURE : 0));
    }

    /** Reads what {@link #toByte} wrote; returns null for the byte of an earlier version. */
    public static @Nullable PageLosses of(byte bits) {
        return (bits & IS_KNOWN) == 0 ? null
                : new PageLosses((bits & DROPPED) != 0, (bits & ERASED) != 0, (bits & PASSES_ERASURE) != 0,
                        (bits & MEETS_ERASURE) != 0);
    }
}
