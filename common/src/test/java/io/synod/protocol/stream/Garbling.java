package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import java.util.Arrays;
import java.util.SplittableRandom;

/** Damages bytes for tests of parsers. */
public final class Garbling {

    private static final byte[] EDGES = {0, 1, 2, 3, 8, 9, Byte.MAX_VALUE, Byte.MIN_VALUE, -1};

    private Garbling() {}

    /**
     * Returns bytes with a few of them changed, and sometimes cut or lengthened. They lie in the middle of an array, as
     * values in a batch do.
     */
    public static Bytes of(Bytes whole, SplittableRandom random) {
        int length = random.nextInt(4) == 0 ? random.nextInt(whole.length() + 4) : whole.length();
        byte[] bytes = Arrays.copyOf(whole.toByteArray(), length);
        for (int left = random.nextInt(4); left > 0 && length > 0; left--) {
            bytes[random.nextInt(length)] =
                    random.nextBoolean() ? EDGES[random.nextInt(EDGES.length)] : (byte) random.nextInt();
        }
        byte[] around = new byte[length + 2];
        System.arraycopy(bytes, 0, around, 1, length);
        return Bytes.wrap(around, 1, length);
    }
}
