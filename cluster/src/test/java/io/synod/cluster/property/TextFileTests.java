package io.synod.cluster.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.property.TextFile.Comments;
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

    private static String decode(byte[] bytes) throws IOException {
        return TextFile.decode(bytes, Comments.OF_WHOLE_LINES);
    }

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

    @Test
    void theMarkOfAPartIsDroppedWhereFilesWereJoined() throws IOException {
        assertThat(decode("\uFEFFa=1\r\n\uFEFFb=2\n".getBytes(StandardCharsets.UTF_8))).isEqualTo("a=1\nb=2\n");
    }

    /** As text has them that was copied from a web page. */
    @Test
    void blanksAroundValuesArePlain() throws IOException {
        assertThat(decode("a:\u00a0x\u00a0y\u00a0\n\u00a0 \u00a0b=\u202fz\u200b".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("a: x\u00a0y \n   b= z ");
    }

    @Test
    void anotherEncodingIsRefusedWithItsLine() {
        assertThatThrownBy(() -> decode(latin1("a=1\r\n\r\nname=k\u00f6ln\r\n"))).isInstanceOf(IOException.class)
                .hasMessage("line 3 is not in UTF-8 but in another encoding, such as Windows-1252; save it as UTF-8");
        assertThatThrownBy(() -> decode("a=1\nb=2\n".getBytes(StandardCharsets.UTF_16LE)))
                .hasMessageStartingWith("line 1 has a zero byte: it is in UTF-16 without a byte-order mark");
        assertThatThrownBy(() -> decode("\uFEFFa=1".getBytes(Charset.forName("UTF-32LE"))))
                .hasMessage("it is in UTF-32; save it as UTF-8");
        byte[] cut = {(byte) 0xFF, (byte) 0xFE, 'a', 0, 'b'};
        assertThatThrownBy(() -> decode(cut)).hasMessageStartingWith("line 1 is not in UTF-16LE");
    }

    @Test
    void inACommentAnotherEncodingDoesNoHarm() throws IOException {
        byte[] own = latin1("a=1\n  # Zo\u00eb, K\u00f6ln\nb=2");
        byte[] behind = latin1("a=1 # Zo\u00eb\nb=2");
        assertThat(decode(own)).startsWith("a=1\n").endsWith("\nb=2");
        assertThat(TextFile.decode(behind, Comments.ANYWHERE)).startsWith("a=1 #").endsWith("\nb=2");
        assertThatThrownBy(() -> decode(behind)).hasMessageStartingWith("line 1 ");
    }

    @Test
    void aFileThatIsTooLongIsRefusedAndNotCut(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "12345");
        assertThat(TextFile.read(file, 5, Comments.ANYWHERE)).isEqualTo("12345");
        assertThatThrownBy(() -> TextFile.read(file, 4, Comments.ANYWHERE)).hasMessage("it has more than 4 bytes");
    }
}
