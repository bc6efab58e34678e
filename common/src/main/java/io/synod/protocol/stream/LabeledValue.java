package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value together with its labels, as the log stores it. The labels are the value's headers and the names of the
 * streams that it belongs to. Bytes that do not fit the following layout are treated as a plain value without labels.
 *
 * <ol>
 *   <li>a mark (7 bytes) and a kind (1 byte);
 *   <li>the number of streams (1 byte), then each stream as a length (1 byte) and a name;
 *   <li>the total length of the headers (2 bytes), then each header as a length (1 byte), a name, a length (2 bytes)
 *       and a text;
 *   <li>the application's value.
 * </ol>
 *
 * <p>An <i>erased</i> value keeps its streams and its length. It has another kind, no headers, and zeros in place of
 * the rest.
 *
 * @param whole the whole encoded value; without the zeros if the value is erased
 * @param headersAt the offset in {@code whole} of the field that holds the total length of the headers
 */
public record LabeledValue(Bytes whole, int headersAt) {

    static final int MARK_BYTES = Long.BYTES;
    static final int KIND_LAST = 1;
    static final int KIND_FOLLOWED = 2;
    static final int KIND_APPEND = 3;
    private static final int KIND_ERASED_LAST = 4;
    private static final int KIND_ERASED_FOLLOWED = 5;

    /**
     * The first four bytes of the mark that begins every labeled value. The mark was drawn at random, so that no value
     * of an application begins with it by accident.
     */
    private static final int MARK_HIGH = 0xC7_4A_E1_09;

    private static final int MARK_LOW = 0x8D_F2_35_00;
    private static final int KIND_BITS = 0xFF;

    /** The headers of W3C Trace Context, which name an attempt and not its value. Only the case of ASCII is ignored. */
    private static final Pattern OF_A_TRACE = Pattern.compile("traceparent|tracestate", Pattern.CASE_INSENSITIVE);

    private static final Comparator<Bytes> BY_BYTES = Comparator.comparing(Bytes::toByteArray, Arrays::compareUnsigned);

    /** Returns whether a value begins with the 7-byte mark of a labeled value or an append. */
    public static boolean isMarked(Bytes value) {
        return value.length() >= MARK_BYTES && isMarkedAt(value, 0);
    }

    /**
     * Returns whether the mark of a labeled value or an append begins at {@code offset}. At least 8 bytes must remain
     * from that offset on.
     */
    public static boolean isMarkedAt(Bytes bytes, int offset) {
        return bytes.intAt(offset) == MARK_HIGH && (bytes.intAt(offset + Integer.BYTES) & ~KIND_BITS) == MARK_LOW;
    }

    static int kindOf(Bytes value) {
        return isMarked(value) ? value.at(MARK_BYTES - 1) : 0;
    }

    static ByteBuffer putMark(int kind, ByteBuffer out) {
        return out.putInt(MARK_HIGH).putInt(MARK_LOW | kind);
    }

    /**
     * Parses a value that has streams or headers. Returns null if the bytes do not have that layout. The method never
     * throws.
     */
    public static @Nullable LabeledValue of(Bytes value) {
        int kind = kindOf(value);
        boolean isErased = kind == KIND_ERASED_LAST || kind == KIND_ERASED_FOLLOWED;
        if (kind != KIND_LAST && kind != KIND_FOLLOWED && !isErased || value.length() == MARK_BYTES) {
            return null;
        }
        int streams = unsigned(value, MARK_BYTES);
        int at = MARK_BYTES + 1;
        for (int i = 0; i < streams && at < value.length(); i++) {
            at += 1 + unsigned(value, at);
        }
        if (streams > StreamLimits.STREAMS_A_VALUE_MAX || at + Short.BYTES > value.length()) {
            return null;
        }
        if (isErased) {
            return twoBytes(value, at) == 0 ? new LabeledValue(value.slice(0, at + Short.BYTES), at) : null;
        }
        int end = at + Short.BYTES + twoBytes(value, at);
        return end <= value.length() && areHeaders(value, at + Short.BYTES, end) ? new LabeledValue(value, at) : null;
    }

    private static boolean areHeaders(Bytes value, int from, int end) {
        int at = from;
        while (at < end) {
            at += 1 + unsigned(value, at);
            if (at + Short.BYTES > end) {
                return false;
            }
            at += Short.BYTES + twoBytes(value, at);
        }
        return at == end;
    }

    private static int unsigned(Bytes bytes, int at) {
        return Byte.toUnsignedInt(bytes.at(at));
    }

    private static int twoBytes(Bytes bytes, int at) {
        return unsigned(bytes, at) << Byte.SIZE | unsigned(bytes, at + 1);
    }

