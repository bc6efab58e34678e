package io.synod.cli.log;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.Labels;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes {@code instance:index<TAB>value} lines, the value with its control characters made visible. Thread-safe. */
final class PositionWriter {

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int PLACE_BYTES_MAX = 40;

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int used;

    PositionWriter(OutputStream out) {
        this.out = out;
    }

    /**
     * Writes a line.
     *
     * @param index below 0 if it is not known
     */
    void write(long instance, int index, Bytes value) throws IOException {
        write(instance, index, Bytes.EMPTY, value);
    }

    private synchronized void write(long instance, int index, Bytes columns, Bytes value) throws IOException {
        if (used + PLACE_BYTES_MAX > buffer.length) {
            flush();
        }
        ascii(Long.toString(instance));
        buffer[used++] = ':';
        ascii(index < 0 ? "-" : Integer.toString(index));
        buffer[used++] = '\t';
        append(ControlCharacters.escape(columns));
        for (Bytes piece : ControlCharacters.pieces(value)) {
            append(ControlCharacters.escape(piece));
        }
        buffer[used++] = '\n';
    }

    /** Writes a line with the object that {@code GET /api/values} has for the value. */
    void writeJson(long instance, int index, SessionId session, long number, Bytes value, long millis, Labels labels,
            boolean isErased) throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put("instance", instance).put("index", index).put("session", session.toString()).put("number", number);
        JsonLines.putValue(json, value);
        if (millis != 0) {
            json.put("time", Instant.ofEpochMilli(millis).toString());
        }
        if (!labels.streams().isEmpty()) {
            labels.streams().forEach(json.putArray("streams")::add);
        }
        if (!labels.headers().isEmpty()) {
            labels.headers().forEach(json.putObject("headers")::put);
        }
        if (isErased) {
            json.put("erased", true);
        }
        synchronized (this) {
            if (value.length() > ControlCharacters.PIECE_BYTES) {
                flush();
                JsonLines.write(json, out);
            } else {
                writeLine(Bytes.ofUtf8(JsonLines.text(json)));
            }
        }
    }

    /** Writes a line with five columns. The headers are a JSON object, so that none of them has a tab. */
    void writeLong(long instance, int index, Bytes value, long millis, Labels labels) throws IOException {
        ObjectNode headers = JsonNodeFactory.instance.objectNode();
        labels.headers().forEach(headers::put);
        String columns = (millis == 0 ? "-" : Instant.ofEpochMilli(millis).toString()) + "\t"
                + (labels.streams().isEmpty() ? "-" : String.join(",", labels.streams())) + "\t"
                + (headers.isEmpty() ? "-" : headers.toString()) + "\t";
        write(instance, index, Bytes.ofUtf8(columns), value);
    }

    /** Writes bytes and a line feed. */
    synchronized void writeLine(Bytes value) throws IOException {
        for (Bytes piece : ControlCharacters.pieces(value)) {
            append(piece);
        }
        buffer[used++] = '\n';
    }

    /** Leaves room for a line feed. */
    private void append(Bytes value) throws IOException {
        if (used + value.length() + 1 > buffer.length) {
            flush();
        }
        if (value.length() + 1 > buffer.length) {
            out.write(value.toByteArray());
        } else {
            value.copyTo(buffer, used);
            used += value.length();
        }
    }

    private void ascii(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, buffer, used, bytes.length);
        used += bytes.length;
    }

    synchronized void flush() throws IOException {
        out.write(buffer, 0, used);
        used = 0;
        out.flush();
    }
}
