package io.synod.read;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.PageLosses;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A page of the log. Its bytes are the first four components in their order, and then the frame, with the losses in
 * place of the frame's kind.
 *
 * @param next where the next page continues
 * @param first the first retained instance
 * @param last the last instance that was delivered when the read began
 * @param losses null from a learner of 0.4.0 or earlier
 * @param frame the values, as one frame of {@code synod.binary.v2}
 */
public record LogPage(LogPosition next, long first, long last, LogId log, @Nullable PageLosses losses,
        ByteBuffer frame) {

    private static final int HEAD_BYTES = LogPosition.BYTES + 3 * Long.BYTES;

    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + frame.remaining());
        next.writeTo(out);
        return out.putLong(first).putLong(last).putLong(log.value()).put(frame.duplicate())
                .put(HEAD_BYTES, Objects.requireNonNull(losses).toByte()).array();
    }

    /** Returns null if the bytes are cut short. */
    public static @Nullable LogPage read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bytes.length < HEAD_BYTES ? null : new LogPage(LogPosition.read(in), in.getLong(), in.getLong(),
                new LogId(in.getLong()), in.hasRemaining() ? PageLosses.of(bytes[HEAD_BYTES]) : null, in);
    }
}
