package io.synod.cluster.property;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads small text files in UTF-8, or in UTF-16 with a byte-order mark. Any other file is refused with an error that
 * gives the number of a line, but not its text, which may be a secret.
 */
public final class TextFile {

    /** Follows "line N" in the refusal of bytes that cannot be decoded, or that have a zero, as UTF-32 has. */
    public static final String NOT_TEXT =
            "is not text in UTF-8, or in UTF-16 with a byte-order mark; save the file as UTF-8";

    /**
     * Matches an invisible character at the start or end of a line or a value, as text has them that was copied from a
     * web page. The character would silently become a part of the name or the value.
     */
    private static final Pattern INVISIBLE = Pattern.compile(
            "(?:^|[:=])[ \\t]*+X|X[ \\t]*+$".replace("X", "[\\u00A0\\u2007\\u202F\\u200B\\uFEFF]"));

    private TextFile() {}

    /**
     * Reads a file.
     *
     * @param bytesMax the size limit; a longer file is refused
     * @return the file's text, without a byte-order mark, and with line feeds as line ends
     * @throws IOException if it cannot be read, is in another encoding, or has an invisible character beside a value
     */
    public static String read(Path file, int bytesMax) throws IOException {
        return decode(bytes(file, bytesMax));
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
    public static String decode(byte[] bytes) throws IOException {
        StringWriter decoded = new StringWriter();
        try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            reader.transferTo(decoded);
        } catch (CharacterCodingException e) {
            // The exception does not say where the bytes are.
            String replaced = new String(bytes, StandardCharsets.UTF_8);
            throw notText(replaced, replaced.indexOf('\uFFFD'));
        }
        String text = decoded.toString().replace("\r\n", "\n").replace('\r', '\n');
        if (text.indexOf('\0') >= 0) {
            throw notText(text, text.indexOf('\0'));
        }
        requireVisible(text.split("\n", -1));
        return text;
    }

    private static IOException notText(String text, int index) {
        return new IOException("line " + text.substring(0, index + 1).lines().count() + " " + NOT_TEXT);
    }

    private static void requireVisible(String[] lines) throws IOException {
        for (int i = 0; i < lines.length; i++) {
            Matcher invisible = INVISIBLE.matcher(lines[i]);
            if (!lines[i].stripLeading().startsWith("#") && invisible.find()) {
                throw new IOException(String.format("line %s has the invisible character U+%04X, such as a"
                        + " non-breaking space; type the line again", i + 1,
                        (int) invisible.group().replaceAll("[:= \\t]", "").charAt(0)));
            }
        }
    }
}
