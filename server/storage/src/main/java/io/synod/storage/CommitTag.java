package io.synod.storage;

import io.synod.protocol.BitMixer;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Sixteen random bytes by which a store tells its own commits from any other bytes in its files.
 *
 * @param high the first half of the tag
 * @param low the second half of the tag
 */
public record CommitTag(long high, long low) {

    /** The size of a mark, which holds the tag, the commit's number, and a check over both. */
    public static final int BYTES = 4 * Long.BYTES;

    private static final int NUMBER_AT = 2 * Long.BYTES;
    private static final int CHECK_AT = 3 * Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Returns the mark of a commit: the tag, with the commit's number and the check behind it. */
    public byte[] mark(long number) {
        return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).putLong(number).putLong(check(number)).array();
    }

    /** Computes the check that tells a whole mark from a mark that is split or damaged. */
    private long check(long number) {
        return BitMixer.mix(number ^ BitMixer.mix(low));
    }

    /** Returns the number of a mark; -1 if the bytes are no mark with this tag. */
    public long numberOf(byte[] mark) {
        return mark.length == BYTES ? numberAt(mark, 0) : -1;
    }

    /** Returns the number of the mark that begins at an offset; -1 if no mark begins there. */
    public long numberAt(byte[] bytes, int at) {
        if ((long) LONG.get(bytes, at) != high || (long) LONG.get(bytes, at + Long.BYTES) != low) {
            return -1;
        }
        long number = (long) LONG.get(bytes, at + NUMBER_AT);
        return (long) LONG.get(bytes, at + CHECK_AT) == check(number) ? number : -1;
    }
}
