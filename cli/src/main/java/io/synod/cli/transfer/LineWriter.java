package io.synod.cli.transfer;

import io.synod.cli.log.JsonLines;
import io.synod.cli.log.ValueFilter;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.read.LogEnd;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the values that it is given as the lines of an export. A line has nothing that depends on the log which holds
 * the value, so the export of an imported log equals its input. One thread uses it.
 */
final class LineWriter implements LogFeed.Consumer {

    /** Is told after each value how far the export is. */
    @FunctionalInterface
    interface Listener {
        void reached(long instance, long written);
    }

    /** The values of an append share a session and a number. */
    private record Origin(SessionId session, long number) {}

    private final OutputStream out;
    private final ValueFilter filter;
    private final Listener listener;
    private Origin origin = new Origin(new SessionId(0, 0), 0);
    private long millis;
    /**
     * The last line, which waits for the next value. The value's own mark cannot say whether more of its append is
     * exported, because the rest may be erased or belong to other streams.
     */
    private @Nullable ObjectNode held;
    private @Nullable Origin heldOrigin;
    private long written;
    private long erased;
    private List<String> erasedStreams = List.of();
    private long ofObjects;
    private boolean hasImported;
    /** The first instance that was met after the filter's end; 0 until one is. */
    private long afterEnd;

    LineWriter(OutputStream out, ValueFilter filter, Listener listener) {
        this.filter = filter;
        this.out = out;
        this.listener = listener;
    }

    @Override
    public void origin(SessionId session, long firstNumber) {
        origin = new Origin(session, firstNumber);
    }

    @Override
    public void time(long ofInstance) {
        millis = ofInstance;
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        if (!isAfterEnd(instance)) {
            take(Labels.NONE, Bytes.read(value, value.remaining()));
        }
        advance(instance, false);
    }

    @Override
    public void labeled(long instance, int index, LabeledValue value) {
        if (isAfterEnd(instance)) {
            return;
        }
        if (value.isErased()) {
            erased++;
            erasedStreams = value.labels().streams();
        } else {
            take(value.labels(), value.value());
        }
        advance(instance, value.hasMore());
    }

    private boolean isAfterEnd(long instance) {
        if (afterEnd == 0 && filter.end().isBefore(instance, millis)) {
            afterEnd = instance;
        }
        return afterEnd != 0;
    }

    /** Ends a read of pages that has passed the filter's end. */
    static final class EndReached extends RuntimeException {
        private final transient ReadResult soFar;

        private EndReached(ReadResult soFar) {
            super(null, null, false, false);
            this.soFar = soFar;
        }

        ReadResult soFar() {
            return soFar;
        }
    }

    @Override
    public void paged(ReadResult soFar, LogEnd end) {
        if (afterEnd != 0) {
            throw new EndReached(soFar);
        }
    }

    /** Returns where an export of the following values begins, after a read that has come so far. */
    LogPosition next(ReadResult read) {
        return afterEnd == 0 ? read.next() : LogPosition.atStartOf(afterEnd);
    }

    /** Returns whether an imported value was met. */
    boolean hasImported() {
        return hasImported;
    }

    private void advance(long instance, boolean isWithinAppend) {
        if (!isWithinAppend) {
            origin = new Origin(origin.session, origin.number + 1);
        }
        listener.reached(instance, written);
    }

    private void take(Labels labels, Bytes value) {
        if (ObjectLayout.isOfObject(value.buffer())) {
            ofObjects++;
            return;
        }
        hasImported |= labels.headers().containsKey(OriginalTime.HEADER);
        if (!filter.headers().selects(labels)) {
            return;
        }
        if (held != null && origin.equals(heldOrigin)) {
            held.put("more", true);
        }
        writeHeld();
        held = lineOf(labels, value);
        heldOrigin = origin;
        written++;
    }

    private ObjectNode lineOf(Labels labels, Bytes value) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        Map<String, String> headers = new LinkedHashMap<>(labels.headers());
        String original = headers.get(OriginalTime.HEADER);
        if (original == null) {
            line.put("time", millis > 0 ? Instant.ofEpochMilli(millis).toString() : null);
        } else if (OriginalTime.isHeader(original)) {
            headers.remove(OriginalTime.HEADER);
            line.put("time", original.equals(OriginalTime.UNKNOWN) ? null : original);
        }
        if (!labels.streams().isEmpty()) {
            labels.streams().forEach(line.putArray("streams")::add);
        }
        if (!headers.isEmpty()) {
            headers.forEach(line.putObject("headers")::put);
        }
        return JsonLines.putValue(line, value);
    }

    private void writeHeld() {
        if (held == null) {
            return;
        }
        try {
            JsonLines.write(held, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        held = null;
    }

    /** Writes the last line. Call it once the read has ended. */
    void finish() throws IOException {
        writeHeld();
        out.flush();
    }

    long written() {
        return written;
    }

    /** Returns how many erased values were left out. */
    long erased() {
        return erased;
    }

    /** Returns the streams of the last erased value. */
    List<String> erasedStreams() {
        return erasedStreams;
    }

    /** Returns how many values of replicated objects and locks were left out. */
    long ofObjects() {
        return ofObjects;
    }
}
