package io.synod;

import io.synod.cluster.TimeGate;
import io.synod.internal.read.LogFeed;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Collects the values that are read from the log, and skips the commands of replicated objects. Not thread-safe. */
final class Entries implements LogFeed.Consumer {

    private final ArrayDeque<StreamEntry<byte[]>> all = new ArrayDeque<>();
    private final @Nullable TimeGate gate;
    private LogId log = LogId.UNKNOWN;
    private String logText = log.toString();
    private Instant time = Instant.EPOCH;
    private Labels labels = Labels.NONE;
    private boolean isComplete = true;

    Entries() {
        this(null);
    }

    /**
     * @param gate that of a reader that begins at a time. Such a reader connects again by position, and the learner
     *     then knows nothing of the time
     */
    Entries(@Nullable TimeGate gate) {
        this.gate = gate;
    }

    ArrayDeque<StreamEntry<byte[]>> all() {
        return all;
    }

    boolean isComplete() {
        return isComplete;
    }

    @Override
    public void dropped() {
        isComplete = false;
    }

    @Override
    public void log(LogId of) {
        if (!of.equals(log)) {
            log = of;
            logText = of.toString();
        }
    }

    @Override
    public void time(long millis) {
        time = Instant.ofEpochMilli(millis);
    }

    @Override
    public void labeled(long instance, int index, LabeledValue value) {
        labels = value.labels();
        add(instance, index, value.value().toByteArray());
        labels = Labels.NONE;
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        if (!ObjectLayout.isOfObject(value)) {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            add(instance, index, bytes);
        }
    }

    private void add(long instance, int index, byte[] bytes) {
        if (gate != null && !gate.admits(time.toEpochMilli())) {
            return;
        }
        all.addLast(new StreamEntry<>(new Position(logText, instance, index), time, labels.streams(), labels.headers(),
                bytes));
    }

    @Override
    public void complete(long next) {
        // Nothing to record: the reader gets its next position from its LogFeed or LogPages.
    }
}
