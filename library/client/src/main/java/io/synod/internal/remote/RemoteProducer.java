package io.synod.internal.remote;

import io.synod.client.ValueKey;
import io.synod.client.output.Admission;
import io.synod.client.output.RefusalReason;
import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.role.Deterministic;
import io.synod.role.Links;
import io.synod.submission.Producer;
import io.synod.submission.outcome.ValueOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The application's end of a session that learners relay (rules U2 to U5). It numbers the values, and keeps each until
 * a learner has reported its outcome. After a broken connection it claims the same session at any learner, and sends
 * the same numbers again, so the log's session table keeps the order and drops duplicates.
 *
 * <pre>
 *   UNCLAIMED --claim--> CLAIMED --opened--> OPEN
 *       ^-------------------+-----------------+    the channel or the session has ended
 * </pre>
 *
 * <p>Each claim needs a channel of its own. In each round the host calls {@link #onRound}, sends what {@link #claim}
 * and {@link #nextEntries} return, and passes on what {@link #nextOutcome} returns.
 */
@Deterministic
public final class RemoteProducer implements Producer {

    private static final int BLOCK_BYTES_MAX = Links.BATCH_BYTES_MAX - 1_024;
    private static final int BLOCK_VALUES_MAX = 4_096;
    private static final long WINDOW_BYTES = 8 << 20;
    private static final int STALL_DOUBLINGS_MAX = 3;

    /** The outcome of consecutive values, given for the first of them. Outcomes come in the order of the serials. */
    public record Outcome(long firstSerial, int count, ValueOutcome outcome) {}

    private enum State {
        UNCLAIMED, CLAIMED, OPEN
    }

    /**
     * Consecutive values of one call, or one value with a key.
     *
     * @param logs the values may reach only a log that is each of these
     */
    private record Run(long serial, List<Bytes> values, @Nullable Bytes key, List<LogId> logs, long endNanos) {

        Run part(int from, int to) {
            return new Run(serial + from, values.subList(from, to), key, logs, endNanos);
        }

        long bytes() {
            long bytes = EntryWriter.VALUES_OVERHEAD_BYTES + (key == null ? 0L : key.length());
            for (int i = 0; i < values.size(); i++) {
                bytes += EntryWriter.VALUE_OVERHEAD_BYTES + values.get(i).length();
            }
            return bytes;
        }
    }

    private final long deadlineNanos;
    private final RandomGenerator random;
    private final ArrayDeque<Run> waiting = new ArrayDeque<>();

    /** The values that were sent and have no reported outcome, by their first numbers. */
    private final TreeMap<Long, Run> numbered = new TreeMap<>();
    private final TreeMap<Long, ValueOutcome> rejected = new TreeMap<>();
    private final TreeMap<Long, Outcome> outcomes = new TreeMap<>();
    private List<LogId> expectedLogs = List.of();
    private State state = State.UNCLAIMED;
    private boolean claimsAhead;
    private Digest secret;
    private @Nullable SessionId session;
    private LogId log = LogId.UNKNOWN;
    private long through;
    private long nextSerial = 1;
    private long nextTold = 1;
    private long nextNumber = 1;
    private long numberedBytes;

    /** The present channel has got the numbers before this one. */
    private long sentEnd;

    /** The numbers before this one count as unknown. They are still sent, since later values would wait for them. */
    private long expiredEnd;
    private long progressNanos;
    private int stalls;

    /**
     * @param deadlineNanos the longest time that a value waits for its outcome
     * @param random draws the secrets of sessions, which other applications must not be able to guess
     */
    public RemoteProducer(long deadlineNanos, RandomGenerator random) {
        this.deadlineNanos = deadlineNanos;
        this.random = random;
        this.secret = new Digest(random.nextLong(), random.nextLong());
    }

    @Override
    public Admission submit(List<Bytes> values, long nowNanos) {
        return take(values, null, nowNanos);
    }

    @Override
    public Admission submit(ValueKey key, Bytes value, long nowNanos) {
        return take(List.of(value), key.key(), nowNanos);
    }

    private Admission take(List<Bytes> values, @Nullable Bytes key, long nowNanos) {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).length() > ProtocolLimits.VALUE_BYTES_MAX) {
                return new Admission(RefusalReason.TOO_LARGE, 0);
            }
        }
        Run all = new Run(nextSerial, values, key, expectedLogs, nowNanos + deadlineNanos);
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < values.size(); i++) {
            int more = EntryWriter.VALUE_OVERHEAD_BYTES + values.get(i).length();
            if (i > from && (bytes + more > BLOCK_BYTES_MAX || i - from == BLOCK_VALUES_MAX)) {
                waiting.add(all.part(from, i));
                from = i;
                bytes = 0;
            }
            bytes += more;
        }
        waiting.add(from == 0 ? all : all.part(from, values.size()));
        nextSerial += values.size();
        return new Admission(null, all.serial);
    }

    @Override
    public boolean expectLog(LogId expected) {
        if (state == State.OPEN && !expected.equals(log)) {
            return false;
        }
        if (!expectedLogs.contains(expected)) {
            expectedLogs = new ArrayList<>(expectedLogs);
            expectedLogs.add(expected);
        }
        return true;
    }

    @Override
    public long nextIn(LogId asked) {
        return session != null && log.equals(asked) ? through + 1 : 0;
    }

    @Override
    public boolean isRelayed() {
        return true;
    }

    @Override
    public void expectValues() {
        claimsAhead = state == State.UNCLAIMED;
    }

    /** Returns whether the producer needs a channel for a {@link #claim}. */
    public boolean wantsChannel() {
        return state == State.UNCLAIMED && (claimsAhead || !waiting.isEmpty() || !numbered.isEmpty());
    }

    /** Returns whether every value's outcome has been taken. */
    public boolean isIdle() {
        return nextTold == nextSerial;
    }

    /** Returns the first message for a new channel. */
    public SessionClaim claim(long nowNanos) {
        state = State.CLAIMED;
        claimsAhead = false;
        progressNanos = nowNanos;
        sentEnd = 0;
        rejected.clear();
        return new SessionClaim(secret, log, session, numbered.isEmpty() ? 0 : numbered.firstKey(), through, true);
    }

    /** Says that the channel of the last claim has ended. The host must pass on no further report of that channel. */
    public void onChannelEnded() {
        state = State.UNCLAIMED;
    }

    /** Returns the next message with entries for the channel; null if there is none now. */
    public @Nullable Bytes nextEntries(long nowNanos) {
        SessionId open = session;
        if (state != State.OPEN || open == null || !rejected.isEmpty()) {
            return null;
        }
        if (numbered.isEmpty()) {
            progressNanos = nowNanos;
        }
        long from = sentEnd;
        long bytes = 0;
        for (var next = nextToSend(BLOCK_BYTES_MAX); next != null; next = nextToSend(BLOCK_BYTES_MAX - bytes)) {
            bytes += next.getValue().bytes();
            sentEnd = next.getKey() + next.getValue().values.size();
        }
        if (bytes == 0) {
            return null;
        }
        EntryWriter out = new EntryWriter((int) bytes);
        numbered.subMap(from, sentEnd).forEach((number, run) -> {
            if (run.key == null) {
                out.beginValues(open, number);
                run.values.forEach(out::value);
                out.endValues();
            } else {
                out.keyedValue(open, number, run.key, run.values.getFirst());
            }
        });
        return out.take();
    }

    /** Returns the next values for a message that has so much room. An empty message takes values of any size. */
    private Map.@Nullable Entry<Long, Run> nextToSend(long roomBytes) {
        Map.Entry<Long, Run> next = numbered.ceilingEntry(sentEnd);
        while (next == null && !waiting.isEmpty() && hasRoomFor(waiting.getFirst())) {
            Run run = waiting.removeFirst();
            if (run.logs.isEmpty() || run.logs.size() == 1 && run.logs.contains(log)) {
                put(nextNumber, run);
                next = Map.entry(nextNumber, run);
                nextNumber += run.values.size();
            } else {
                tell(run, new ValueOutcome.Refused(RefusalReason.NOT_SENT, "the cluster has changed to another log"));
            }
        }
        return next != null && (roomBytes == BLOCK_BYTES_MAX || next.getValue().bytes() <= roomBytes) ? next : null;
    }

    private boolean hasRoomFor(Run run) {
        return numbered.isEmpty() || numberedBytes < WINDOW_BYTES
                && nextNumber + run.values.size() - numbered.firstKey() <= SessionClaim.WINDOW;
    }

    private void put(long number, Run run) {
        Run former = numbered.put(number, run);
        numberedBytes += run.bytes() - (former == null ? 0 : former.bytes());
    }

    /** Returns the message that closes the session; null if no session is open, or it still has values to deliver. */
    public @Nullable Bytes closing() {
        return state == State.OPEN && session != null && numbered.isEmpty()
                ? new EntryWriter(64).close(session).take() : null;
    }

    /** Takes a report that has come through the channel of the last claim. */
    public void onReport(SessionReport report, long nowNanos) {
        through = report.through();
        for (SessionReport.Event event : report.events()) {
            progressNanos = nowNanos;
            switch (event) {
                case SessionReport.Opened opened -> {
                    state = State.OPEN;
                    session = opened.session();
                    log = report.log();
                }
                case SessionReport.Placed placed -> settle(placed.number(), placed.count(),
                        new ValueOutcome.Decided(log, placed.instance(), placed.index()));
                case SessionReport.Refused refused -> settle(refused.number(), 1,
                        new ValueOutcome.Refused(reasonFor(refused.cause()), "", refused.proof()));
                case SessionReport.Unknown unknown -> giveUp(unknown.number(), unknown.count());
                case SessionReport.Rejected one ->
                        rejected.put(one.number(), new ValueOutcome.Refused(reasonFor(one.cause()), one.detail()));
                case SessionReport.Ended ended -> endSession(ended.next());
                case SessionReport.Denied denied -> {
                    giveUp(0, nextNumber);
                    endSession(0);
                    deny(denied.detail());
                }
                case SessionReport.Dropped unused -> onChannelEnded();
            }
        }
    }

    private static RefusalReason reasonFor(SessionReport.Cause cause) {
        return switch (cause) {
            case CONFLICT -> RefusalReason.CONFLICT;
            case KEY_OF_ANOTHER_VALUE -> RefusalReason.KEY_OF_ANOTHER_VALUE;
            case TOO_LARGE -> RefusalReason.TOO_LARGE;
            case DENIED -> RefusalReason.DENIED;
        };
    }

    private void giveUp(long first, long count) {
        remove(first, count, this::unknown);
    }

    private ValueOutcome unknown(long number) {
        return new ValueOutcome.Unknown(Objects.requireNonNull(session), number);
    }

    private void settle(long first, int count, ValueOutcome outcome) {
        stalls = 0;
        remove(first, count, number -> outcome.further((int) (number - first)));
    }

    /** Gives an outcome to those of some consecutive numbers that have none. */
    private void remove(long first, long count, LongFunction<ValueOutcome> outcome) {
        splitAt(first);
        splitAt(first + count);
        for (var next = numbered.ceilingEntry(first); next != null && next.getKey() < first + count; next =
                numbered.ceilingEntry(first)) {
            numbered.remove(next.getKey());
            numberedBytes -= next.getValue().bytes();
            if (next.getKey() >= expiredEnd) {
                tell(next.getValue(), outcome.apply(next.getKey()));
            }
        }
    }

    private void splitAt(long number) {
        Map.Entry<Long, Run> before = numbered.lowerEntry(number);
        if (before != null && number - before.getKey() < before.getValue().values.size()) {
            int at = (int) (number - before.getKey());
            put(before.getKey(), before.getValue().part(0, at));
            put(number, before.getValue().part(at, before.getValue().values.size()));
        }
    }

    /** What the ended session has certainly not delivered goes into the next session, in its order (rule U4). */
    private void endSession(long next) {
        rejected.tailMap(next).forEach((number, refusal) -> settle(number, 1, refusal));
        numbered.tailMap(expiredEnd, true).descendingMap().forEach((number, run) -> {
            // The turn of a value with a key may have left no trace, and a second turn would come after later values.
            if (number < next && run.key != null) {
                tell(run, unknown(number));
            } else {
                waiting.addFirst(run);
            }
        });
        numbered.clear();
        numberedBytes = 0;
        nextNumber = 1;
        expiredEnd = 0;
        through = 0;
        session = null;
        log = LogId.UNKNOWN;
        secret = new Digest(random.nextLong(), random.nextLong());
        state = State.UNCLAIMED;
    }

    /** Refuses the values that were not sent, because learners take nothing from this application. */
    public void deny(String why) {
        while (!waiting.isEmpty()) {
            tell(waiting.removeFirst(), new ValueOutcome.Refused(RefusalReason.DENIED, why));
        }
    }

    /**
     * Ends the calls of a round, and gives outcomes to the values whose deadline has passed (rule U5).
     *
     * @param obstacle says why values may not have been sent
     */
    public void onRound(long nowNanos, Supplier<String> obstacle) {
        expectedLogs = List.of();
        for (var next = numbered.ceilingEntry(expiredEnd); next != null
                && nowNanos - next.getValue().endNanos >= 0; next = numbered.ceilingEntry(expiredEnd)) {
            tell(next.getValue(), unknown(next.getKey()));
            expiredEnd = next.getKey() + next.getValue().values.size();
        }
        while (!waiting.isEmpty() && nowNanos - waiting.getFirst().endNanos >= 0) {
            tell(waiting.removeFirst(), new ValueOutcome.Refused(RefusalReason.NOT_SENT, obstacle.get()));
        }
    }

    /**
     * Returns true once if the learner has owed an answer for long, so that another learner should be tried. The time
     * doubles while no learner does better, since the line may only be slow.
     */
    public boolean takeStall(long timeoutNanos, long nowNanos) {
        boolean isOwed = state == State.CLAIMED || state == State.OPEN && !(numbered.isEmpty() && rejected.isEmpty());
        if (!isOwed || nowNanos - progressNanos < timeoutNanos << Math.min(stalls, STALL_DOUBLINGS_MAX)) {
            return false;
        }
        stalls++;
        progressNanos = nowNanos;
        return true;
    }

    private void tell(Run run, ValueOutcome outcome) {
        outcomes.put(run.serial, new Outcome(run.serial, run.values.size(), outcome));
    }

    /** Removes and returns the next outcome; null if the oldest value has none yet. */
    public @Nullable Outcome nextOutcome() {
        Outcome next = outcomes.remove(nextTold);
        nextTold += next == null ? 0 : next.count;
        return next;
    }
}
