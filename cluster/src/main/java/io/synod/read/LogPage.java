package io.synod.read;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PageLosses;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A page of the log. Its bytes are the first four components in their order, and then the frame, with the losses in
 * place of the frame's kind, and the mark in place of the frame's log id.
 *
 * @param next where the next page continues
 * @param first the first retained instance
 * @param last the last instance that was delivered when the read began
 * @param losses null from a learner of 0.4.0 or earlier
 * @param mark for the {@link AtomicAppend#mark} of an append that rests on this page
 * @param frame the values, as one frame of {@code synod.binary.v2}
 */
public record LogPage(LogPosition next, long first, long last, LogId log, @Nullable PageLosses losses, long mark,
        ByteBuffer frame) {

    private static final int HEAD_BYTES = LogPosition.BYTES + 3 * Long.BYTES;
    /** Learners up to 0.6.0 leave this bit of the losses clear, and the log id in the frame. */
    private static final int HAS_MARK = 0x40;

    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + frame.remaining());
        next.writeTo(out);
        return out.putLong(first).putLong(last).putLong(log.value()).put(frame.duplicate())
                .put(HEAD_BYTES, (byte) (Objects.requireNonNull(losses).toByte() | HAS_MARK))
                .putLong(HEAD_BYTES + 1, mark).array();
    }

    /** Returns null if the bytes are cut short. */
    public static @Nullable LogPage read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        boolean hasMark = bytes.length > HEAD_BYTES + Long.BYTES && (bytes[HEAD_BYTES] & HAS_MARK) != 0;
        return bytes.length < HEAD_BYTES ? null : new LogPage(LogPosition.read(in), in.getLong(), in.getLong(),
                new LogId(in.getLong()), in.hasRemaining() ? PageLosses.of(bytes[HEAD_BYTES]) : null,
                hasMark ? in.getLong(HEAD_BYTES + 1) : AtomicAppend.NO_MARK, in);
    }
}
