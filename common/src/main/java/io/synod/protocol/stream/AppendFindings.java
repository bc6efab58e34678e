package io.synod.protocol.stream;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The result of a learner's check of an {@link AtomicAppend}. The learner checks the append's conditions and moves
 * against the whole log. A move changes the stored position of a consumer. The check covers every value that was
 * delivered before the request.
 *
 * @param conditions one finding for each condition, in the order of the conditions
 * @param consumers for each move, the present position of its consumer; {@link LogPosition#NOWHERE} if the consumer
 *     does not exist
 * @param consumerCount how many consumers the log has; 0 if the append moves none
 * @param fences for each move, the epoch that it must carry, or 0. If only the lack of that epoch fails a move,
 *     {@code consumers} has the {@linkplain PseudoConsumers stamp}, so that the positions show the conflict too. A
 *     move that {@linkplain AtomicAppend.Move#setsBackFrom sets its consumer back} needs no epoch
 */
public record AppendFindings(LogId log, List<Finding> conditions, List<LogPosition> consumers, int consumerCount,
        List<Long> fences) {

    /** Makes the findings about consumers that nobody owns. */
    public AppendFindings(LogId log, List<Finding> conditions, List<LogPosition> consumers, int consumerCount) {
        this(log, conditions, consumers, consumerCount, Collections.nCopies(consumers.size(), 0L));
    }

    /** The result of checking one condition. The ordinals are used as wire codes. */
    public enum Kind {
        /**
         * The stream has no value between the condition's position and {@link Finding#position}, where the search
         * ended.
         */
        UNCHANGED,
        /** The stream has changed since the position in the condition: it has a value at {@link Finding#position}. */
        CHANGED,
        /**
         * The learner has dropped the log at the condition's position because of a retention limit. The log now begins
         * at {@link Finding#position}.
         */
        GONE
    }

    public record Finding(Kind kind, LogPosition position) {}

    /** Returns whether there is a finding for each condition and each move of an append. */
    public boolean fits(AtomicAppend append) {
        return conditions.size() == append.conditions().size() && consumers.size() == append.moves().size();
    }

    @SuppressWarnings("EnumOrdinal") // the ordinals are the codes
    public byte[] toBytes() {
        List<Long> written = fences.stream().anyMatch(fence -> fence != 0) ? fences : List.of();
        ByteBuffer out =
                ByteBuffer.allocate(Long.BYTES + 2 + Integer.BYTES + conditions.size() * (1 + LogPosition.BYTES)
                        + consumers.size() * LogPosition.BYTES + written.size() * Long.BYTES);
        out.putLong(log.value()).put((byte) conditions.size());
        conditions.forEach(finding -> finding.position.writeTo(out.put((byte) finding.kind.ordinal())));
        out.put((byte) consumers.size());
        consumers.forEach(position -> position.writeTo(out));
        out.putInt(consumerCount);
        written.forEach(out::putLong);
        return out.array();
    }

    /**
     * Decodes the output of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    @SuppressWarnings("EnumOrdinal") // the ordinals are the codes
    public static AppendFindings read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            LogId log = new LogId(in.getLong());
            List<Finding> conditions = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                conditions.add(new Finding(Kind.values()[in.get()], LogPosition.read(in)));
            }
            List<LogPosition> consumers = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                consumers.add(LogPosition.read(in));
            }
            int consumerCount = in.getInt();
            boolean hasFences = in.hasRemaining();
            List<Long> fences = new ArrayList<>();
            consumers.forEach(unused -> fences.add(hasFences ? in.getLong() : 0));
            return new AppendFindings(log, conditions, consumers, consumerCount, fences);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the response about an append is not understood", e);
        }
    }
}
