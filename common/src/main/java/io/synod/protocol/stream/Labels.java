package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * The labels of a value: the names of the streams that it belongs to, and its headers.
 *
 * @param headers the names and texts of the headers, in the order in which they were given
 */
public record Labels(List<String> streams, Map<String, String> headers) {

    public static final Labels NONE = new Labels(List.of(), new LinkedHashMap<>());

    /** The name of the header in which an imported value has the time that it had before. */
    public static final String ORIGINAL_TIME = "synod-time";

    public Labels {
        streams = streams.size() < 2 ? List.copyOf(streams) : List.copyOf(new LinkedHashSet<>(streams));
        headers = headers.isEmpty() ? Collections.emptyNavigableMap()
                : Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    public boolean isEmpty() {
        return streams.isEmpty() && headers.isEmpty();
    }

    /**
     * Returns a value with these labels attached, in the form in which it is submitted. A value without labels is
     * normally returned unchanged. But if it happens to begin with the bytes that mark a {@link LabeledValue}, it is
     * encoded with empty labels, so that readers do not misinterpret it.
     *
     * @throws IllegalArgumentException if the labels exceed a limit. The exception's message names the limit
     */
    public Bytes attachTo(Bytes value) {
        return isEmpty() && !LabeledValue.isMarked(value) ? value : encode(value, false);
    }

    /**
     * Encodes a value with these labels.
     *
     * @param hasMore whether another value of the same append follows
     */
    Bytes encode(Bytes value, boolean hasMore) {
        StreamLimits.requireAtMost(streams.size(), StreamLimits.STREAMS_A_VALUE_MAX, "a value", "streams");
        List<Bytes> names = new ArrayList<>(streams.size());
        int length = LabeledValue.MARK_BYTES + 1 + Short.BYTES + value.length();
        for (String stream : streams) {
            names.add(StreamLimits.stream(stream));
            length += 1 + names.getLast().length();
        }
        Bytes encodedHeaders = encodeHeaders();
        ByteBuffer out = ByteBuffer.allocate(length + encodedHeaders.length());
        LabeledValue.putMark(hasMore ? LabeledValue.KIND_FOLLOWED : LabeledValue.KIND_LAST, out)
                .put((byte) names.size());
        names.forEach(name -> name.writeTo(out.put((byte) name.length())));
        encodedHeaders.writeTo(out.putShort((short) encodedHeaders.length()));
        value.writeTo(out);
        return Bytes.wrap(out.array());
    }

    private Bytes encodeHeaders() {
        if (headers.isEmpty()) {
            return Bytes.EMPTY;
        }
        List<Bytes> parts = new ArrayList<>();
        headers.forEach((name, text) -> {
            parts.add(StreamLimits.name("header", name));
            if (!StreamLimits.isText(text, true)) {
                throw new IllegalArgumentException("the header " + StreamLimits.shown(name) + " is no Unicode text");
            }
            parts.add(Bytes.ofUtf8(text));
        });
        int bytes = parts.stream().mapToInt(Bytes::length).sum();
        StreamLimits.requireAtMost(bytes, StreamLimits.HEADER_BYTES_MAX, "a value", "bytes of headers");
        ByteBuffer out = ByteBuffer.allocate(bytes + headers.size() * (1 + Short.BYTES));
        for (int i = 0; i < parts.size(); i += 2) {
            parts.get(i).writeTo(out.put((byte) parts.get(i).length()));
            parts.get(i + 1).writeTo(out.putShort((short) parts.get(i + 1).length()));
        }
        return Bytes.wrap(out.array());
    }
}
