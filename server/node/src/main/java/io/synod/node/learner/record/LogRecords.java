package io.synod.node.learner.record;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Encodes the records of a learner's store, big-endian. Sizes are in bytes.
 *
 * <table>
 * <caption>Records</caption>
 * <tr><th>of</th><th>record</th></tr>
 * <tr><td>an instance</td><td>how many runs, 4; each: session 12, first number 8, count 4, first index 4, bytes 4,
 *     offset in the batch 4, or -1 and the bytes; then the batch</td></tr>
 * <tr><td>a snapshot</td><td>log 8, state</td></tr>
 * </table>
 */
public final class LogRecords {

    private static final int RUN_BYTES = 2 * Long.BYTES + 5 * Integer.BYTES;
    private static final int INLINE = -1;

    private LogRecords() {}

    public static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    public static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    /** Returns how many bytes the record of an instance has. */
    public static int length(Delivered delivered) {
        int length = Integer.BYTES + delivered.batch().length();
        for (int i = 0; i < delivered.runs().size(); i++) {
            Bytes body = delivered.runs().get(i).body();
            length += RUN_BYTES + (body.offsetIn(delivered.batch()) == INLINE ? body.length() : 0);
        }
        return length;
    }

    /** Returns the part of an instance's record that precedes the batch. */
    static Bytes head(Delivered delivered) {
        ByteBuffer out = ByteBuffer.allocate(length(delivered) - delivered.batch().length());
        out.putInt(delivered.runs().size());
        for (int i = 0; i < delivered.runs().size(); i++) {
            ValueRun run = delivered.runs().get(i);
            int offset = run.body().offsetIn(delivered.batch());
            out.putLong(run.session().instance()).putInt(run.session().ordinal());
            out.putLong(run.firstNumber()).putInt(run.count()).putInt(run.firstIndex());
            out.putInt(run.body().length()).putInt(offset);
            if (offset == INLINE) {
                run.body().writeTo(out);
            }
        }
        return Bytes.wrap(out.array());
    }

    /** Returns the whole record of an instance. */
    public static byte[] record(Delivered delivered) {
        ByteBuffer out = ByteBuffer.allocate(length(delivered));
        head(delivered).writeTo(out);
        delivered.batch().writeTo(out);
        return out.array();
    }

    /**
     * Reads the record of an instance, which is its {@link #head} and its batch.
     *
     * @throws IllegalArgumentException if the record cannot be understood
     */
    public static Delivered read(long instance, byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record);
        try {
            int count = in.getInt();
            int batchAt = batchAt(in, count);
            Bytes batch = Bytes.wrap(record, batchAt, record.length - batchAt);
            List<ValueRun> runs = new ArrayList<>(count);
            in.position(Integer.BYTES);
            for (int i = 0; i < count; i++) {
                SessionId session = new SessionId(in.getLong(), in.getInt());
                long firstNumber = in.getLong();
                int values = in.getInt();
                int firstIndex = in.getInt();
                int length = in.getInt();
                int offset = in.getInt();
                Bytes body = offset == INLINE ? Bytes.wrap(record, in.position(), length) : batch.slice(offset, length);
                in.position(in.position() + (offset == INLINE ? length : 0));
                runs.add(new ValueRun(session, firstNumber, values, firstIndex, body));
            }
            return new Delivered(instance, batch, runs);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the record of instance " + instance + " is too short", e);
        }
    }

    /** Returns the offset of the batch, which follows the runs and their inline bodies. */
    private static int batchAt(ByteBuffer in, int count) {
        int at = Integer.BYTES;
        for (int i = 0; i < count; i++) {
            boolean inline = in.getInt(at + RUN_BYTES - Integer.BYTES) == INLINE;
            at += RUN_BYTES + (inline ? in.getInt(at + RUN_BYTES - 2 * Integer.BYTES) : 0);
        }
        return at;
    }

    /** Returns the record of an instance without copying its batch. */
    public static List<ByteBuffer> parts(Delivered delivered) {
        return List.of(head(delivered).buffer(), delivered.batch().buffer());
    }

    /**
     * Returns the record of a snapshot without copying its state, since a large array would make the collector pause.
     */
    public static List<ByteBuffer> parts(LearnerSnapshot snapshot) {
        return Stream.concat(Stream.of(ByteBuffer.wrap(number(snapshot.logId().value()))),
                snapshot.parts().stream().map(Bytes::buffer)).toList();
    }

    public static LearnerSnapshot snapshot(long instance, byte[] record) {
        if (record.length < Long.BYTES) {
            throw new IllegalArgumentException("the record of the snapshot at instance " + instance + " is too short");
        }
        return new LearnerSnapshot(instance, new LogId(number(record)),
                Bytes.wrap(record, Long.BYTES, record.length - Long.BYTES));
    }
}
