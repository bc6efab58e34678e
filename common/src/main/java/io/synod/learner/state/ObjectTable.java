package io.synod.learner.state;

import io.synod.learner.output.ValueRun;
import io.synod.learner.state.ObjectHistory.Past;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ObjectLayout;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the first and the last instance that changed each replicated object, from protocol level 4 on (rule O5).
 * Objects are told apart by a hash of their names. A collision can only make an object seem to have changed earlier or
 * later.
 */
final class ObjectTable {

    static final int OBJECTS_MAX = 100_000;
    static final int OBJECT_BYTES = 4 * Long.BYTES;

    private static final Bytes CONFIRMATION = ObjectLayout.confirmation();

    /** @param lastMillis the time of the last instance; 0 for none */
    private record Span(long first, long last, long lastMillis) {}

    private final Map<Long, Span> changes = new LinkedHashMap<>();
    private final ObjectLayout.ValueVisitor visitor = (key, offset, value) -> note(key, value);

    /** An object that the table lacks may have changed up to this instance. */
    private long unknownThrough;

    private boolean isConfirmed;
    private long instance;
    private Bytes batch = Bytes.EMPTY;

    ObjectTable(long unknownThrough, boolean isConfirmed) {
        this.unknownThrough = unknownThrough;
        this.isConfirmed = isConfirmed;
    }

    /** Takes the values that an instance delivers. */
    void apply(long delivered, Bytes decided, List<ValueRun> runs) {
        instance = delivered;
        batch = decided;
        for (int i = 0; i < runs.size(); i++) {
            ObjectLayout.visitValues(runs.get(i).body(), visitor);
        }
        batch = Bytes.EMPTY;
    }

    private void note(long key, Bytes value) {
        if (!ObjectLayout.isChange(value)) {
            isConfirmed |= value.equals(CONFIRMATION);
            return;
        }
        Span known = changes.get(key);
        if (known == null && changes.size() >= OBJECTS_MAX) {
            unknownThrough = instance;
            isConfirmed = false;
        } else if (known == null || known.last != instance) {
            // An object that does not begin with its definition is older than this table.
            long first = unknownThrough == 0 || ObjectLayout.isDefinition(value) ? instance : 1;
            put(key, known == null ? first : known.first, instance,
                    LogEntry.Timestamp.millisOf(LogEntry.Timestamp.stampOf(batch)));
        }
    }

    void put(long key, long first, long last, long lastMillis) {
        changes.put(key, new Span(first, last, lastMillis));
    }

    ObjectHistory historyOf(String name, LogId log, long position) {
        Span span = changes.getOrDefault(ObjectLayout.keyOf(name), new Span(0, unknownThrough, 0));
        Past ofOldLog = isConfirmed ? Past.CONFIRMED : Past.UNKNOWN;
        return new ObjectHistory(log, position, span.first, span.last, span.lastMillis,
                unknownThrough == 0 ? Past.NONE : ofOldLog);
    }

    int size() {
        return changes.size();
    }

    /** Returns how many bytes {@link #writeTo} writes. */
    int length() {
        return Long.BYTES + 1 + Integer.BYTES + OBJECT_BYTES * changes.size();
    }

    void writeTo(ByteBuffer out) {
        out.putLong(unknownThrough).put((byte) (isConfirmed ? 1 : 0)).putInt(changes.size());
        changes.forEach(
                (key, span) -> out.putLong(key).putLong(span.first).putLong(span.last).putLong(span.lastMillis));
    }
}
