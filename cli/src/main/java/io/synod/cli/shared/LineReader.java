package io.synod.cli.shared;

import io.synod.cluster.property.TextFile;
import io.synod.protocol.Bytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into lines, and returns them in batches. A batch has the lines that are already available, so the
 * reader waits only for the first line. In text mode, the input is in UTF-8, or in UTF-16 with a byte-order mark, its
 * lines end in LF or CRLF, and they are returned in UTF-8 without their ends. In raw mode, the bytes between line feeds
 * are returned unchanged.
 */
public final class LineReader {

    /** Thrown for a line that is refused. All earlier lines have already been returned. */
    public static final class RefusedException extends IOException {
        RefusedException(String why) {
            super(why);
        }
    }

    private static final int BUFFER_CHARS = 64 << 10;
    private static final char MARK = '\uFEFF';

    private final InputStream in;
    private final int lineBytesMax;
    private final boolean raw;
    private final String limitMeaning;
    private final char[] buffer = new char[BUFFER_CHARS];
    private final StringBuilder begun = new StringBuilder();
    private int position;
    private int limit;
    private long lines;
    private boolean ended;
    /** Null until the first line is asked for. */
    private @Nullable Reader characters;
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
        this.in = new BufferedInputStream(in);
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
        if (characters == null) {
            characters = open();
        }
        List<Bytes> batch = new ArrayList<>();
        while (batch.size() < linesMax && refused == null && !ended && (position < limit || batch.isEmpty())) {
            if (position == limit) {
                position = 0;
                limit = characters.read(buffer);
                ended = limit < 0;
            }
            // A character takes at least one byte, so a line that is cut off here is refused for its length.
            if (ended ? !begun.isEmpty() : takeUpToLineFeed() || begun.length() - 1 > lineBytesMax) {
                endLine(batch);
            }
        }
        if (batch.isEmpty() && refused != null) {
            throw refused;
        }
        return batch;
    }

    /**
     * The reader of {@link TextFile} does not suit a stream: it holds back a short first line until more is typed, and
     * drops good lines before a bad one. Here, bytes that cannot be decoded become a zero, which their line is refused
     * for.
     */
    private Reader open() throws IOException {
        in.mark(2);
        int first = in.read();
        ended = first < 0;
        Charset charset = raw ? StandardCharsets.ISO_8859_1
                : first >= 0xFE && first + in.read() == 0xFE + 0xFF ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        in.reset();
        return new InputStreamReader(in,
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith("\0"));
    }

    /** Moves characters from the buffer to the present line, and returns whether that line has ended. */
    private boolean takeUpToLineFeed() {
        // Any line may begin with a byte-order mark, because concatenated files have one at the start of each part.
        int start = begun.isEmpty() && buffer[position] == MARK ? position + 1 : position;
        int end = start;
        while (end < limit && buffer[end] != '\n') {
            end++;
        }
        begun.append(buffer, start, end - start);
        position = Math.min(limit, end + 1);
        return end < limit;
    }

    private void endLine(List<Bytes> batch) {
        boolean hasReturn = !raw && !begun.isEmpty() && begun.charAt(begun.length() - 1) == '\r';
        String line = begun.substring(0, begun.length() - (hasReturn ? 1 : 0));
        byte[] bytes = line.getBytes(raw ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
        begun.setLength(0);
        lines++;
        if (!raw && line.indexOf('\0') >= 0) {
            refuse(TextFile.NOT_TEXT);
        } else if (!raw && line.indexOf('\r') >= 0) {
            refuse("has a carriage return without a line feed; end the lines with LF or CRLF");
        } else if (bytes.length > lineBytesMax) {
            refuse("is longer than " + lineBytesMax + " bytes, " + limitMeaning);
        } else {
            batch.add(Bytes.wrap(bytes));
        }
    }

    private void refuse(String why) {
        refused = new RefusedException("line " + lines + " " + why);
    }
}
