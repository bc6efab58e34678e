package io.synod.internal.state;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link StateWriter} wrote. Damaged bytes end in {@link IllegalArgumentException}. Not for several threads.
 */
public final class StateReader {

    private static final int FORMER_BITS = 9;

    /** Puts each element after those before it. */
    private static final Comparator<Object> IN_STORED_ORDER = (unusedOne, unusedOther) -> 1;

    private final byte[] bytes;
    private final int end;
    private final @Nullable RandomGenerator order;
    private int at;
    private long layouts;
    private @Nullable Queue<Comparator<?>> comparators;
    private final int start;
    private final Nesting nesting = new Nesting(Integer.MAX_VALUE);
    private @Nullable References references;
    private boolean isSnapshot;
    private boolean isTrial;
    private @Nullable Set<Object> spared;

    public StateReader(byte[] bytes, int offset, int length) {
        this(bytes, offset, length, null);
    }

    private StateReader(byte[] bytes, int offset, int length, @Nullable RandomGenerator order) {
        this.bytes = bytes;
        this.at = offset;
        this.start = offset;
        this.end = offset + length;
        this.order = order;
    }

    public StateReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    /**
     * Returns a reader that fills unordered sets and maps in an order drawn from {@code order}, as another process may
     * have them.
     */
    public static StateReader shuffling(byte[] bytes, RandomGenerator order) {
        return new StateReader(bytes, 0, bytes.length, order);
    }

    /** Returns a reader of what a writer {@linkplain StateWriter#forCopy for copies} has written. */
    static StateReader ofCopy(StateWriter out) {
        StateReader in = new StateReader(out.toByteArray());
        in.references = new References();
        in.comparators = out.comparators();
        return in;
    }

    /** Returns a reader of the remaining bytes, which are the fields of a snapshot. */
    StateReader asSnapshot() {
        StateReader in = new StateReader(bytes, at, end - at, order);
        in.references = new References();
        in.isSnapshot = true;
        return in;
    }

    /** As {@link #asSnapshot}, for values that are only looked at. They may lack what a constructor gives them. */
    StateReader asTrial() {
        StateReader in = asSnapshot();
        in.isTrial = true;
        return in;
    }

    boolean isSnapshot() {
        return isSnapshot;
    }

    boolean isTrial() {
        return isTrial;
    }

    /** Returns the values that were read so far; null if the bytes have no references. */
    @Nullable
    References references() {
        return references;
    }

    /** Names values that others hold too, so that nothing is read into them. */
    void spare(Set<Object> shared) {
        if (!shared.isEmpty()) {
            if (spared == null) {
                spared = Constructed.identitySet();
            }
            spared.addAll(shared);
        }
    }

    boolean spares(@Nullable Object value) {
        return spared != null && spared.contains(value);
    }

    /** Says which value begins at a position, before its parts are read. */
    void made(int position, Object value) {
        if (references != null) {
            references.made(position, value);
        }
    }

    /** Returns how many bytes were read. */
    int position() {
        return at - start;
    }

    void moveTo(int position) {
        at = start + position;
    }

    /** Reads the parts of a value. */
    void deeper(Runnable parts) {
        var unused = nesting.deeper(() -> {
            parts.run();
            return this;
        });
    }

    /** Returns the next byte without reading it. */
    public byte peek() {
        require(1);
        return bytes[at];
    }

    /** Reads one byte. */
    public byte readByte() {
        require(1);
        return bytes[at++];
    }

    /** Reads 8 bytes, big-endian. */
    public long readLong() {
        require(Long.BYTES);
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = value << 8 | bytes[at++] & 0xFF;
        }
        return value;
    }

    /** Reads what {@link StateWriter#writeNumber} wrote. */
    public long readNumber() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = readByte();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value >>> 1 ^ -(value & 1);
            }
        }
        throw new IllegalArgumentException("a number of more than 64 bits");
    }

    /** Reads a count of things that take a byte each at least. */
    public int readCount() {
        return asCount(readNumber());
    }

    private int asCount(long count) {
        if (count < 0 || count > end - at) {
            throw new IllegalArgumentException(
                    "there are " + (end - at) + " bytes left, which is too few for " + count + " more");
        }
        return (int) count;
    }

    /** Reads bytes with their length before them. */
    public byte[] readBytes() {
        int length = readCount();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    /** Reads what {@link StateWriter#writeText} wrote. */
    public String readText() {
        long count = readNumber();
        if (count < 0 && references != null) {
            char[] chars = new char[asCount(-count)];
            for (int i = 0; i < chars.length; i++) {
                chars[i] = (char) readNumber();
            }
            return new String(chars);
        }
        int length = asCount(count);
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }

    boolean readPresence() {
        return readByte() != 0;
    }

    /**
     * Reads the byte before a record or an object, which has this layout in this process; returns 0 if the value is
     * null.
     */
    int readHead(int layout) {
        int head = readByte();
        layouts += (head & StateWriter.COUNTS_IN_LAYOUT) == 0 ? 0 : Integer.toUnsignedLong(layout);
        return head;
    }

    /**
     * Ends a command or a snapshot.
     *
     * @throws IllegalArgumentException if it was written of other types than it was read as
     */
    public void end() {
        if (references != null) {
            references.end();
        }
        if (layouts == 0 ? !isAtEnd() : end - at != Long.BYTES || readLong() != layouts) {
            throw new IllegalArgumentException(
                    "a record or class in it was stored with other components than it has here, or in another order");
        }
    }

    /** Returns the comparator of the next container that has one of the application; null if it is not known. */
    @Nullable
    Comparator<?> nextComparator() {
        if (isTrial) {
            return IN_STORED_ORDER;
        }
        return comparators == null ? null : comparators.poll();
    }

    /** Shuffles elements that have no order of their own, if this reader shuffles. */
    void order(List<?> elements) {
        if (order != null) {
            Collections.shuffle(elements, order);
        }
    }

    /**
     * Returns how many removed elements a hash table is to have held, because they change its order too; 0 unless this
     * reader shuffles.
     */
    int formerElements() {
        return order == null ? 0 : 1 << order.nextInt(FORMER_BITS);
    }

    /** Returns whether everything was read. */
    public boolean isAtEnd() {
        return at == end;
    }

    /** Returns what was not read yet. */
    public byte[] rest() {
        byte[] rest = Arrays.copyOfRange(bytes, at, end);
        at = end;
        return rest;
    }

    private void require(int count) {
        if (end - at < count) {
            throw new IllegalArgumentException("the bytes end too early");
        }
    }
}
