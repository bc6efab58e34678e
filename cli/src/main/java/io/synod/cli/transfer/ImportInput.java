package io.synod.cli.transfer;

import io.synod.cli.log.ControlCharacters;
import io.synod.cli.shared.LineReader;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the lines of an import, checks them, and groups them into appends. One thread uses it. */
final class ImportInput {

    private static final int BATCH_LINES_MAX = 256;
    /** JSON may spell a byte as an escape of six characters. */
    private static final int CHARS_A_BYTE_MAX = 6;
    private static final int LABEL_CHARS_MAX = 64 << 10;

    /** What an append needs besides its values, in bytes. */
    private static final int OVERHEAD_BYTES = new ImportRecord(0)
            .appendOf(new Step(0, List.of(), 0, ImportProgress.NONE, ImportProgress.NONE)).toBytes().length();

    /**
     * The values of one append.
     *
     * @param line the number of the append's first line, from 1
     * @param values encoded as {@link AtomicAppend#values} has them
     * @param bytes the size of the whole append
     */
    record Step(long line, List<Bytes> values, int bytes, ImportProgress before, ImportProgress after) {}

    /** The input cannot be imported. The message names the line if one is to blame, and has no control characters. */
    static final class BadLineException extends IOException {
        BadLineException(String message, @Nullable Throwable cause) {
            super(ControlCharacters.escape(message), cause);
        }
    }

    private final LineReader reader;
    private final Doubts doubts = new Doubts();
    private final int appendBytesMax;
    private Iterator<Bytes> batch = Collections.emptyIterator();
    private final List<Long> linesOfStep = new ArrayList<>();
    private long line;
    private long erased;
    private ImportProgress progress = ImportProgress.NONE;

    /** @param appendBytesMax the size of the largest value that the cluster takes, which also bounds an append */
    ImportInput(InputStream in, int appendBytesMax) {
        this.reader = new LineReader(new UnpackedInput(in), CHARS_A_BYTE_MAX * appendBytesMax + LABEL_CHARS_MAX, false,
                "more than the JSON of the largest value needs (paxos.limits.value-bytes-max)");
        this.appendBytesMax = appendBytesMax;
    }

    /**
     * Returns the next append; null at the end of the input.
     *
     * @throws BadLineException if a line of that append cannot be imported
     */
    @Nullable
    Step next() throws IOException {
        List<AtomicAppend.Value> values = new ArrayList<>();
        linesOfStep.clear();
        long first = 0;
        long last = 0;
        long bytes = 0;
        for (Bytes text = nextLine(); text != null; text = nextLine()) {
            last = line;
            try {
                ValueLine parsed = ValueLine.parse(text);
                if (parsed.isErased()) {
                    erased++;
                } else {
                    first = values.isEmpty() ? line : first;
                    values.add(parsed.toValue());
                    linesOfStep.add(line);
                    doubts.inspect(line, text, parsed, values.getLast());
                    bytes += values.getLast().bytes().length();
                }
                if (!parsed.hasMore() && !values.isEmpty()) {
                    return stepOf(first, values);
                }
            } catch (IllegalArgumentException e) {
                throw new BadLineException("line " + line + ": " + e.getMessage(), e);
            }
            if (values.size() >= StreamLimits.VALUES_AN_APPEND_MAX || bytes > appendBytesMax) {
                throw new BadLineException("line " + line + ": \"more\" continues the append of line " + first
                        + " beyond " + StreamLimits.VALUES_AN_APPEND_MAX + " values or " + appendBytesMax
                        + " bytes (paxos.limits.value-bytes-max)", null);
            }
        }
        if (!values.isEmpty()) {
            throw new BadLineException("line " + last + ": it has \"more\", but the input ends; it may be cut off",
                    null);
        }
        return null;
    }

    private Step stepOf(long first, List<AtomicAppend.Value> values) {
        List<Bytes> encoded = AtomicAppend.of(false, values, List.of(), List.of()).values();
        int bytes = OVERHEAD_BYTES + encoded.stream().mapToInt(Bytes::length).sum();
        if (bytes > appendBytesMax) {
            throw new IllegalArgumentException(
                    (values.size() == 1 ? "its value" : "the append that begins at line " + first) + tooLarge(bytes)
                            + ", which is " + appendBytesMax + "; raise it at the proposers and in the cluster file");
        }
        if (progress.values() > Integer.MAX_VALUE - values.size()) {
            throw new IllegalArgumentException("an import has at most " + ProgressBar.count(Integer.MAX_VALUE));
        }
        ImportProgress before = progress;
        progress = before.after(encoded);
        return new Step(first, encoded, bytes, before, progress);
    }

    /** Returns the rest of a sentence about an append of this size. */
    static String tooLarge(int bytes) {
        return " takes " + bytes + " bytes with its streams, its headers and the import's progress. That exceeds"
                + " paxos.limits.value-bytes-max";
    }

    /** Returns the next line that is not blank; null at the end. */
    private @Nullable Bytes nextLine() throws IOException {
        while (true) {
            if (!batch.hasNext()) {
                try {
                    batch = reader.next(BATCH_LINES_MAX).iterator();
                } catch (LineReader.RefusedException e) {
                    throw new BadLineException(String.valueOf(e.getMessage()), e);
                }
                if (!batch.hasNext()) {
                    return null;
                }
            }
            Bytes text = batch.next();
            line++;
            if (!isBlank(text)) {
                return text;
            }
        }
    }

    private static boolean isBlank(Bytes text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.at(i) != ' ' && text.at(i) != '\t' && text.at(i) != '\r') {
                return false;
            }
        }
        return true;
    }

    /** Returns the number of each value's line in the latest append. */
    List<Long> linesOfStep() {
        return List.copyOf(linesOfStep);
    }

    /** Returns how many values the appends so far have had. */
    int values() {
        return progress.values();
    }

    /** Returns what looks mangled in the lines so far. */
    List<String> warnings() {
        return doubts.warnings();
    }

    /** Returns how many lines so far have stood for erased values, and were left out. */
    long erased() {
        return erased;
    }
}
