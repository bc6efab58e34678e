package io.synod.learner;

import io.synod.learner.ObjectHistory.Past;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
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
    static final int OBJECT_BYTES = 3 * Long.BYTES;

    private static final Bytes CONFIRMATION = ObjectLayout.confirmation();

    private record Span(long first, long last) {}

    private final Map<Long, Span> changes = new LinkedHashMap<>();
    private final ObjectLayout.ValueVisitor visitor = (key, offset, value) -> note(key, value);

    /** An object that the table lacks may have changed up to this instance. */
    private long unknownThrough;

    private boolean isConfirmed;
    private long instance;

    ObjectTable(long unknownThrough, boolean isConfirmed) {
        this.unknownThrough = unknownThrough;
        this.isConfirmed = isConfirmed;
    }

    /** Takes the values that an instance delivers. */
    void apply(long delivered, List<Run> runs) {
        instance = delivered;
        for (int i = 0; i < runs.size(); i++) {
            ObjectLayout.visitValues(runs.get(i).body(), visitor);
        }
    }

    private void note(long key, Bytes value) {
        if (ObjectLayout.isChange(value)) {
            changed(key, instance, instance);
        } else {
            isConfirmed |= value.equals(CONFIRMATION);
        }
    }

    void changed(long key, long first, long last) {
        Span known = changes.get(key);
        if (known == null && changes.size() >= OBJECTS_MAX) {
            unknownThrough = last;
            isConfirmed = false;
        } else if (known == null || known.last != last) {
            changes.put(key, new Span(known == null ? first : known.first, last));
        }
    }

    ObjectHistory historyOf(String name, LogId log, long position) {
        Span span = changes.getOrDefault(ObjectLayout.keyOf(name), new Span(0, unknownThrough));
        Past ofOldLog = isConfirmed ? Past.CONFIRMED : Past.UNKNOWN;
        return new ObjectHistory(log, position, span.first, span.last, unknownThrough == 0 ? Past.NONE : ofOldLog);
    }

    /** Returns how many bytes {@link #writeTo} writes. */
    int length() {
        return Long.BYTES + 1 + Integer.BYTES + OBJECT_BYTES * changes.size();
    }

    void writeTo(ByteBuffer out) {
        out.putLong(unknownThrough).put((byte) (isConfirmed ? 1 : 0)).putInt(changes.size());
        changes.forEach((key, span) -> out.putLong(key).putLong(span.first).putLong(span.last));
    }
}
