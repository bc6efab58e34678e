package io.synod.node.learner.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.learner.session.StreamTable;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamLimits;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Knows the <i>origin</i> of each stream, which is the instance of its first value. So a learner can tell whether the
 * part of the log that it lacks has values of a stream (rule T10). The origins cover the log from its beginning through
 * an instance, except for at most one gap. Whatever they do not cover may have values of any stream. Thread-safe.
 */
public final class StreamOrigins {

    /** The instances from one through another, whose streams are not known. */
    public record Gap(long first, long last) {}

    private static final int FORMAT = 1;
    private static final int HEAD_BYTES = Integer.BYTES + 3 * Long.BYTES;

    /** With 16 MB, one new stream in five million is taken for an old one after four million streams. */
    private static final int FILTER_WORDS = 1 << 21;

    private final OriginTable table;
    @GuardedBy("this")
    private long through;
    @GuardedBy("this")
    private @Nullable Gap gap;
    private volatile Runnable onGap = () -> {};
    private volatile LongConsumer onAsked = instance -> {};

    /** Creates the origins of a log without instances. */
    public StreamOrigins() {
        this(StreamLimits.REMEMBERED_STREAMS, FILTER_WORDS);
    }

    /** The parameters are those of {@link OriginTable}. */
    StreamOrigins(int capacity, int filterWords) {
        table = new OriginTable(capacity, filterWords);
    }

    /**
     * Returns whether the log may have a selected value before an instance. A prefix counts as any stream, because the
     * table has no names.
     *
     * @param filter null selects all values
     */
    public boolean mayBeginBefore(@Nullable StreamFilter filter, long instance) {
        return instance > 1 && (filter == null || mayHaveAny(filter, instance));
    }

    private synchronized boolean mayHaveAny(StreamFilter filter, long before) {
        return !covers(new Gap(1, before - 1)) || filter.patterns().stream()
                .anyMatch(pattern -> pattern.isPrefix() ? table.earliest() < before
                        : table.mayBeginBefore(StreamTable.hashOf(pattern.name()), before));
    }

    private synchronized boolean covers(Gap part) {
        return part.last <= through && (gap == null || gap.last < part.first || gap.first > part.last);
    }

    /** Returns the last instance that was noted or skipped. */
    public synchronized long through() {
        return through;
    }

    /** Returns whether an instance can be noted that is not urgent. */
    public synchronized boolean hasRoom() {
        return !table.isFull();
    }

    /** Returns the instances up to {@link #through} whose streams are not known; null if there are none. */
    public synchronized @Nullable Gap gap() {
        return gap;
    }

    /**
     * Notes the streams of an instance, if it is the next one.
     *
     * @param isUrgent whether the instance cannot be read again later. Only then does a full table make room, which
     *     makes the oldest streams count as begun with the log
     * @return false if the table is full, and the instance is not urgent
     */
    public synchronized boolean note(Delivered delivered, boolean isUrgent) {
        if (table.isFull() && !isUrgent) {
            return false;
        }
        if (delivered.instance() == through + 1) {
            if (table.isFull()) {
                table.makeRoom();
            }
            for (int i = 0; i < delivered.runs().size(); i++) {
                note(delivered.runs().get(i), delivered.instance());
            }
            through++;
        }
        return true;
    }

    /** The loop's thread runs this for each value, so a plain value allocates nothing. */
    private void note(ValueRun run, long instance) {
        Bytes body = run.body();
        for (int at = 0; at < body.length();) {
            int length = body.intAt(at);
            at += Integer.BYTES;
            LabeledValue labeled = length >= Long.BYTES && LabeledValue.isMarkedAt(body, at)
                    ? LabeledValue.of(body.slice(at, length)) : null;
            if (labeled != null) {
                for (Bytes stream : labeled.streams()) {
                    table.add(StreamTable.hashOf(stream), instance);
                }
            }
            at += length;
        }
    }

    /** Gives up the instances through one that were not noted, because this learner cannot read them. */
    public void skip(long last) {
        synchronized (this) {
            if (last <= through) {
                return;
            }
            gap = new Gap(gap == null ? through + 1 : gap.first, last);
            through = last;
        }
        onGap.run();
    }

    /** Notes that a stream has a value in an instance of the gap. */
    public synchronized void add(Bytes stream, long instance) {
        table.add(StreamTable.hashOf(stream), instance);
    }

    /** Closes a gap, all of whose streams were added. A gap that has grown meanwhile stays. */
    public synchronized void close(Gap filled) {
        if (filled.equals(gap)) {
            gap = null;
        }
    }

    /**
     * Sets two actions, which must not wait.
     *
     * @param whenSkipped runs when the gap begins or grows
     * @param whenAsked gets the instance through which another learner has asked in vain for the origins
     */
    public void listen(Runnable whenSkipped, LongConsumer whenAsked) {
        onGap = whenSkipped;
        onAsked = whenAsked;
    }

    /** Returns the origins for a learner that has a gap; no bytes if they do not cover that gap. */
    public byte[] offer(Gap theirs) {
        synchronized (this) {
            if (covers(theirs)) {
                return toBytes();
            }
        }
        onAsked.accept(theirs.last);
        return new byte[0];
    }

    /**
     * Closes a gap with the {@linkplain #offer offer} of another learner of this log.
     *
     * @throws IllegalArgumentException if the bytes are of another format, or do not cover the gap
     */
    public void fill(Gap own, byte[] offered) {
        StreamOrigins theirs = new StreamOrigins(table.capacity(), table.filterWords());
        theirs.load(ByteBuffer.wrap(offered), Long.MAX_VALUE);
        if (!theirs.covers(own)) {
            throw new IllegalArgumentException("the origins do not cover " + own);
        }
        synchronized (this) {
            table.addAll(theirs.table, own.last);
            close(own);
        }
    }

    /** Returns the format (4), the last instance (8), the gap (16; zeros for none), and the table. */
    public synchronized byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + table.length()).putInt(FORMAT).putLong(through)
                .putLong(gap == null ? 0 : gap.first).putLong(gap == null ? 0 : gap.last);
        table.writeTo(out);
        return out.array();
    }

    /**
     * Takes over what {@link #toBytes} wrote, before any instance is noted.
     *
     * @param last the last instance that this log shares with the log of the bytes
     * @throws IllegalArgumentException if the bytes are of another format. The origins then still cover nothing
     */
    public synchronized void load(ByteBuffer in, long last) {
        try {
            if (in.getInt() != FORMAT) {
                throw new IllegalArgumentException("the origins have an unknown format");
            }
            long covered = Math.min(last, in.getLong());
            Gap stored = new Gap(in.getLong(), Math.min(covered, in.getLong()));
            table.read(in, covered);
            through = covered;
            gap = stored.first == 0 || stored.first > covered ? null : stored;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the origins are cut short", e);
        }
    }
}
