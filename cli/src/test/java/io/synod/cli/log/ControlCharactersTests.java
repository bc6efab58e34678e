package io.synod.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

class ControlCharactersTests {

    @Test
    void whatEndsALineOrSteersATerminalIsMadeVisible() {
        assertThat(escape("a\n7:0\tforged\r\u001b[2J\u0000\u007f")).isEqualTo("a\\n7:0\tforged\\r\\x1b[2J\\x00\\x7f");
        assertThat(escape("\u009b2J é\u0085")).isEqualTo("\\x9b2J é\\x85");
    }

    @Test
    void everythingElseStays() {
        for (String text : new String[] {"", "tab\there \\n", "grüße €\u00a0 \ud83d\ude00 ě"}) {
            Bytes value = Bytes.ofUtf8(text);
            assertThat(ControlCharacters.escape(value)).as(text).isSameAs(value);
        }
        Bytes latin = Bytes.wrap("Zoë".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(ControlCharacters.escape(latin)).isSameAs(latin);
    }

    @Test
    void aByteThatContinuesNothingIsAControlCharacterOfOlderTerminals() {
        assertThat(ControlCharacters.escape(Bytes.wrap(new byte[] {'a', (byte) 0x9b, 'b', (byte) 0xc2})))
                .isEqualTo(Bytes.wrap(new byte[] {'a', '\\', 'x', '9', 'b', 'b', (byte) 0xc2}));
    }

    @Test
    void jsonMeansTheSame() {
        assertThat(JsonLines.text(JsonNodeFactory.instance.objectNode().put("v", "\u009bé\n\u007f\u001b/🎭")))
                .isEqualTo("{\"v\":\"\\u009bé\\n\\u007f\\u001B/🎭\"}");
    }

    private static String escape(String text) {
        return ControlCharacters.escape(Bytes.ofUtf8(text)).utf8();
    }
}
