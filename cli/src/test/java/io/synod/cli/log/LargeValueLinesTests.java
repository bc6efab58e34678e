package io.synod.cli.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A value that is written in pieces gives the same line as a whole one, wherever the cuts fall. */
class LargeValueLinesTests {

    @Test
    void textKeepsItsCharacters() throws IOException {
        for (int shift = 0; shift < 8; shift++) {
            String text = "x".repeat(ControlCharacters.PIECE_BYTES - shift) + "🎭\u0085\"\né".repeat(3);
            requireSameLines(Bytes.ofUtf8(text), line().put("value", text));
        }
    }

    @Test
    void surrogatePairsAndEscapesSurviveEveryBoundaryOfABuffer() throws IOException {
        String text = "🎭\u0085x\u001b".repeat(ControlCharacters.PIECE_BYTES) + "🎭é\\".repeat(9_001);
        requireSameLines(Bytes.ofUtf8(text), line().put("value", text));
    }

    @Test
    void aFailureOfTheOutputReachesTheCallerAsItIs() {
        IOException full = new IOException("No space left on device");
        OutputStream failing = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw full;
            }
        };
        ObjectNode line = JsonLines.putValue(line(), Bytes.ofUtf8("x".repeat(100_000)));
        assertThatThrownBy(() -> JsonLines.write(line, failing)).isSameAs(full);
    }

    @Test
    void otherBytesAreOneTextOfBase64() throws IOException {
        byte[] bytes = new byte[100_001];
        new Random(1).nextBytes(bytes);
        requireSameLines(Bytes.wrap(bytes),
                line().put("value", Base64.getEncoder().encodeToString(bytes)).put("encoding", "base64"));
    }

    private static ObjectNode line() {
        return JsonNodeFactory.instance.objectNode().put("index", 1);
    }

    private static void requireSameLines(Bytes value, ObjectNode whole) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JsonLines.write(JsonLines.putValue(line(), value), out);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo(whole.toString().replace("\u0085", "\\u0085") + "\n");

        out.reset();
        PositionWriter lines = new PositionWriter(out);
        lines.write(1, 2, value);
        lines.flush();
        assertThat(Bytes.wrap(out.toByteArray(), 4, out.size() - 5)).isEqualTo(ControlCharacters.escape(value));
    }
}
