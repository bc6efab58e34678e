package io.synod;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the components of each {@link History} from which values were erased, for as long as they live. That record
 * has no room for the fact, since another component would break the record patterns of applications. Thread-safe.
 */
final class ErasureMarks {

    private static final Set<Object> MARKS = ConcurrentHashMap.newKeySet();
    private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();

    /** Compares by identity, because the history of another stream can have equal components. */
    private static final class Mark extends WeakReference<Object> {
        private final int hash;

        Mark(Object component) {
            super(component, COLLECTED);
            hash = System.identityHashCode(component);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Mark mark && hash == mark.hash && refersTo(mark.get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private ErasureMarks() {}

    /** Marks a history whose entries and position are objects of its own. */
    static void add(History<?> history) {
        for (Object gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
            MARKS.remove(gone);
        }
        MARKS.add(new Mark(history.entries()));
        MARKS.add(new Mark(history.next()));
    }

    static boolean has(History<?> history) {
        try {
            return MARKS.contains(new Mark(history.next())) || MARKS.contains(new Mark(history.entries()));
        } finally {
            // Otherwise the marks could be collected during the last use of the history.
            Reference.reachabilityFence(history);
        }
    }
}
