package io.synod.internal.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Writes into an array that grows. Not for several threads. */
public final class StateWriter {

    /** These are the bits of the byte before a record or an object. Format 1 has only the first bit, and reads any bit as that one. */
    static final int PRESENT = 1;
    static final int COUNTS_IN_LAYOUT = 2;
    static final int WITH_FINALS = 4;

    /** An object graph that is deeper than this is taken for one that holds itself. */
    private static final int DEPTH_MAX = 500;

    private final boolean canonical;
    private byte[] bytes = new byte[64];
    private int length;
    private int depth;
    /** The sum of the layouts of the records and objects that were written. */
    private long layouts;
    private @Nullable Queue<Comparator<?>> comparators;

    public StateWriter() {
        this(false);
    }

    private StateWriter(boolean canonical) {
        this.canonical = canonical;
    }

    /** Returns a slower writer that gives equal states the same bytes, whatever order a {@code HashMap} has. */
    public static StateWriter canonical() {
        return new StateWriter(true);
    }

    boolean isCanonical() {
        return canonical;
    }

    /** Writes one byte. */
    public void writeByte(int value) {
        room(1);
        bytes[length++] = (byte) value;
    }

    /** Writes 8 bytes, big-endian. */
    public void writeLong(long value) {
        room(Long.BYTES);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[length++] = (byte) (value >>> shift);
        }
    }

    /** Writes a number in as few bytes as it needs, small ones of either sign in one. */
    public void writeNumber(long value) {
        room(10);
        long rest = value << 1 ^ value >> 63;
        while ((rest & ~0x7FL) != 0) {
            bytes[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte) rest;
    }

    /** Writes bytes with their length before them. */
    public void writeBytes(byte[] value) {
        writeNumber(value.length);
        writeRaw(value);
    }

    /** Writes bytes as they are. */
    public void writeRaw(byte[] value) {
        room(value.length);
        System.arraycopy(value, 0, bytes, length, value.length);
        length += value.length;
    }

    /** Writes a text in UTF-8. It refuses a lone surrogate, which would come back as a question mark. */
    public void writeText(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        if (encoded.length > 0 && value.indexOf('?') < 0 && contains(encoded, (byte) '?')) {
            throw new IllegalArgumentException("a text with half of a surrogate pair cannot be stored");
        }
        writeBytes(encoded);
    }

    private static boolean contains(byte[] all, byte wanted) {
        for (byte one : all) {
            if (one == wanted) {
                return true;
            }
        }
        return false;
    }

    /** Writes whether a value is not null, and returns that too. */
    boolean writePresence(@Nullable Object value) {
        writeByte(value == null ? 0 : 1);
        return value != null;
    }

    /**
     * Begins a record or an object that is there.
     *
     * @param layout a hash of the names and types of its parts
     */
    void writeHead(int layout, boolean withFinals) {
        writeByte(PRESENT | (withFinals ? WITH_FINALS : 0) | (canonical ? 0 : COUNTS_IN_LAYOUT));
        layouts += canonical ? 0 : Integer.toUnsignedLong(layout);
    }

    /** Ends a command or a snapshot with the sum that {@link StateReader#end} compares. A reader of format 1 does not read so far. */
    public void end() {
        if (layouts != 0) {
            writeLong(layouts);
        }
    }

    /**
     * Makes containers write how they sort from now on. Commands must not use it, because their arguments must arrive alike at copies that read
     * format 1.
     *
     * @return the queue that takes the application's own comparators, in their order
     */
    Queue<Comparator<?>> keepSorting() {
        comparators = new ArrayDeque<>();
        return comparators;
    }

    /** Returns the bits of {@link Sorting} that are to be written for a container. */
    int noteSorting(Object container) {
        if (comparators == null) {
            return Sorting.NONE;
        }
        int sorting = Sorting.of(container);
        if ((sorting & Sorting.OWN) != 0) {
            // A comparator that is not known is never used, because its container is declared as one that does not sort.
            Comparator<?> own = Sorting.comparator(container);
            comparators.add(own == null ? Comparator.naturalOrder() : own);
        }
        return sorting;
    }

    void enter() {
        if (++depth > DEPTH_MAX) {
            throw new IllegalArgumentException("objects are nested deeper than " + DEPTH_MAX + ", or hold themselves");
        }
    }

    void leave() {
        depth--;
    }

    /** How many bytes were written. */
    public int length() {
        return length;
    }

    /** Returns a copy of what was written. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, length);
    }

    private void room(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes,
                    Math.max(Math.addExact(length, more), (int) Math.min(2L * length, 2_147_483_000L)));
        }
    }
}
