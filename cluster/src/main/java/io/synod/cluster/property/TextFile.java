package io.synod.cluster.property;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads text files in the encodings that editors commonly write: UTF-8 with or without a byte-order mark, and UTF-16
 * with a mark. Any kind of line end is accepted. Text in another encoding is tolerated inside a comment. Outside a
 * comment, such text could be misread, so the file is refused with an error that gives the line number.
 */
public final class TextFile {

    /** Says where a {@code #} begins a comment. */
    public enum Comments {
        /** A {@code #} begins a comment only at the start of a line, after any blanks. */
        OF_WHOLE_LINES,
        /** A {@code #} begins a comment anywhere in a line. */
        ANYWHERE
    }

    private static final char MARK = '\uFEFF';
    /**
     * Matches non-breaking and zero-width spaces at the start or end of a line or a value. Web pages and word
     * processors insert such spaces.
     */
    private static final Pattern ODD_BLANKS = Pattern.compile(
            "(?:^|(?<=[:=]))[ \\t]*[\\u00A0\\u2007\\u202F\\u200B][ \\u00A0\\u2007\\u202F\\u200B]*"
                    + "|[\\u00A0\\u2007\\u202F\\u200B][ \\u00A0\\u2007\\u202F\\u200B]*$",
            Pattern.MULTILINE);

    private TextFile() {}

    /**
     * Reads a file.
     *
     * @param bytesMax the size limit; a longer file is refused
     * @return the file's text. The byte-order mark is removed, all line ends become line feeds, and non-breaking or
     *     zero-width spaces around values become ordinary spaces
     * @throws IOException if it cannot be read, or is in another encoding
     */
    public static String read(Path file, int bytesMax, Comments comments) throws IOException {
        return decode(bytes(file, bytesMax), comments);
    }

    /** Reads a file or a pipe, and refuses one that has more bytes than the limit. */
    public static byte[] bytes(Path file, int bytesMax) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new IOException("it has more than " + bytesMax + " bytes");
            }
            return bytes;
        }
    }

    /** Decodes the bytes of a file in the same way as {@link #read}. */
    public static String decode(byte[] bytes, Comments comments) throws IOException {
        Charset marked = marked(bytes);
        String text = marked == null
                ? decode(StandardCharsets.UTF_8, bytes, 0, comments)
                : decode(marked, bytes, String.valueOf(MARK).getBytes(marked).length, comments);
        // Remove a byte-order mark on any line, because concatenated files have one at the start of each part.
        String lines = text.replace("\r\n", "\n").replace('\r', '\n').replace("\n" + MARK, "\n");
        int zero = lines.indexOf('\0');
        if (zero >= 0) {
            throw new IOException(
                    "line " + lineAt(lines, zero) + " has a zero byte: it is in UTF-16 without a byte-order mark,"
                            + " or no text; save it as UTF-8");
        }
        return ODD_BLANKS.matcher(lines).replaceAll(blanks -> " ".repeat(blanks.group().length()));
    }

    /** Returns the encoding that a byte-order mark stands for; null if the bytes have no mark. */
    private static @Nullable Charset marked(byte[] bytes) throws IOException {
        if (startsWith(bytes, 0xFF, 0xFE, 0, 0) || startsWith(bytes, 0, 0, 0xFE, 0xFF)) {
            throw new IOException("it is in UTF-32; save it as UTF-8");
        }
        return startsWith(bytes, 0xEF, 0xBB, 0xBF) ? StandardCharsets.UTF_8
                : startsWith(bytes, 0xFF, 0xFE) ? StandardCharsets.UTF_16LE
                        : startsWith(bytes, 0xFE, 0xFF) ? StandardCharsets.UTF_16BE
                                : null;
    }

    private static boolean startsWith(byte[] bytes, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (i >= bytes.length || (bytes[i] & 0xFF) != mark[i]) {
                return false;
            }
        }
        return true;
    }

    private static String decode(Charset charset, byte[] bytes, int from, Comments comments) throws IOException {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, from, bytes.length - from);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        for (CoderResult result = decoder.decode(in, out, true); result.isError(); result =
                decoder.decode(in, out, true)) {
            if (!isInComment(out, comments)) {
                String before = out.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
                throw new IOException(notIn(charset, lineAt(before, before.length())));
            }
            in.position(in.position() + result.length());
            out.put('\uFFFD');
        }
        return out.flip().toString();
    }

    /** Returns the error message for a line that is not in the expected encoding. */
    static String notIn(Charset charset, long line) {
        return "line " + line + " is not in " + charset
                + (charset.equals(StandardCharsets.UTF_8) ? " but in another encoding, such as Windows-1252" : "")
                + "; save it as UTF-8";
    }

    /** Returns whether the next character to be decoded is inside a comment. */
    private static boolean isInComment(CharBuffer text, Comments comments) {
        int start = text.position();
        while (start > 0 && text.get(start - 1) != '\n' && text.get(start - 1) != '\r') {
            start--;
        }
        String line = text.duplicate().flip().subSequence(start, text.position()).toString();
        return comments == Comments.ANYWHERE ? line.indexOf('#') >= 0 : line.stripLeading().startsWith("#");
    }

    private static long lineAt(String text, int index) {
        return 1 + text.substring(0, index).chars().filter(c -> c == '\n').count();
    }
}
