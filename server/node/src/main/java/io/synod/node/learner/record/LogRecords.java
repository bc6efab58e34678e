package io.synod.node.learner.record;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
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
 * <tr><td>an instance</td><td>how many run heads, 4; each: session 12, first number 8, count 4, first index 4, bytes 4,
 *     offset in the batch 4, or -1 and the bytes; then the batch</td></tr>
 * <tr><td>a snapshot</td><td>log 8, state</td></tr>
 * </table>
 *
 * <p>Each value of an append is a run of its own, because the values share one number. If such runs adjoin in the
 * batch, they share one head, whose count is negated. An erasure keeps the lengths of values, and so the heads.
 */
public final class LogRecords {

    private static final int RUN_BYTES = 2 * Long.BYTES + 5 * Integer.BYTES;
    private static final int INLINE = -1;
    private static final int LENGTH_BYTES = EntryWriter.VALUE_OVERHEAD_BYTES;

    private LogRecords() {}

    public static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    public static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    /** Returns how many bytes the record of an instance has. */
    public static int length(Delivered delivered) {
        return headLength(delivered, true) + delivered.batch().length();
    }

    /** Returns the part of an instance's record that precedes the batch. */
    static Bytes head(Delivered delivered) {
        ByteBuffer out = ByteBuffer.allocate(headLength(delivered, true));
        writeHead(delivered, true, out);
        return Bytes.wrap(out.array());
    }

    /** @param shares whether the runs of an append share a head */
    static int headLength(Delivered delivered, boolean shares) {
        int length = Integer.BYTES;
        for (int i = 0; i < delivered.runs().size(); i += shares ? sharing(delivered, i) : 1) {
            Bytes body = delivered.runs().get(i).body();
            length += RUN_BYTES + (body.offsetIn(delivered.batch()) == INLINE ? body.length() : 0);
        }
        return length;
    }

    /** @param shares whether the runs of an append share a head */
    static void writeHead(Delivered delivered, boolean shares, ByteBuffer out) {
        int start = out.position();
        int heads = 0;
        out.putInt(0);
        for (int i = 0; i < delivered.runs().size(); heads++) {
            ValueRun run = delivered.runs().get(i);
            int runs = shares ? sharing(delivered, i) : 1;
            i += runs;
            Bytes lastBody = delivered.runs().get(i - 1).body();
            int offset = run.body().offsetIn(delivered.batch());
            out.putLong(run.session().instance()).putInt(run.session().ordinal());
            out.putLong(run.firstNumber()).putInt(runs == 1 ? run.count() : -runs).putInt(run.firstIndex());
            out.putInt(lastBody.offsetIn(delivered.batch()) + lastBody.length() - offset).putInt(offset);
            if (offset == INLINE) {
                run.body().writeTo(out);
            }
        }
        out.putInt(start, heads);
    }

    /** Returns how many runs share the head of one, with that run itself. */
    private static int sharing(Delivered delivered, int first) {
        List<ValueRun> runs = delivered.runs();
        int end = first + 1;
        while (end < runs.size() && isNextOfAppend(runs.get(end - 1), runs.get(end), delivered.batch())) {
            end++;
        }
        return end - first;
    }

    private static boolean isNextOfAppend(ValueRun run, ValueRun next, Bytes batch) {
        if (next.firstNumber() != run.firstNumber() || !next.session().equals(run.session())
                || next.firstIndex() != run.firstIndex() + 1 || run.count() != 1 || next.count() != 1) {
            return false;
        }
        int offset = run.body().offsetIn(batch);
        return offset != INLINE && next.body().offsetIn(batch) == offset + run.body().length();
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
                if (values >= 0) {
                    runs.add(new ValueRun(session, firstNumber, values, firstIndex, body));
                }
                for (int value = 0, at = 0; value < -values; value++) {
                    Bytes one = body.slice(at, LENGTH_BYTES + body.intAt(at));
                    runs.add(new ValueRun(session, firstNumber, 1, firstIndex + value, one));
                    at += one.length();
                }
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
