package io.synod.protocol.stream;

import io.synod.protocol.LogId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What a learner finds when it holds the conditions and moves of an append against the whole log, after everything that was delivered
 * before it was asked.
 *
 * @param conditions one for each condition, in their order
 * @param consumers where the consumer of each move is; {@link Place#NOWHERE} if it does not exist
 * @param consumerCount how many consumers the log has
 */
public record AppendFindings(LogId log, List<Finding> conditions, List<Place> consumers, int consumerCount) {

    /** What became of a condition. The ordinals are sent. */
    public enum Kind {
        /** The stream has no value from the condition's place up to the finding's. */
        UNCHANGED,
        /** The stream has a value at the finding's place. */
        CHANGED,
        /** Retention has dropped the condition's place; the log begins at the finding's. */
        GONE
    }

    public record Finding(Kind kind, Place place) {}

    @SuppressWarnings("EnumOrdinal") // the ordinals are the codes
    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + 2 + Integer.BYTES + conditions.size() * (1 + Place.BYTES)
                + consumers.size() * Place.BYTES);
        out.putLong(log.value()).put((byte) conditions.size());
        conditions.forEach(finding -> finding.place.writeTo(out.put((byte) finding.kind.ordinal())));
        out.put((byte) consumers.size());
        consumers.forEach(place -> place.writeTo(out));
        return out.putInt(consumerCount).array();
    }

    /** @throws IllegalArgumentException if the bytes are something else */
    @SuppressWarnings("EnumOrdinal") // the ordinals are the codes
    public static AppendFindings read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            LogId log = new LogId(in.getLong());
            List<Finding> conditions = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                conditions.add(new Finding(Kind.values()[in.get()], Place.read(in)));
            }
            List<Place> consumers = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                consumers.add(Place.read(in));
            }
            return new AppendFindings(log, conditions, consumers, in.getInt());
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the answer about an append is not understood", e);
        }
    }
}
