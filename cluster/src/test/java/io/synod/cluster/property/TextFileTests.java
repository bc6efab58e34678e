package io.synod.cluster.property;

import static io.synod.cluster.property.TextFile.decode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTests {

    private static final String TEXT = "# Zo\u00eb\nname=k\u00f6ln \uD83D\uDE00\n\nlast";

    private static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void unicodeIsReadWithAndWithoutAMark() throws IOException {
        assertThat(decode(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(decode(("\uFEFF" + TEXT).getBytes(charset))).as(charset.name()).isEqualTo(TEXT);
        }
        assertThat(decode(new byte[0])).isEmpty();
    }

    @Test
    void linesEndInEveryWay() throws IOException {
        assertThat(decode(latin1("a\r\nb\nc\rd\r\n"))).isEqualTo("a\nb\nc\nd\n");
    }

    /** As text has them that was copied from a web page, or joined of files with byte-order marks. */
    @Test
    void anInvisibleCharacterBesideAValueIsRefused() throws IOException {
        for (String line : List.of("b:\u00a0x", "b=x\u00a0 ", "  \u00a0b: x", "b = \u202fx", "b=x\u200b",
                "\uFEFFb=x")) {
            assertThatThrownBy(() -> decode(("a=1\n" + line).getBytes(StandardCharsets.UTF_8)), "%s", line).message()
                    .matches("line 2 has the invisible character U\\+(00A0|202F|200B|FEFF), .*");
        }
        String harmless = " # why:\u00a0so\u00a0\na=x\u00a0y\n";
        assertThat(decode(harmless.getBytes(StandardCharsets.UTF_8))).isEqualTo(harmless);
    }

    @Test
    void anotherEncodingIsRefusedWithItsLine() {
        for (String line : List.of("name=k\u00f6ln", "# Zo\u00eb", "\u00e4=1", "a=\0")) {
            assertThatThrownBy(() -> decode(latin1("a=1\r\n\r\n" + line + "\r\n"))).isInstanceOf(IOException.class)
                    .hasMessage(
                            "line 3 is not text in UTF-8, or in UTF-16 with a byte-order mark; save the file as UTF-8");
        }
        byte[] cut = {(byte) 0xFF, (byte) 0xFE, 'a', 0, 'b'};
        for (byte[] bytes : List.of(cut, "a=1\nb=2\n".getBytes(StandardCharsets.UTF_16LE),
                "\uFEFFa=1".getBytes(Charset.forName("UTF-32LE")), "\uFEFFa=1".getBytes(Charset.forName("UTF-32BE")))) {
            assertThatThrownBy(() -> decode(bytes)).hasMessageStartingWith("line 1 is not text in UTF-8");
        }
    }

    @Test
    void aFileThatIsTooLongIsRefusedAndNotCut(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "12345");
        assertThat(TextFile.read(file, 5)).isEqualTo("12345");
        assertThatThrownBy(() -> TextFile.read(file, 4)).hasMessage("it has more than 4 bytes");
    }
}
