package io.synod.proposer.queue;

import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.message.SubmitRefused.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds, in order, the entries that clients have submitted and the leader has not proposed yet. The queue is bounded in
 * entries and in bytes. The queue checks the structure of a submit, but not the contents of its values. A submit is
 * queued or refused as a whole.
 *
 * <p>If a client repeats a value that is undecided, or was decided a moment ago, the same leader does not queue the
 * value again. No value is lost that way: either this leader gets the first copy decided, or it stops leading and the
 * client sends the value to the next leader. The queue recognizes a repeated value by its session and number. Comparing
 * whole blocks of values would not work, because a client may group its values into different blocks when it sends them
 * again.
 */
public final class SubmitQueue {

    /**
     * The maximum number of bytes of entries in a batch that must also hold a timestamp. The limit includes a safety
     * margin of one block header, in case the header is not counted when a block of values is cut to size.
     */
    private static final int STAMPED_BYTES_MAX =
            ProtocolLimits.BATCH_BYTES_MAX - LogEntry.Timestamp.BYTES - EntryWriter.VALUES_OVERHEAD_BYTES;

    /**
     * A queued entry. It is either the encoded entry as the client sent it, or a part that was cut from a block of
     * values. A value with an idempotency key is never cut.
     */
    private static final class Pending {
        final long client;
        final @Nullable Bytes encoded;
        final LogEntry.@Nullable Values block;
        final int count;
        final int bytes;

        /**
         * Wraps an entry as the client sent it. {@code block} holds the entry's values; it is null for an entry without
         * values.
         */
        Pending(long client, Bytes encoded, LogEntry.@Nullable Values block) {
            this.client = client;
            this.encoded = encoded;
            this.block = block;
            this.count = block == null ? 1 : block.count();
            this.bytes = encoded.length();
        }

        /** Wraps a part that was cut from a block of values. */
        Pending(long client, LogEntry.Values block) {
            this.client = client;
            this.encoded = null;
            this.block = block;
            this.count = block.count();
            this.bytes = EntryWriter.VALUES_OVERHEAD_BYTES + block.body().length();
        }

        void writeTo(EntryWriter writer) {
            if (encoded != null) {
                writer.encoded(encoded);
            } else if (block != null) {
                writer.values(block);
            }
        }
    }

    /**
     * The batch to propose in one instance.
     *
     * @param bytes the encoded entries
     * @param values how many values the entries hold
     */
    public record Batch(Bytes bytes, int values) {}

    /** Receives the entries that are left in the queue when a leadership has ended. */
    public interface Leftover {
        void accept(long client, Bytes entries);
    }

    private final ProposerSettings.Batching batching;
    private final ProposerSettings.Queue limits;
    private final ArrayDeque<Pending> queue = new ArrayDeque<>();
    private final TakenNumbers taken;
    private final BatchSpacing spacing;
    private final List<Pending> judged = new ArrayList<>();
    private long bytes;
    private long values;

    public SubmitQueue(ProposerSettings.Batching batching, ProposerSettings.Queue limits) {
        this.batching = batching;
        this.limits = limits;
        this.spacing = new BatchSpacing(batching.intervalNanosPerClient());
        this.taken = new TakenNumbers(limits.sessionsMax());
    }

    /**
     * Queues the entries of a submit, either all of them or none.
     *
     * @param open whether the acceptors have room. If they have none, a submit succeeds only if all its values were
     *     already queued recently
     * @return why the submit is refused; null if its entries were queued, now or earlier
     */
    public @Nullable Reason offer(long client, Bytes entries, boolean open, long nowNanos) {
        judged.clear();
        taken.advance(nowNanos);
        long valuesBefore = values;
        Reason refusal = judge(client, entries);
        if (refusal == null && !judged.isEmpty()) {
            refusal = open ? admit() : Reason.OVERLOADED;
        }
        spacing.onSubmit(client, values - valuesBefore, nowNanos);
        judged.clear();
        return refusal;
    }

