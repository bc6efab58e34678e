package io.synod.internal.read;

import io.synod.learner.Decided;
import io.synod.learner.LogState;
import io.synod.learner.Run;
import io.synod.protocol.LogId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes of what is decided what is delivered, for readers in this process. It needs what the log amounts to at some instance; what is decided before
 * that has come is kept. Whenever an instance is missing it ends, for all readers. Not for several threads.
 */
final class LocalDelivery {

    private static final long RECORDED_BYTES_MAX = 32L << 20;
    private static final int INSTANCE_OVERHEAD_BYTES = 256;

    private final List<LocalReader> readers = new ArrayList<>();
    private final ArrayDeque<Decided> recorded = new ArrayDeque<>();
    private long recordedBytes;
    private LogId log = LogId.UNKNOWN;
    private @Nullable LogState state;

    /** Adds a reader; it has what comes after the state, once that is there. */
    void add(LocalReader reader) {
        readers.add(reader);
        if (state != null) {
            reader.begin(log, state.position() + 1);
        }
    }

    void remove(LocalReader reader) {
        readers.remove(reader);
    }

    boolean hasReaders() {
        return !readers.isEmpty();
    }

    /** Takes over the state at an instance that is not before the first one decided here. */
    void begin(LogId begun, LogState loaded) {
        log = begun;
        state = loaded;
        readers.forEach(reader -> reader.begin(begun, loaded.position() + 1));
        while (!recorded.isEmpty()) {
            follow(recorded.remove());
        }
        recordedBytes = 0;
    }

    /** Takes what was decided in the next instance. */
    void accept(Decided decided) {
        if (state != null) {
            follow(decided);
            return;
        }
        recorded.add(decided);
        recordedBytes += bytes(decided);
        if (recordedBytes > RECORDED_BYTES_MAX) {
            end();
        }
    }

    private void follow(Decided decided) {
        LogState known = state;
        if (known == null || decided.instance() <= known.position()) {
            return;
        }
        if (decided.instance() > known.position() + 1) {
            end();
            return;
        }
        // The rolling hash, which the checksum is for, is compared among learners only.
        List<Run> runs = known.apply(decided.instance(), 0, decided.batch());
        LocalReader.Part part = new LocalReader.Part(decided.instance(), runs, bytes(decided));
        readers.removeIf(reader -> {
            boolean keepsUp = reader.add(part);
            if (!keepsUp) {
                // A learner waits for a slow one.
                reader.end();
            }
            return !keepsUp;
        });
    }

    private static int bytes(Decided decided) {
        return decided.batch().length() + INSTANCE_OVERHEAD_BYTES;
    }

    /** Forgets everything. */
    void end() {
        state = null;
        recorded.clear();
        recordedBytes = 0;
        readers.forEach(LocalReader::end);
        readers.clear();
    }
}
