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
    private final boolean hasErased;
    private LogId log = LogId.UNKNOWN;
    private String logText = log.toString();
    private Instant time = Instant.EPOCH;
    private boolean isComplete = true;
    private boolean hasMetErased;

    /**
     * @param gate that of a reader that begins at a time. Such a reader connects again by position, and the learner
     *     then knows nothing of the time
     * @param hasErased whether an erased value gets an entry
     */
    Entries(@Nullable TimeGate gate, boolean hasErased) {
        this.gate = gate;
        this.hasErased = hasErased;
    }

    ArrayDeque<StreamEntry<byte[]>> all() {
        return all;
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Returns whether a learner has sent an erased value, which it does only for the whole log. */
    boolean hasMetErased() {
        return hasMetErased;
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
        Labels labels = value.labels();
        hasMetErased |= value.isErased();
        if (admits() && (hasErased || !value.isErased())) {
            Position position = new Position(logText, instance, index);
            all.addLast(value.isErased() ? StreamEntry.erased(position, time, labels.streams())
                    : new StreamEntry<>(position, time, labels.streams(), labels.headers(),
                            value.value().toByteArray()));
        }
    }

    @Override
    public void value(long instance, int index, ByteBuffer value) {
        if (!ObjectLayout.isOfObject(value) && admits()) {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            all.addLast(new StreamEntry<>(new Position(logText, instance, index), time, Labels.NONE.streams(),
                    Labels.NONE.headers(), bytes));
        }
    }

    private boolean admits() {
        return gate == null || gate.admits(time.toEpochMilli());
    }
}
