package io.synod.cli.log;

import io.synod.protocol.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a value one line of text: control characters, which end lines and steer terminals, are written as {@code \n},
 * {@code \r}, {@code \x1b}. Tabs and all other bytes stay, also those that are no UTF-8.
 */
public final class ControlCharacters {

    static final int PIECE_BYTES = 32 << 10;

    private static final int DELETE = 0x7F;
    private static final int FIRST_CONTINUATION = 0x80;
    private static final int AFTER_CONTROLS = 0xA0;
    private static final int FIRST_LEAD = 0xC0;
    /** In UTF-8 the first byte of U+0080 to U+00BF, whose first half are control characters too. */
    private static final int LEAD_OF_CONTROLS = 0xC2;

    private ControlCharacters() {}

    public static String escape(String text) {
        return escape(Bytes.ofUtf8(text)).utf8();
    }

    /** Returns the value itself where it has none. */
    public static Bytes escape(Bytes value) {
        ByteArrayOutputStream text = null;
        int kept = 0;
        int continuations = 0;
        for (int i = 0; i < value.length(); i++) {
            int b = value.at(i) & 0xFF;
            boolean continues = isContinuation(b) && continuations > 0;
            int length = continues ? 0 : controlLength(value, i);
            continuations = continues ? continuations - 1 : continuationsAfter(b);
            if (length > 0) {
                text = text == null ? new ByteArrayOutputStream(value.length() + 16) : text;
                text.writeBytes(value.slice(kept, i - kept).toByteArray());
                text.writeBytes(name(value.at(i + length - 1) & 0xFF).getBytes(StandardCharsets.US_ASCII));
                i += length - 1;
                kept = i + 1;
                continuations = 0;
            }
        }
        if (text == null) {
            return value;
        }
        text.writeBytes(value.slice(kept, value.length() - kept).toByteArray());
        return Bytes.wrap(text.toByteArray());
    }

    /** Cuts a value into slices of about {@link #PIECE_BYTES}, never within a character of UTF-8. */
    static List<Bytes> pieces(Bytes value) {
        if (value.length() <= PIECE_BYTES) {
            return List.of(value);
        }
        List<Bytes> pieces = new ArrayList<>();
        int from = 0;
        while (from < value.length()) {
            int end = Math.min(from + PIECE_BYTES, value.length());
            int endMax = Math.min(end + 3, value.length());
            while (end < endMax && isContinuation(value.at(end) & 0xFF)) {
                end++;
            }
            pieces.add(value.slice(from, end - from));
            from = end;
        }
        return pieces;
    }

    private static boolean isContinuation(int b) {
        return b >= FIRST_CONTINUATION && b < FIRST_LEAD;
    }

    private static int continuationsAfter(int b) {
        return b < FIRST_LEAD ? 0 : b < 0xE0 ? 1 : b < 0xF0 ? 2 : 3;
    }

    /** How many bytes the control character takes that begins at an index; 0 if none does. */
    private static int controlLength(Bytes value, int index) {
        int b = value.at(index) & 0xFF;
        if (b < ' ' && b != '\t' || b == DELETE || b >= FIRST_CONTINUATION && b < AFTER_CONTROLS) {
            return 1;
        }
        if (b != LEAD_OF_CONTROLS || index + 1 == value.length()) {
            return 0;
        }
        int next = value.at(index + 1) & 0xFF;
        return next >= FIRST_CONTINUATION && next < AFTER_CONTROLS ? 2 : 0;
    }

    private static String name(int control) {
        return switch (control) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            default -> String.format("\\x%02x", control);
        };
    }
}