    /**
     * Checks the entries of a submit. Each entry that was not queued before is added to {@code judged}. Returns why the
     * submit is refused; null if it is valid.
     */
    private @Nullable Reason judge(long client, Bytes entries) {
        EntryReader reader = new EntryReader(entries, Levels.OLDEST);
        int start = 0;
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            int end = reader.position();
            switch (entry) {
                case LogEntry.Genesis unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.OtherSessions unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.LevelMark unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.Timestamp unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.Erasure unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.RetentionChange unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.Members unused -> {
                    return Reason.MALFORMED;
                }
                case LogEntry.Values block -> {
                    Reason refusal = judgeValues(client, entries.slice(start, end - start), block);
                    if (refusal != null) {
                        return refusal;
                    }
                }
                case LogEntry.KeyedValue keyed -> {
                    Reason refusal = judgeValues(client, entries.slice(start, end - start), keyed.value());
                    if (refusal != null) {
                        return refusal;
                    }
                }
                case LogEntry.OpenSession unused ->
                        judged.add(new Pending(client, entries.slice(start, end - start), null));
                case LogEntry.RenewSession unused ->
                        judged.add(new Pending(client, entries.slice(start, end - start), null));
                case LogEntry.CloseSession unused ->
                        judged.add(new Pending(client, entries.slice(start, end - start), null));
            }
            start = end;
        }
        return reader.isMalformed() || start == 0 ? Reason.MALFORMED : null;
    }

    /**
     * Checks a block of values. The values that were not queued before are added to {@code judged}. Returns why the
     * block is refused; null if it is valid.
     */
    private @Nullable Reason judgeValues(long client, Bytes encoded, LogEntry.Values block) {
        int longest = ValueBlocks.longest(block);
        if (longest == ValueBlocks.MALFORMED) {
            return Reason.MALFORMED;
        }
        if (longest > batching.valueBytesMax()) {
            return Reason.TOO_LARGE;
        }
        addFree(client, encoded, block);
        return null;
    }

    /**
     * Adds a block to {@code judged}, after removing duplicates from its start and its end. A duplicate is a value that
     * was queued before. Duplicates in the middle are kept, so that the block remains one piece.
     */
    private void addFree(long client, Bytes encoded, LogEntry.Values block) {
        long first = taken.firstFree(block.session(), block.firstNumber(), block.endNumber());
        long end = taken.freeEnd(block.session(), first, block.endNumber());
        if (first >= end) {
            return;
        }
        if (end - first == block.count()) {
            judged.add(new Pending(client, encoded, block));
        } else {
            int from = (int) (first - block.firstNumber());
            judged.add(new Pending(client, ValueBlocks.cut(block, from, (int) (end - block.firstNumber()))));
        }
    }

    private @Nullable Reason admit() {
        long moreBytes = 0;
        for (int i = 0; i < judged.size(); i++) {
            moreBytes += judged.get(i).bytes;
        }
        // An empty queue takes one entry of any legal size, which could otherwise never get through. Several entries
        // need no such exception, because their sender repeats them in smaller submits.
        boolean fits = queue.size() + judged.size() <= limits.entriesMax() && bytes + moreBytes <= limits.bytesMax();
        if (!fits && queue.size() + judged.size() > 1) {
            return Reason.OVERLOADED;
        }
        for (int i = 0; i < judged.size(); i++) {
            Pending pending = judged.get(i);
            queue.addLast(pending);
            values += pending.count;
            taken.onQueued(pending.count);
            LogEntry.Values block = pending.block;
            if (block != null) {
                taken.add(block.session(), block.firstNumber(), block.endNumber());
            }
        }
        bytes += moreBytes;
        return null;
    }

    /**
     * Removes the batch for the next instance from the queue. The batch has as many waiting values as fit into
     * {@code bytesWanted} bytes, but at least one value. Room is always left for the timestamp. Without a timestamp,
     * the values would get the stale time of an earlier instance.
     *
     * @param millis the log's time, {@link LogEntry.Timestamp#UNKNOWN} or {@link LogEntry.Timestamp#NONE}
     */
    public Batch take(int bytesWanted, long millis) {
        boolean isStamped = millis != LogEntry.Timestamp.NONE;
        int bytesMax = isStamped ? Math.min(bytesWanted, STAMPED_BYTES_MAX) : bytesWanted;
        Pending first = fit(queue.removeFirst(), bytesMax);
        int count = first.count;
        int entries = isStamped ? 2 : 1;
        long size = first.bytes;
        if (first.encoded != null && !isStamped && !fitsMore(count, entries, bytesMax - size)) {
            return taken(first.encoded, count, size);
        }
        List<Pending> chosen = new ArrayList<>(List.of(first));
        while (fitsMore(count, entries, bytesMax - size)) {
            Pending next = queue.removeFirst();
            chosen.add(next);
            count += next.count;
            entries++;
            size += next.bytes;
        }
        // A writer of the batch's exact size saves a copy of the values.
        EntryWriter writer = new EntryWriter(Math.toIntExact(size + (isStamped ? LogEntry.Timestamp.BYTES : 0)));
        chosen.forEach(pending -> pending.writeTo(writer));
        if (isStamped) {
            writer.timestamp(millis);
        }
        return taken(writer.take(), count, size);
    }

    private Batch taken(Bytes batch, int count, long size) {
        bytes -= size;
        values -= count;
        return new Batch(batch, count);
    }

    private boolean fitsMore(int count, int entries, long bytesLeft) {
        Pending next = queue.peekFirst();
        return next != null
                && entries < ProtocolLimits.ENTRIES_MAX
                && count + next.count <= batching.valuesMax()
                && next.bytes <= bytesLeft;
    }

    /** Returns as much of a block as fits into one instance, and puts the rest back at the head of the queue. */
    private Pending fit(Pending head, int bytesMax) {
        LogEntry.Values block = head.block;
        if (block == null || (head.count <= batching.valuesMax() && head.bytes <= bytesMax)) {
            return head;
        }
        int count = Math.min(batching.valuesMax(), ValueBlocks.countWithin(block, bytesMax));
        if (count == head.count) {
            return head;
        }
        Pending rest = new Pending(head.client, ValueBlocks.cut(block, count, block.count()));
        queue.addFirst(rest);
        Pending part = new Pending(head.client, ValueBlocks.cut(block, 0, count));
        bytes += rest.bytes + part.bytes - head.bytes;
        return part;
    }

    /**
     * Returns the minimum interval between the previous batch and the next batch. The interval applies only if the
     * queued entries do not fill a batch.
     */
    public long intervalNanos() {
        return spacing.intervalNanos(queue.size());
    }

    /** Records that the oldest undecided batch from {@link #take} is decided. The batch has {@code count} values. */
    public void onDecided(int count, long nowNanos) {
        taken.onDecided(count, nowNanos);
    }

    /** Forgets which values were queued recently, because a leadership begins or ends. */
    public void forgetTaken() {
        taken.clear();
        taken.onQueued(values);
    }

    /**
     * Empties the queue. The oldest entries, up to {@code bytesMax} bytes, go to {@code leftover}, and the rest are
     * dropped.
     */
    public void drain(long bytesMax, Leftover leftover) {
        EntryWriter writer = new EntryWriter(0);
        long left = bytesMax;
        for (Pending pending = queue.pollFirst(); pending != null; pending = queue.pollFirst()) {
            left -= pending.bytes;
            if (left >= 0) {
                pending.writeTo(writer);
                leftover.accept(pending.client, writer.take());
            }
        }
        bytes = 0;
        values = 0;
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }

    public int entries() {
        return queue.size();
    }

    public long bytes() {
        return bytes;
    }

    public long values() {
        return values;
    }
}
