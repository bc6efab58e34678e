package io.synod.protocol.stream;

import io.synod.protocol.LogPosition;
import java.nio.ByteBuffer;

/**
 * Says at which value a consumer is stuck, or which value it has parked. It has no message of an error, because such a
 * message may quote the value, and no erasure would reach it in the log (rule W7).
 *
 * @param position the value's position; {@link LogPosition#NOWHERE} if the fault concerns no value
 * @param stream a stream of the value; may be empty
 * @param error the type of the error, such as the name of a class; may be empty
 * @param isHung whether the handler does not return, as opposed to having failed
 * @param attempts how often the owner has tried the value
 */
public record ConsumerFault(LogPosition position, String stream, String error, boolean isHung, int attempts) {

    /** The largest size of an encoded fault, in bytes. */
    public static final int BYTES_MAX = LogPosition.BYTES + 2 * (1 + StreamLimits.NAME_BYTES_MAX) + 1 + Integer.BYTES;

    /** @throws IllegalArgumentException if a text has control characters or more than 255 bytes */
    public ConsumerFault {
        if (!stream.isEmpty()) {
            StreamLimits.name("stream", stream);
        }
        if (!error.isEmpty()) {
            StreamLimits.name("error", error);
        }
    }

    public ByteBuffer writeTo(ByteBuffer out) {
        position.writeTo(out);
        AtomicAppend.writeName(stream, out);
        return AtomicAppend.writeName(error, out).put((byte) (isHung ? 1 : 0)).putInt(attempts);
    }

    /** @throws IllegalArgumentException if the bytes are malformed */
    public static ConsumerFault read(ByteBuffer in) {
        return new ConsumerFault(AtomicAppend.readPlace(in), AtomicAppend.readName(in), AtomicAppend.readName(in),
                in.get() != 0, in.getInt());
    }
}
