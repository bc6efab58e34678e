package io.synod.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineReaderTests {

    @Test
    void cutsLinesAtLineFeeds() throws IOException {
        assertThat(all("a\nbc\n\nd\n", 100, 10)).containsExactly("a", "bc", "", "d");
    }

    @Test
    void aLastLineNeedsNoLineFeed() throws IOException {
        assertThat(all("a\nb", 100, 10)).containsExactly("a", "b");
    }

    @Test
    void emptyInputHasNoLine() throws IOException {
        assertThat(all("", 100, 10)).isEmpty();
    }

    @Test
    void keepsBytesAsTheyAre() throws IOException {
        byte[] bytes = {(byte) 0xff, 0, 13, '\n'};
        List<Bytes> lines = new LineReader(new ByteArrayInputStream(bytes), 10, true).next(10);
        assertThat(lines).containsExactly(Bytes.wrap(new byte[] {(byte) 0xff, 0, 13}));
    }

    @Test
    void aLineMayBeLongerThanTheBuffer() throws IOException {
        String line = "x".repeat(200_000);
        assertThat(all(line + "\ny\n", 300_000, 10)).containsExactly(line, "y");
    }

    @Test
    void givesAtMostAsManyLinesAsAskedFor() throws IOException {
        LineReader reader = new LineReader(stream("1\n2\n3\n"), 10, false);
        assertThat(reader.next(2)).hasSize(2);
        assertThat(reader.next(2)).hasSize(1);
        assertThat(reader.next(2)).isEmpty();
    }

    @Test
    void givesWhatIsThereWithoutWaitingForMore() throws IOException {
        InputStream slow = new InputStream() {
            private int reads;

            @Override
            public int read() {
                throw new AssertionError("reads blocks");
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                if (++reads > 1) {
                    throw new AssertionError("waited for more than the first line");
                }
                buffer[offset] = 'a';
                buffer[offset + 1] = '\n';
                return 2;
            }
        };
        assertThat(new LineReader(slow, 10, false).next(10)).hasSize(1);
    }

    @Test
    void refusesALineThatIsTooLongAndGivesThoseBefore() throws IOException {
        LineReader reader = new LineReader(stream("a\nbbbbbb\nc\n"), 5, false);
        assertThat(reader.next(10)).containsExactly(Bytes.ofUtf8("a"));
        for (int again = 0; again < 2; again++) {
            assertThatThrownBy(() -> reader.next(10)).isInstanceOf(LineReader.RefusedException.class)
                    .hasMessage("line 2 is longer than 5 bytes, the largest value that is taken");
        }
    }

    /** As Notepad, PowerShell and spreadsheets save it, and where such files were joined. */
    @Test
    void textIsTheSameHoweverItWasSaved() throws IOException {
        String text = "Zo\u00eb\n\ntwo words \n\uD83D\uDE00";
        for (String end : List.of("\n", "\r\n")) {
            for (String last : List.of("", end)) {
                String saved = text.replace("\n", end) + last;
                List<String> lines = List.of("Zo\u00eb", "", "two words ", "\uD83D\uDE00");
                assertThat(lines(saved.getBytes(StandardCharsets.UTF_8))).isEqualTo(lines);
                for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
                        StandardCharsets.UTF_16BE)) {
                    assertThat(lines(("\uFEFF" + saved).getBytes(charset))).as(charset.name()).isEqualTo(lines);
                }
            }
        }
        assertThat(lines("\uFEFFa\r\n\uFEFFb\r\n".getBytes(StandardCharsets.UTF_8))).containsExactly("a", "b");
        assertThat(lines("\uFEFF".getBytes(StandardCharsets.UTF_8))).isEmpty();
        assertThat(lines("\uFFFD".getBytes(StandardCharsets.UTF_8))).containsExactly("\uFFFD");
    }

    /** It may end a line, as on old Macs, or be a part of the value. */
    @Test
    void aCarriageReturnAloneIsRefused() {
        assertThatThrownBy(() -> all("a\nb\rc\r", 100, 10))
                .hasMessageStartingWith("line 2 has a carriage return without a line feed");
    }

    @Test
    void theLimitCountsBytesOfUtf8WithoutMarkAndLineEnd() throws IOException {
        assertThat(all("\uFEFFab\u00eb\r\n", 4, 10)).containsExactly("ab\u00eb");
        assertThatThrownBy(() -> all("abc\u00eb\r\n", 4, 10)).hasMessageStartingWith("line 1 is longer than 4 bytes");
    }

    @Test
    void aMarkMayComeByteByByte() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            InputStream bytes = new ByteArrayInputStream("\uFEFFa\nb".getBytes(charset)) {
                @Override
                public synchronized int read(byte[] into, int offset, int length) {
                    return super.read(into, offset, Math.min(length, 1));
                }
            };
            assertThat(all(new LineReader(bytes, 10, false), 10)).containsExactly("a", "b");
        }
    }

    @Test
    void whatIsNoTextIsRefusedWithItsLineAndTakenRaw() throws IOException {
        byte[] latin1 = "a\nZo\u00eb\n".getBytes(StandardCharsets.ISO_8859_1);
        LineReader reader = new LineReader(new ByteArrayInputStream(latin1), 10, false);
        assertThat(reader.next(10)).containsExactly(Bytes.ofUtf8("a"));
        assertThatThrownBy(() -> reader.next(10)).hasMessageStartingWith("line 2 is not text in UTF-8");
        byte[] cut = {(byte) 0xFF, (byte) 0xFE, 'a', 0, 'b'};
        for (byte[] bytes : List.of(cut, "a\nb\n".getBytes(StandardCharsets.UTF_16LE),
                "\uFEFFa".getBytes(Charset.forName("UTF-32LE")),
                "\u00feetta\n".getBytes(StandardCharsets.ISO_8859_1))) {
            assertThatThrownBy(() -> lines(bytes)).hasMessageStartingWith("line 1 is not text in UTF-8");
        }
        assertThat(new LineReader(new ByteArrayInputStream(latin1), 10, true).next(10))
                .containsExactly(Bytes.ofUtf8("a"), Bytes.wrap(new byte[] {'Z', 'o', (byte) 0xEB}));
        byte[] marked = "\uFEFFa\r\n".getBytes(StandardCharsets.UTF_8);
        assertThat(new LineReader(new ByteArrayInputStream(marked), 10, true).next(10))
                .containsExactly(Bytes.ofUtf8("\uFEFFa\r"));
    }

    /** At a terminal each end is a key that somebody has to press. */
    @Test
    void theEndIsAskedForOnce() throws IOException {
        InputStream typed = new InputStream() {
            private int reads;

            @Override
            public int read() {
                throw new AssertionError("one byte is asked for");
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                assertThat(++reads).isLessThan(3);
                into[offset] = 'a';
                return reads == 1 ? 1 : -1;
            }
        };
        assertThat(all(new LineReader(typed, 10, false), 10)).containsExactly("a");
    }

    private static List<String> lines(byte[] bytes) throws IOException {
        return all(new LineReader(new ByteArrayInputStream(bytes), 100, false), 2);
    }

    private static List<String> all(String text, int lineBytesMax, int linesMax) throws IOException {
        return all(new LineReader(stream(text), lineBytesMax, false), linesMax);
    }

    private static List<String> all(LineReader reader, int linesMax) throws IOException {
        List<String> lines = new ArrayList<>();
        for (List<Bytes> next = reader.next(linesMax); !next.isEmpty(); next = reader.next(linesMax)) {
            next.forEach(line -> lines.add(line.utf8()));
        }
        return lines;
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