    /** Returns whether another value of the same append follows. */
    public boolean hasMore() {
        int kind = whole.at(MARK_BYTES - 1);
        return kind == KIND_FOLLOWED || kind == KIND_ERASED_FOLLOWED;
    }

    /** Returns whether the value is erased, so that it has neither headers nor bytes. */
    public boolean isErased() {
        return whole.at(MARK_BYTES - 1) >= KIND_ERASED_LAST;
    }

    /**
     * Erases this value in a copy of the bytes that hold it.
     *
     * @param original the bytes of which this value is a slice
     */
    public void eraseIn(byte[] copy, Bytes original) {
        int at = whole.offsetIn(original);
        Objects.checkFromIndexSize(at, whole.length(), copy.length);
        copy[at + MARK_BYTES - 1] = (byte) (hasMore() ? KIND_ERASED_FOLLOWED : KIND_ERASED_LAST);
        Arrays.fill(copy, at + headersAt, at + whole.length(), (byte) 0);
    }

    /** Returns the names of the streams, in UTF-8. */
    public List<Bytes> streams() {
        List<Bytes> names = new ArrayList<>(unsigned(whole, MARK_BYTES));
        for (int at = MARK_BYTES + 1; at < headersAt; at += 1 + unsigned(whole, at)) {
            names.add(whole.slice(at + 1, unsigned(whole, at)));
        }
        return names;
    }

    /** A reader of a stream asks this of every value in a batch, so it makes no list of the names. */
    boolean hasStream(StreamFilter.Pattern pattern) {
        for (int at = MARK_BYTES + 1; at < headersAt; at += 1 + unsigned(whole, at)) {
            if (pattern.matches(whole.slice(at + 1, unsigned(whole, at)))) {
                return true;
            }
        }
        return false;
    }

    public Labels labels() {
        Map<String, String> headers = new LinkedHashMap<>();
        int at = headersAt + Short.BYTES;
        while (at < valueAt()) {
            String name = whole.slice(at + 1, unsigned(whole, at)).utf8();
            at += 1 + unsigned(whole, at);
            headers.put(name, whole.slice(at + Short.BYTES, twoBytes(whole, at)).utf8());
            at += Short.BYTES + twoBytes(whole, at);
        }
        List<Bytes> names = streams();
        return new Labels(
                names.size() == 1 ? List.of(names.getFirst().utf8()) : names.stream().map(Bytes::utf8).toList(),
                headers);
    }

    private int valueAt() {
        return headersAt + Short.BYTES + twoBytes(whole, headersAt);
    }

    /** Returns the bytes that the application submitted, without the streams and headers. */
    public Bytes value() {
        return whole.slice(valueAt(), whole.length() - valueAt());
    }

    /**
     * Returns this value without what may differ between the attempts of one write: the streams and the headers are
     * sorted by their encoded bytes, and the headers of a trace are left out. Learners' state depends on the result.
     */
    Bytes essence() {
        List<Bytes> streams = new ArrayList<>();
        for (int at = MARK_BYTES + 1; at < headersAt; at += streams.getLast().length()) {
            streams.add(whole.slice(at, 1 + unsigned(whole, at)));
        }
        List<Bytes> headers = new ArrayList<>();
        int headerBytes = 0;
        for (int at = headersAt + Short.BYTES, end; at < valueAt(); at = end) {
            int textAt = at + 1 + unsigned(whole, at);
            end = textAt + Short.BYTES + twoBytes(whole, textAt);
            if (!OF_A_TRACE.matcher(whole.slice(at + 1, unsigned(whole, at)).utf8()).matches()) {
                headers.add(whole.slice(at, end - at));
                headerBytes += end - at;
            }
        }
        if (streams.size() < 2 && headers.size() < 2 && headerBytes == twoBytes(whole, headersAt)) {
            return whole;
        }
        streams.sort(BY_BYTES);
        headers.sort(BY_BYTES);
        ByteBuffer out = ByteBuffer.allocate(headersAt + Short.BYTES + headerBytes + value().length());
        whole.writeTo(out, 0, MARK_BYTES + 1);
        streams.forEach(stream -> stream.writeTo(out));
        out.putShort((short) headerBytes);
        headers.forEach(header -> header.writeTo(out));
        value().writeTo(out);
        return Bytes.wrap(out.array());
    }

    /** Returns the essence of a value outside an append. Without labels, such a value is submitted as it is. */
    Bytes essenceAlone() {
        Bytes essence = essence();
        boolean hasLabels = essence.length() > MARK_BYTES + 1 + Short.BYTES + value().length();
        return hasLabels || isMarked(value()) ? essence : value();
    }
}
