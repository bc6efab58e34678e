package io.synod.node.learner.record;

import io.synod.learner.output.Delivered;
import io.synod.protocol.InstanceRanges.Range;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Instances that one store gives to another.
 *
 * @param instances consecutive instances in ascending order; possibly none
 * @param erasedThrough the instance up to which all erasures are carried out in them
 */
public record LogPart(List<Delivered> instances, long erasedThrough) {

    /** A part ends with the instance at which it has so many bytes, or sooner. */
    public static final long BYTES_MAX = 4 << 20;

    /**
     * Reads a range from its end backwards, until the part has some bytes or an instance is lacking.
     *
     * @param erasedThrough must be known before the first instance is read
     */
    public static LogPart read(Range range, long bytesMax, long erasedThrough, LongFunction<@Nullable Delivered> log) {
        List<Delivered> found = new ArrayList<>();
        long bytes = 0;
        for (long at = range.last(); at >= range.first() && bytes < Math.clamp(bytesMax, 1, BYTES_MAX); at--) {
            Delivered delivered = log.apply(at);
            if (delivered == null) {
                break;
            }
            found.add(delivered);
            bytes += sentLength(delivered);
        }
        return new LogPart(found.reversed(), erasedThrough);
    }

    /**
     * Returns {@code erasedThrough} (8 bytes), and each instance (8) with the length (4) and bytes of its record. In
     * these records no runs share a head, so a learner of any protocol level reads them.
     */
    public byte[] toBytes() {
        long heads = Long.BYTES + (long) instances.size() * (Long.BYTES + Integer.BYTES);
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(heads + bytes())).putLong(erasedThrough);
        for (Delivered one : instances) {
            LogRecords.writeHead(one, false, out.putLong(one.instance()).putInt(sentLength(one)));
            one.batch().writeTo(out);
        }
        return out.array();
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException unless the bytes have records of exactly the last instances of a range
     */
    public static LogPart of(byte[] bytes, Range asked) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            long erasedThrough = in.getLong();
            List<Delivered> instances = new ArrayList<>();
            while (in.hasRemaining()) {
                long instance = in.getLong();
                int length = in.getInt();
                if (!asked.contains(instance) || length < 0 || length > in.remaining()
                        || !instances.isEmpty() && instance != instances.getLast().instance() + 1) {
                    throw new IllegalArgumentException("instance " + instance + " is out of place, or cut short");
                }
                byte[] record = new byte[length];
                in.get(record);
                instances.add(LogRecords.read(instance, record));
            }
            if (!instances.isEmpty() && instances.getLast().instance() != asked.last()) {
                throw new IllegalArgumentException("the part ends before instance " + asked.last());
            }
            return new LogPart(instances, erasedThrough);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the part is cut short", e);
        }
    }

    /** Returns how many bytes the records of the instances have in {@link #toBytes}. */
    public long bytes() {
        return instances.stream().mapToLong(LogPart::sentLength).sum();
    }

    private static int sentLength(Delivered delivered) {
        return LogRecords.headLength(delivered, false) + delivered.batch().length();
    }
}
