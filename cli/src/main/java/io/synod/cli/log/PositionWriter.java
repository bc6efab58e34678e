package io.synod.cli.log;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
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
    synchronized void write(long instance, int index, Bytes value) throws IOException {
        if (used + PLACE_BYTES_MAX > buffer.length) {
            flush();
        }
        ascii(Long.toString(instance));
        buffer[used++] = ':';
        ascii(index < 0 ? "-" : Integer.toString(index));
        buffer[used++] = '\t';
        writeLine(ControlCharacters.escape(value));
    }

    /** Writes a line with the object that {@code GET /api/values} has for the value. */
    void writeJson(long instance, int index, SessionId session, long number, Bytes value, long millis, Labels labels,
            boolean isErased) throws IOException {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put("instance", instance).put("index", index).put("session", session.toString()).put("number", number);
        try {
            json.put("value", StandardCharsets.UTF_8.newDecoder().decode(value.buffer()).toString());
        } catch (CharacterCodingException _) {
            json.put("value", Base64.getEncoder().encodeToString(value.toByteArray())).put("encoding", "base64");
        }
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
        writeLine(Bytes.ofUtf8(ControlCharacters.escapeJson(json.toString())));
    }

    /** Writes a line with five columns. The headers are a JSON object, so that none of them has a tab. */
    void writeLong(long instance, int index, Bytes value, long millis, Labels labels) throws IOException {
        ObjectNode headers = JsonNodeFactory.instance.objectNode();
        labels.headers().forEach(headers::put);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        line.writeBytes(((millis == 0 ? "-" : Instant.ofEpochMilli(millis).toString()) + "\t"
                + (labels.streams().isEmpty() ? "-" : String.join(",", labels.streams())) + "\t"
                + (headers.isEmpty() ? "-" : headers.toString()) + "\t").getBytes(StandardCharsets.UTF_8));
        line.writeBytes(value.toByteArray());
        write(instance, index, Bytes.wrap(line.toByteArray()));
    }

    /** Writes bytes and a line feed. */
    synchronized void writeLine(Bytes value) throws IOException {
        if (used + value.length() + 1 > buffer.length) {
            flush();
        }
        if (value.length() + 1 > buffer.length) {
            out.write(value.toByteArray());
        } else {
            value.copyTo(buffer, used);
            used += value.length();
        }
        buffer[used++] = '\n';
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
