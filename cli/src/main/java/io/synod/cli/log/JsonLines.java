package io.synod.cli.log;

import io.synod.protocol.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.node.StringNode;

/** Writes a value within a line of JSON. A large value goes in pieces, because its copies would fill a small heap. */
public final class JsonLines {

    private JsonLines() {}

    /** Adds the member {@code value}, and {@code encoding} if the value is no UTF-8. Returns the line. */
    public static ObjectNode putValue(ObjectNode line, Bytes value) {
        boolean isLarge = value.length() > ControlCharacters.PIECE_BYTES;
        try {
            String text = "";
            for (Bytes piece : ControlCharacters.pieces(value)) {
                text = StandardCharsets.UTF_8.newDecoder().decode(piece.buffer()).toString();
            }
            return isLarge ? line.putPOJO("value", value) : line.put("value", text);
        } catch (CharacterCodingException _) {
            return (isLarge ? line.putPOJO("value", value)
                    : line.put("value", Base64.getEncoder().encodeToString(value.toByteArray())))
                    .put("encoding", "base64");
        }
    }

    /** Writes a line that has its value from {@link #putValue}, and a line feed. */
    public static void write(ObjectNode line, OutputStream out) throws IOException {
        if (!(line.get("value") instanceof POJONode large && large.getPojo() instanceof Bytes value)) {
            out.write(escaped(line + "\n"));
            return;
        }
        String before = "{";
        for (Map.Entry<String, JsonNode> member : line.properties()) {
            out.write(escaped(before + "\"" + member.getKey() + "\":"));
            if (member.getKey().equals("value")) {
                writeInPieces(value, line.has("encoding"), out);
            } else {
                out.write(escaped(member.getValue().toString()));
            }
            before = ",";
        }
        out.write(escaped("}\n"));
    }

    private static void writeInPieces(Bytes value, boolean isBase64, OutputStream out) throws IOException {
        out.write('"');
        if (isBase64) {
            // Only a multiple of three bytes is encoded without padding.
            int step = 3 * ControlCharacters.PIECE_BYTES;
            for (int at = 0; at < value.length(); at += step) {
                Bytes piece = value.slice(at, Math.min(step, value.length() - at));
                out.write(Base64.getEncoder().encode(piece.toByteArray()));
            }
        } else {
            for (Bytes piece : ControlCharacters.pieces(value)) {
                byte[] quoted = escaped(StringNode.valueOf(piece.utf8()).toString());
                out.write(quoted, 1, quoted.length - 2);
            }
        }
        out.write('"');
    }

    private static byte[] escaped(String json) {
        return ControlCharacters.escapeJson(json).getBytes(StandardCharsets.UTF_8);
    }
}
