package io.synod.cli.shared;

import io.synod.cluster.property.TextFile;
import io.synod.protocol.Bytes;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into lines, and returns them in batches. A batch has the lines that are already available, so the
 * reader waits only for the first line. In text mode, the input may be in any encoding that {@link TextFile} accepts,
 * and lines are returned in UTF-8 without their line ends. In raw mode, the bytes between line feeds are returned
 * unchanged.
 */
public final class LineReader {

    /** Thrown for a line that is refused. All earlier lines have already been returned. */
    public static final class RefusedException extends IOException {
        RefusedException(String why) {
            super(why);
        }
    }

    private static final int BUFFER_BYTES = 64 << 10;
    private static final byte[] MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final InputStream in;
    private final int lineBytesMax;
    private final boolean raw;
    private final String limitMeaning;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();
    /** Lines that were split off but not returned yet. */
    private final ArrayDeque<Bytes> cut = new ArrayDeque<>();
    private int position;
    private int limit;
    private long lines;
    private boolean started;
    private boolean ended;
    /** Whether the last line of UTF-16 ended with a carriage return, to which a line feed may belong. */
    private boolean afterReturn;
    /** Decodes the input if it is UTF-16; null if the input is read as bytes. */
    private @Nullable BufferedReader characters;
    /** The exception for the refused line that stopped the reading; null if no line was refused. */
    private @Nullable RefusedException refused;

    /**
     * Reads lines of a stream.
     *
     * @param lineBytesMax the longest line that is accepted, in bytes
     * @param raw whether bytes are returned unchanged
     */
    public LineReader(InputStream in, int lineBytesMax, boolean raw) {
        this(in, lineBytesMax, raw, "the largest value that is taken");
    }

    /**
     * Reads lines that are not themselves values.
     *
     * @param limitMeaning says in the refusal of a long line what {@code lineBytesMax} stands for
     */
    public LineReader(InputStream in, int lineBytesMax, boolean raw, String limitMeaning) {
        this.limitMeaning = limitMeaning;
        this.in = in;
        this.lineBytesMax = lineBytesMax;
        this.raw = raw;
    }

    /**
     * Returns the next lines, at least one and at most {@code linesMax}, and waits for the first line if necessary.
     * Returns an empty list at the end of the input.
     *
     * @throws RefusedException if the next line is too long or is not text; all lines before it have been returned
     */
    public List<Bytes> next(int linesMax) throws IOException {
        List<Bytes> batch = new ArrayList<>();
        while (batch.size() < linesMax) {
            if (!cut.isEmpty()) {
                batch.add(cut.removeFirst());
            } else if (refused != null || !hasMore() && (!batch.isEmpty() || !read())) {
                break;
            } else {
                cutLine();
            }
        }
        if (batch.isEmpty() && refused != null) {
            throw refused;
        }
        return batch;
    }

    /** Returns whether more input can be read without waiting. */
    private boolean hasMore() throws IOException {
        return characters == null ? position < limit : characters.ready();
    }

    /** Waits for more input. Returns false if the stream has ended and no line is left. */
    private boolean read() throws IOException {
        if (ended) {
            return false;
        }
        if (characters != null) {
            return true;
        }
        position = 0;
        limit = Math.max(0, in.read(buffer));
        if (!started) {
            started = true;
            if (!raw) {
                skipMark();
            }
        }
        if (limit == 0) {
            ended = true;
            endInput();
        }
        return !ended || !cut.isEmpty();
    }

    /**
     * Looks for a byte-order mark. If the first byte could begin a mark, the method waits until it has as many bytes as
     * that mark has. This does not delay valid text that has no mark. In such text, the same first byte begins a
     * character with just as many bytes.
     */
    private void skipMark() throws IOException {
        int first = limit == 0 ? 0 : buffer[0] & 0xFF;
        int length = first == 0xEF ? MARK.length : first >= 0xFE ? 2 : 0;
        while (limit > 0 && limit < length) {
            int more = in.read(buffer, limit, length - limit);
            if (more < 0) {
                return;
            }
            limit += more;
        }
        if (length == 2 && (first ^ buffer[1] & 0xFF) == 1) {
            Charset charset = first == 0xFF ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
            InputStream rest = new SequenceInputStream(new ByteArrayInputStream(buffer, 2, limit - 2), in);
            characters = new BufferedReader(new InputStreamReader(rest, charset.newDecoder()));
        }
    }

    private void cutLine() throws IOException {
        if (characters != null) {
            cutCharacters(characters);
            return;
        }
        int end = position;
        while (end < limit && buffer[end] != '\n') {
            end++;
        }
        begun.write(buffer, position, end - position);
        position = Math.min(limit, end + 1);
        if (end < limit || begun.size() > lineBytesMax + MARK.length + 1) {
            add(begun.toByteArray());
            begun.reset();
        }
    }

    private void cutCharacters(BufferedReader reader) throws IOException {
        try {
            int next = reader.read();
            if (afterReturn && next == '\n') {
                afterReturn = false;
                return;
            }
            StringBuilder line = new StringBuilder();
            // A character takes at least a byte, so a line that is cut short here is refused, even without its mark.
            while (next >= 0 && next != '\n' && next != '\r' && line.length() - 1 <= lineBytesMax) {
                line.append((char) next);
                next = reader.read();
            }
            afterReturn = next == '\r';
            ended = next < 0;
            if (!ended || !line.isEmpty()) {
                add(line.toString().getBytes(StandardCharsets.UTF_8));
            }
        } catch (CharacterCodingException e) {
            refuse("is cut off, or not in UTF-16, which the first bytes stand for");
        }
    }

    /**
     * Adds the last line, which needs no line end. In text mode, an input without any line feed is split at carriage
     * returns, which old Macs use as line ends.
     */
    private void endInput() {
        byte[] last = begun.toByteArray();
        boolean only = lines == 0 && !raw;
        int start = 0;
        for (int i = 0; only && i < last.length - 1; i++) {
            if (last[i] == '\r') {
                add(Arrays.copyOfRange(last, start, i));
                start = i + 1;
            }
        }
        if (start < last.length) {
            add(Arrays.copyOfRange(last, start, last.length));
        }
    }

    private void add(byte[] line) {
        int from = 0;
        int to = line.length;
        if (!raw) {
            // Skip a byte-order mark on any line, because concatenated files have one at the start of each part.
            from = Arrays.equals(line, 0, Math.min(to, MARK.length), MARK, 0, MARK.length) ? MARK.length : 0;
            to -= to > from && line[to - 1] == '\r' ? 1 : 0;
            requireText(line);
        }
        if (to - from > lineBytesMax) {
            refuse("is longer than " + lineBytesMax + " bytes, " + limitMeaning);
        }
        if (refused == null) {
            cut.add(Bytes.wrap(from == 0 && to == line.length ? line : Arrays.copyOfRange(line, from, to)));
            lines++;
        }
    }

    private void requireText(byte[] line) {
        boolean ascii = true;
        for (byte b : line) {
            ascii &= b > 0;
            if (b == 0) {
                refuse("has a zero byte: it is in UTF-16 without a byte-order mark, or no text");
                return;
            }
        }
        try {
            if (!ascii) {
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line));
            }
        } catch (CharacterCodingException e) {
            refuse("is not in UTF-8 but in another encoding, such as Windows-1252");
        }
    }

    private void refuse(String why) {
        if (refused == null) {
            refused = new RefusedException("line " + (lines + 1) + " " + why);
        }
    }
}
