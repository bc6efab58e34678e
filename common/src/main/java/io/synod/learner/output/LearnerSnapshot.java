package io.synod.learner.output;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The serialized {@link io.synod.learner.state.LogState} after an instance. With a snapshot and the log after it, a
 * learner continues as if it had seen the whole log. Snapshots are handed to the service from time to time to be
 * stored, and are given to peers. Immutable.
 */
public final class LearnerSnapshot implements LearnerOutput {

    /**
     * The largest size of a snapshot, in bytes. The state can exceed this size when clients have many values
     * outstanding. No snapshot is taken while the state is too large, so a restart replays more of the log.
     */
    public static final int STATE_BYTES_MAX = 256 << 20;

    private final long instance;
    private final LogId logId;
    private final List<Bytes> parts;
    private final int length;

    /**
     * @param instance the last instance that the snapshot includes, 1 or more
     * @param logId the log
     * @param state the serialized state, as {@link io.synod.learner.state.SnapshotWriter} writes it
     */
    public LearnerSnapshot(long instance, LogId logId, Bytes state) {
        this(instance, logId, List.of(state));
    }

    /**
     * @param parts the serialized state, split into parts because one large array may cause a garbage collection pause
     *     that is longer than the leader timeout
     */
    public LearnerSnapshot(long instance, LogId logId, List<Bytes> parts) {
        this.instance = instance;
        this.logId = logId;
        this.parts = List.copyOf(parts);
        this.length = Math.toIntExact(parts.stream().mapToLong(Bytes::length).sum());
    }

    /** Returns what a bare checkpoint has in place of a snapshot: the instance and the log, and no state. */
    public static LearnerSnapshot bare(long instance, LogId logId) {
        return new LearnerSnapshot(instance, logId, Bytes.EMPTY);
    }

    /** Returns whether there is no state, so that no learner can continue from here. */
    public boolean isBare() {
        return length == 0;
    }

    public long instance() {
        return instance;
    }

    public LogId logId() {
        return logId;
    }

    /** How many bytes the state has. */
    public int length() {
        return length;
    }

    /** Returns the state as it is held, without a copy. */
    public List<Bytes> parts() {
        return parts;
    }

    /** Writes the state into a buffer, which must have room for {@link #length()} bytes. */
    public void writeTo(ByteBuffer out) {
        for (Bytes part : parts) {
            part.writeTo(out);
        }
    }

    /** Returns the state in one array. This may copy the whole state, so do not call it on the event loop's thread. */
    public Bytes state() {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        ByteBuffer whole = ByteBuffer.allocate(length);
        writeTo(whole);
        return Bytes.wrap(whole.array());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LearnerSnapshot that
                && instance == that.instance
                && logId.equals(that.logId)
                && state().equals(that.state());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(instance) * 31 + length;
    }

    @Override
    public String toString() {
        return "LearnerSnapshot[instance=" + instance + ", logId=" + logId + ", state=" + length + " bytes]";
    }
}
