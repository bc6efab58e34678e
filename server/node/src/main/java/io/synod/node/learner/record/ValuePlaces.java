package io.synod.node.learner.record;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says where the values of some streams lie in the record of an instance, so that a reader can load them without their
 * batch. It has nothing that an erasure removes. It is only a hint: a reader who does not find the described values
 * there loads the whole record (rule T22). Immutable.
 */
public final class ValuePlaces {

    /** Stands for values whose places are not known, or which are found as soon in the whole record. */
    public static final ValuePlaces ANYWHERE = new ValuePlaces(LogEntry.Timestamp.NONE, List.of());

    /** Gives parts of one record. */
    @FunctionalInterface
    public interface Source {

        /** Returns the bytes that begin so far before the record's end; an empty array if they cannot be read. */
        byte[] read(int fromEnd, int length);
    }

    /** A part of a smaller batch is loaded no sooner than the batch, and is not worth its room in the index. */
    private static final int BATCH_BYTES_MIN = 2 << 10;

    /** Values in more spans are found as soon in the whole record. */
    private static final int SPANS_MAX = 32;

    /** Two spans with at most so many bytes between them share a read. */
    private static final int GAP_BYTES_MAX = 16 << 10;

    private final long millis;

    /** In the order of their first indexes. The spans of different streams may overlap. */
    private final List<ValueSpan> spans;

    private ValuePlaces(long millis, List<ValueSpan> spans) {
        this.millis = millis;
        this.spans = spans;
    }

    private static ValuePlaces of(long millis, List<ValueSpan> spans) {
        return spans.isEmpty() || spans.size() > SPANS_MAX ? ANYWHERE : new ValuePlaces(millis, spans);
    }

    /** Returns the places of an instance's streams, by name. A stream that is left out is {@link #ANYWHERE}. */
    public static Map<Bytes, ValuePlaces> allIn(Delivered delivered) {
        Bytes batch = delivered.batch();
        long stamp = LogEntry.Timestamp.stampOf(batch);
        if (batch.length() < BATCH_BYTES_MIN || stamp == LogEntry.Timestamp.UNKNOWN) {
            return Map.of();
        }
        Map<Bytes, List<ValueSpan>> spans = new HashMap<>();
        List<Bytes> ofHeldValues = new ArrayList<>();
        for (ValueRun run : delivered.runs()) {
            int index = run.firstIndex();
            for (Bytes value : run.values()) {
                LabeledValue labeled = LabeledValue.of(value);
                if (labeled != null && value.offsetIn(batch) < 0) {
                    // Such a value lies before the batch, so an erasure changes its distance from the record's end.
                    ofHeldValues.addAll(labeled.streams());
                } else if (labeled != null) {
                    ValueSpan span = ValueSpan.of(delivered, stamp, run, index, value, labeled);
                    labeled.streams()
                            .forEach(name -> span.addTo(spans.computeIfAbsent(name, any -> new ArrayList<>())));
                }
                index++;
            }
        }
        Map<Bytes, ValuePlaces> places = HashMap.newHashMap(spans.size());
        spans.forEach((name, ofStream) -> places.put(name, of(stamp, ofStream)));
        ofHeldValues.forEach(places::remove);
        return places;
    }

    /** Returns the places of the values of both, which belong to one instance. */
    public ValuePlaces and(ValuePlaces other) {
        if (!areKnown() || !other.areKnown()) {
            return ANYWHERE;
        }
        List<ValueSpan> both = new ArrayList<>(spans);
        both.addAll(other.spans);
        both.sort(Comparator.comparingInt(ValueSpan::firstIndex));
        return of(millis, both);
    }

    /** Returns false for {@link #ANYWHERE}. */
    public boolean areKnown() {
        return !spans.isEmpty();
    }

    /** Returns whether the places are known, and have at most so many values and bytes. */
    public boolean areWithin(int valuesMax, long bytesMax) {
        long values = 0;
        for (ValueSpan span : spans) {
            values += span.count();
        }
        return areKnown() && values <= valuesMax && bytes() <= bytesMax;
    }

    /** Returns how many bytes the values have in the record; 0 if their places are not known. */
    public long bytes() {
        long bytes = 0;
        for (ValueSpan span : spans) {
            bytes += span.length();
        }
        return bytes;
    }

    /**
     * Returns an instance that has only the values at these places, and only its timestamp as its batch.
     *
     * @return null if the places are not known, or the record does not have the described values
     */
    public @Nullable Delivered read(long instance, Source record) {
        List<ValueRun> runs = new ArrayList<>(spans.size());
        Bytes part = Bytes.EMPTY;
        int partFromEnd = 0;
        int nextIndex = 0;
        for (int i = 0; i < spans.size(); i++) {
            ValueSpan span = spans.get(i);
            if (!span.liesIn(partFromEnd, part.length())) {
                partFromEnd = span.fromEnd();
                part = Bytes.wrap(record.read(partFromEnd, partLength(i)));
            }
            Bytes body = part.isEmpty() ? part : part.slice(partFromEnd - span.fromEnd(), span.length());
            if (!span.describes(instance, millis, body)) {
                return null;
            }
            span.addRunsFrom(nextIndex, body, runs);
            nextIndex = Math.max(nextIndex, span.firstIndex() + span.count());
        }
        return areKnown() ? new Delivered(instance, new EntryWriter(0).timestamp(millis).take(), runs) : null;
    }

    /** Returns the length of the read that begins with a span, and takes the near ones after it along. */
    private int partLength(int first) {
        int fromEnd = spans.get(first).fromEnd();
        int rest = fromEnd;
        for (int i = first; i < spans.size() && rest - spans.get(i).fromEnd() <= GAP_BYTES_MAX; i++) {
            rest = Math.min(rest, spans.get(i).fromEnd() - spans.get(i).length());
        }
        return fromEnd - rest;
    }

    /** Returns how many bytes {@link #writeTo} needs at most. */
    public int encodedBytesMax() {
        return spans.size() * ValueSpan.ENCODED_BYTES_MAX;
    }

    /** Writes the places without the instance's time. {@link #ANYWHERE} has no bytes. */
    public void writeTo(ByteBuffer out) {
        spans.forEach(span -> span.writeTo(out));
    }

    /**
     * Reads the rest of a buffer as {@link #writeTo} has written it. Other bytes give {@link #ANYWHERE}.
     *
     * @param millis the instance's time, in milliseconds since 1970; 0 if it has none
     */
    public static ValuePlaces decode(long millis, ByteBuffer in) {
        List<ValueSpan> spans = new ArrayList<>(1);
        try {
            while (in.hasRemaining()) {
                spans.add(ValueSpan.decode(in));
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return ANYWHERE;
        }
        return of(millis, spans);
    }
}
