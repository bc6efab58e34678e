package io.synod.cli.log;

import io.synod.protocol.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/**
 * Writes lines of JSON in which no character steers a terminal. A large value is streamed, because its copies would
 * fill a small heap.
 */
public final class JsonLines {

    /** Escapes the control characters that JSON itself allows in a string, too. */
    @SuppressWarnings("serial") // never serialized
    private static final class ControlEscapes extends CharacterEscapes {

        private static final int DELETE = 0x7F;
        private static final int LAST_CONTROL = 0x9F;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            codes[DELETE] = ESCAPE_CUSTOM;
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int character) {
            return character > LAST_CONTROL ? null
                    : new SerializedString("\\u" + HexFormat.of().toHexDigits((char) character));
        }
    }

    private static final class LargeValue extends JacksonSerializable.Base {

        private final Bytes value;
        private final boolean isText;

        LargeValue(Bytes value, boolean isText) {
            this.value = value;
            this.isText = isText;
        }

        @Override
        public void serialize(JsonGenerator out, SerializationContext context) {
            InputStream bytes = new ByteBufferBackedInputStream(value.buffer());
            if (isText) {
                out.writeString(new InputStreamReader(bytes, StandardCharsets.UTF_8), -1);
            } else {
                out.writeBinary(bytes, value.length());
            }
        }

        @Override
        public void serializeWithType(JsonGenerator out, SerializationContext context, TypeSerializer types) {
            serialize(out, context);
        }
    }

    private static final ObjectWriter JSON =
            JsonMapper.shared().writer().with(new ControlEscapes()).without(StreamWriteFeature.AUTO_CLOSE_TARGET);

    private JsonLines() {}

    /** Adds the member {@code value}, and {@code encoding} if the value is no UTF-8. Returns the line. */
    public static ObjectNode putValue(ObjectNode line, Bytes value) {
        boolean isLarge = value.length() > ControlCharacters.PIECE_BYTES;
        try {
            String text = "";
            for (Bytes piece : ControlCharacters.pieces(value)) {
                text = StandardCharsets.UTF_8.newDecoder().decode(piece.buffer()).toString();
            }
            return isLarge ? line.putPOJO("value", new LargeValue(value, true)) : line.put("value", text);
        } catch (CharacterCodingException _) {
            return (isLarge ? line.putPOJO("value", new LargeValue(value, false))
                    : line.put("value", Base64.getEncoder().encodeToString(value.toByteArray())))
                    .put("encoding", "base64");
        }
    }

    /** Returns a line without a line feed. */
    static String text(JsonNode line) {
        return JSON.writeValueAsString(line);
    }

    /** Writes a line that has its value from {@link #putValue}, and a line feed. */
    public static void write(ObjectNode line, OutputStream out) throws IOException {
        if (line.path("value").isPojo()) {
            try {
                // A writer gets the same characters as text() does. Jackson flushes it at the end.
                JSON.writeValue(new OutputStreamWriter(out, StandardCharsets.UTF_8), line);
            } catch (JacksonException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
            }
        } else {
            out.write(text(line).getBytes(StandardCharsets.UTF_8));
        }
        out.write('\n');
    }
}
