package io.synod.read;

import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.PageLosses;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A page of the log. Its bytes are the first four components in their order, and then the frame, with the losses in
 * place of the frame's kind, and the mark in place of the frame's log id.
 *
 * @param next where the next page continues
 * @param first the first retained instance
 * @param last the last instance that was delivered when the read began
 * @param mark for the {@link AtomicAppend#mark} of an append that rests on this page
 * @param frame the values, as one frame of {@code synod.binary.v2}
 */
public record LogPage(LogPosition next, long first, long last, LogId log, PageLosses losses, long mark,
        ByteBuffer frame) {

    private static final int HEAD_BYTES = LogPosition.BYTES + 3 * Long.BYTES;
    /** Clients of 0.7.0 read the mark only if the losses have this bit. */
    private static final int HAS_MARK = 0x40;

    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + frame.remaining());
        next.writeTo(out);
        return out.putLong(first).putLong(last).putLong(log.value()).put(frame.duplicate())
                .put(HEAD_BYTES, (byte) (losses.toByte() | HAS_MARK))
                .putLong(HEAD_BYTES + 1, mark).array();
    }

    /** Returns null if the bytes are cut short. */
    public static @Nullable LogPage read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bytes.length < HEAD_BYTES + 1 + Long.BYTES ? null : new LogPage(LogPosition.read(in), in.getLong(),
                in.getLong(), new LogId(in.getLong()), PageLosses.of(bytes[HEAD_BYTES]), in.getLong(HEAD_BYTES + 1),
                in);
    }
}
