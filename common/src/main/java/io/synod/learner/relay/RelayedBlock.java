package io.synod.learner.relay;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.entry.ValueBlocks;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.role.Deterministic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checked entries of one message of an application. Only the values before the first rejected value or old key go
 * to the leader. Any thread may read a block, and then hands it to the loop.
 */
@Deterministic
public final class RelayedBlock {

    /** What the application's token allows. */
    public interface Gate {

        /** Lets every value pass. */
        Gate OPEN = (value, hasKey) -> null;

        /** Returns why the application may not append a value; null if it may. */
        @Nullable
        String whyDenied(Bytes value, boolean hasKey);

        /** Returns the idempotency key that goes into the log. */
        default Bytes keyFor(Bytes key, Bytes value) {
            return key;
        }
    }

    /** A value with a key, which may have its turn without being delivered. */
    record Keyed(long number, Bytes key, Bytes value) {}

    final List<Keyed> keyed = new ArrayList<>();
    final List<SessionReport.Rejected> rejected = new ArrayList<>();
    /** The outcomes of the values whose keys were used long ago. They go to no leader (rule U6). */
    final List<SessionReport.Event> repeats = new ArrayList<>();
    @Nullable
    SessionId session;
    Bytes entries = Bytes.EMPTY;

    /** The entries have all numbers from {@code denseFrom} to before {@code end}, and perhaps some earlier ones. */
    long denseFrom;
    long end;
    long numberOfLargest;
    boolean closes;

    private final int receivedBytes;
    private final Map<Digest, KeyOriginal> originals;
    private int largestBytes = -1;

    private RelayedBlock(int receivedBytes, Map<Digest, KeyOriginal> originals) {
        this.originals = originals;
        this.receivedBytes = receivedBytes;
    }

    /**
     * Reads and checks entries. Returns null unless they are values of one session with rising numbers, or the closing
     * of that session, and fit into one submit.
     */
    public static @Nullable RelayedBlock read(Bytes received, int valueBytesMax, Gate gate) {
        return read(received, valueBytesMax, gate, Collections.emptyMap());
    }

    /** Reads entries again, after the learner has found some of their {@link #keys} on its disk. */
    public static @Nullable RelayedBlock read(Bytes received, int valueBytesMax, Gate gate,
            Map<Digest, KeyOriginal> originals) {
        RelayedBlock block = new RelayedBlock(received.length(), originals);
        EntryWriter passed = new EntryWriter(received.length());
        EntryReader reader = new EntryReader(received, Levels.OLDEST);
        for (LogEntry entry = reader.next(); entry != null; entry = reader.next()) {
            block.closes |= entry instanceof LogEntry.CloseSession;
            boolean fits = switch (entry) {
                case LogEntry.Values values -> block.add(values, null, valueBytesMax, gate, passed);
                case LogEntry.KeyedValue one -> block.add(one.value(), one.key(), valueBytesMax, gate, passed);
                case LogEntry.CloseSession close -> block.joins(close.session());
                default -> false;
            };
            if (!fits) {
                return null;
            }
        }
        block.entries = passed.take();
        // The gate's keys may be longer than the application's, and the loop cannot send more than one submit holds.
        boolean isTooLong = block.entries.length() > ProtocolLimits.BATCH_BYTES_MAX;
        return reader.isMalformed() || block.session == null || isTooLong ? null : block;
    }

    /** Returns a block for each half of the {@link #entries} of a block; no block if there is only one entry. */
    static List<RelayedBlock> halvesOf(Bytes checked) {
        List<Integer> ends = new ArrayList<>();
        EntryReader reader = new EntryReader(checked, Levels.OLDEST);
        while (reader.next() != null) {
            ends.add(reader.position());
        }
        if (ends.size() < 2) {
            return List.of();
        }
        int middle = ends.get(ends.size() / 2 - 1);
        return Stream.of(checked.slice(0, middle), checked.slice(middle, checked.length() - middle))
                .map(half -> Objects.requireNonNull(read(half, Integer.MAX_VALUE, Gate.OPEN))).toList();
    }

    private boolean joins(SessionId named) {
        session = session == null ? named : session;
        return named.equals(session);
    }

    private boolean add(LogEntry.Values values, @Nullable Bytes key, int valueBytesMax, Gate gate, EntryWriter passed) {
        if (!joins(values.session()) || values.firstNumber() < end || !ValueBlocks.isWellFormed(values)
                || values.endNumber() > ProtocolLimits.INSTANCE_MAX
                || values.count() > SessionClaim.WINDOW - rejected.size()) {
            return false;
        }
        int count = 0;
        long number = values.firstNumber();
        for (Bytes value : ValueBlocks.valuesIn(values.body())) {
            check(number, value, key != null, valueBytesMax, gate);
            if (key != null && !originals.isEmpty() && rejected.isEmpty()) {
                noteRepeat(number, gate.keyFor(key, value), value);
            }
            if (!isCut()) {
                count++;
                numberOfLargest = value.length() > largestBytes ? number : numberOfLargest;
                largestBytes = Math.max(largestBytes, value.length());
                if (key != null) {
                    keyed.add(new Keyed(number, gate.keyFor(key, value), value));
                    passed.keyedValue(values.session(), number, keyed.getLast().key, value);
                }
            }
            number++;
        }
        if (count > 0) {
            denseFrom = values.firstNumber() == end ? denseFrom : values.firstNumber();
            end = values.firstNumber() + count;
            if (key == null) {
                writeInBlocks(ValueBlocks.cut(values, 0, count), ValueBlocks.bytesMax(valueBytesMax), passed);
            }
        }
        return true;
    }

    private void noteRepeat(long number, Bytes key, Bytes value) {
        KeyOriginal original = originals.get(QuotedKey.digest(key));
        if (original != null) {
            repeats.add(original.isRepeatedBy(value)
                    ? new SessionReport.Placed(number, 1, original.instance(), original.index())
                    : new SessionReport.Refused(number, SessionReport.Cause.KEY_OF_ANOTHER_VALUE));
        }
    }

    /** Returns whether a value is held back, so that the session cannot go on. */
    boolean isCut() {
        return !rejected.isEmpty() || !repeats.isEmpty();
    }

    /** Returns the digests of the idempotency keys that would go to the leader. */
    public List<Digest> keys() {
        return keyed.stream().map(Keyed::key).filter(key -> !key.equals(AtomicAppend.STAND_IN_KEY))
                .map(QuotedKey::digest).toList();
    }

    private static void writeInBlocks(LogEntry.Values values, int bytesMax, EntryWriter passed) {
        LogEntry.Values rest = values;
        while (rest.count() > 1 && EntryWriter.VALUES_OVERHEAD_BYTES + rest.body().length() > bytesMax) {
            int count = ValueBlocks.countWithin(rest, bytesMax);
            passed.values(ValueBlocks.cut(rest, 0, count));
            rest = ValueBlocks.cut(rest, count, rest.count());
        }
        passed.values(rest);
    }

    private void check(long number, Bytes value, boolean hasKey, int valueBytesMax, Gate gate) {
        String denied = gate.whyDenied(value, hasKey);
        if (denied != null) {
            rejected.add(new SessionReport.Rejected(number, SessionReport.Cause.DENIED, denied));
        } else if (value.length() > valueBytesMax) {
            rejected.add(new SessionReport.Rejected(number, SessionReport.Cause.TOO_LARGE, ""));
        }
    }

    /** Returns the size of the application's message, which counts against the learner's memory. */
    public int receivedBytes() {
        return receivedBytes;
    }
}
