package io.synod.internal.read;

import io.synod.learner.Decided;
import io.synod.learner.LogState;
import io.synod.learner.Run;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns decided batches into delivered values for the readers in this process, dropping duplicates. It needs the log's
 * state at some instance, and keeps the batches that are decided before that state has come. If an instance is missing,
 * it ends all readers. Not thread-safe.
 */
final class LocalDelivery {

    private static final long RECORDED_BYTES_MAX = 32L << 20;
    private static final int INSTANCE_OVERHEAD_BYTES = 256;

    private final List<LocalReader> readers = new ArrayList<>();
    private final ArrayDeque<Decided> recorded = new ArrayDeque<>();
    private long recordedBytes;
    private LogId log = LogId.UNKNOWN;
    private @Nullable LogState state;

    /** Adds a reader, which gets the instances after the state as soon as the state is there. */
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

    /**
     * Takes over the log's state. No instance may be missing between that state and the first batch that was accepted.
     */
    void begin(LogId begun, LogState loaded) {
        log = begun;
        state = loaded;
        readers.forEach(reader -> reader.begin(begun, loaded.position() + 1));
        while (!recorded.isEmpty()) {
            follow(recorded.remove());
        }
        recordedBytes = 0;
    }

    /** Takes the batch that was decided in the next instance. */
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
        // The checksum serves the rolling hash, which only learners compare.
        List<Run> runs = known.apply(decided.instance(), 0, decided.batch());
        LocalReader.Part part =
                new LocalReader.Part(decided.instance(), runs, LogEntry.Timestamp.stampOf(decided.batch()),
                        bytes(decided));
        readers.removeIf(reader -> {
            boolean keepsUp = reader.add(part);
            if (!keepsUp) {
                // The slow reader continues at a learner, which can wait for it.
                reader.end();
            }
            return !keepsUp;
        });
    }

    private static int bytes(Decided decided) {
        return decided.batch().length() + INSTANCE_OVERHEAD_BYTES;
    }

    /** Ends all readers, and forgets the state. */
    void end() {
        state = null;
        recorded.clear();
        recordedBytes = 0;
        readers.forEach(LocalReader::end);
        readers.clear();
    }
}
