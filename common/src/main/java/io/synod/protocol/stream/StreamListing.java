package io.synod.protocol.stream;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the list of streams, as a learner gives it to the library. Its bytes are the log (8), whether it is
 * complete (1), the name {@code next}, and the number of streams (2). Each stream follows as its name, its place (12)
 * and its time (8). A name is a length (1) and UTF-8; the length 0 stands for null.
 *
 * @param next the name after which the list continues; null at its end
 * @param isComplete false if retention has dropped values
 */
public record StreamListing(LogId log, List<Item> streams, @Nullable String next, boolean isComplete) {

    /** The path of the call that answers with these bytes. */
    public static final String PATH = "/peer/stream-list";

    /**
     * One stream.
     *
     * @param last the place of the stream's last value
     * @param millis the log's time at that value, in milliseconds since 1970; 0 if the value has no time
     */
    public record Item(String name, LogPosition last, long millis) {}

    public byte[] toBytes() {
        int itemBytesMax = 1 + StreamLimits.NAME_BYTES_MAX + LogPosition.BYTES + Long.BYTES;
        // The head is shorter than the longest item.
        ByteBuffer out = ByteBuffer.allocate((streams.size() + 1) * itemBytesMax);
        AtomicAppend.writeName(next == null ? "" : next, out.putLong(log.value()).put((byte) (isComplete ? 1 : 0)));
        out.putShort((short) streams.size());
        for (Item item : streams) {
            AtomicAppend.writeName(item.name, out);
            item.last.writeTo(out);
            out.putLong(item.millis);
        }
        return Bytes.wrap(out.array(), 0, out.position()).toByteArray();
    }

    /** Decodes a page; returns null if the bytes are cut short. */
    public static @Nullable StreamListing read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            LogId log = new LogId(in.getLong());
            boolean isComplete = in.get() != 0;
            String next = nameIn(in);
            List<Item> streams = new ArrayList<>();
            for (int left = Short.toUnsignedInt(in.getShort()); left > 0; left--) {
                streams.add(new Item(nameIn(in), LogPosition.read(in), in.getLong()));
            }
            return new StreamListing(log, streams, next.isEmpty() ? null : next, isComplete);
        } catch (BufferUnderflowException e) {
            return null;
        }
    }

    private static String nameIn(ByteBuffer in) {
        byte[] name = new byte[Byte.toUnsignedInt(in.get())];
        in.get(name);
        return Bytes.wrap(name).utf8();
    }
}
