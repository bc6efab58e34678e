package io.synod.torture.workload.user;

import java.nio.ByteBuffer;
import java.util.Base64;

/**
 * Recognises the values that the library submits for objects, by the layout in {@code docs/internals/wire-format.md}.
 */
public final class ObjectValues {

    /** The values of replicated objects begin like this, in Base64. */
    private static final String MARK = "sx6XXAjk";
    private static final int MARK_BYTES = 8;
    private static final int NAME_LENGTH_MASK = 0x7f;
    private static final long NOTICE_NUMBER = -1;

    private ObjectValues() {}

    /** Returns whether a value, given in Base64, belongs to a replicated object. */
    public static boolean isOfObject(String value) {
        return value.startsWith(MARK);
    }

    /**
     * Returns the name by which the history tells a value from all others. A command has the number of its call in its
     * bytes. A notice has no such number, and a copy may submit an equal notice again, so its name includes the session
     * and the number under which it was submitted.
     */
    public static String idOf(String value, String session, long number) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(value));
        int callNumberAt = MARK_BYTES + 1 + (bytes.get(MARK_BYTES) & NAME_LENGTH_MASK) + Long.BYTES;
        return bytes.getLong(callNumberAt) == NOTICE_NUMBER ? session + " " + number + " " + value : value;
    }
}
