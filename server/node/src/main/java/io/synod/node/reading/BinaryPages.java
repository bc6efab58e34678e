package io.synod.node.reading;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.ReadFence;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.PageLosses;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Pages of the log for the library. A page has the position at which the next page continues (12 bytes), the first
 * retained instance (8), the last instance that was delivered when the read began (8), the log (8), and the values as
 * one frame of {@code synod.binary.v2}. The frame has the {@link PageLosses} in place of its kind, which no version of
 * the library reads otherwise. Thread-safe.
 */
public final class BinaryPages {

    /** A learner mostly delivers an instance within this time after a client has heard of it. */
    private static final long LAG_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int LIMIT_MAX = 100_000;
    private static final long BYTES_MAX = 1 << 20;
    private static final int HEAD_BYTES = LogPosition.BYTES + 3 * Long.BYTES;

    private final DeliveredLog log;
    private final StreamChecks checks;

    public BinaryPages(DeliveredLog log, StreamChecks checks) {
        this.log = log;
        this.checks = checks;
    }

    /**
     * Returns a page that has everything that was delivered anywhere before the call.
     *
     * @param hasReadIndex whether the learner has reached a read index that was asked for after the request had come
     * @throws ProblemException if the query is wrong, or the page is not here
     */
    public byte[] page(Map<String, String[]> query, boolean hasReadIndex) throws InterruptedException {
        ReadParameters given =
                new ReadParameters(query, "from", "limit", "stream", "order", "log", "consumer", "epoch");
        if (!hasReadIndex || log.last() == 0) {
            checks.awaitPresent();
        }
        return read(given, Long.MAX_VALUE);
    }

    /**
     * Returns a page that has at least what the caller has seen: the log {@code seenIn} up to the instance
     * {@code seen}. The acceptors are asked only if this learner lacks that, or doubts its own state (rule T16).
     *
     * @throws ProblemException if the query is wrong, or the page is not here
     */
    public byte[] localPage(Map<String, String[]> query) throws InterruptedException {
        ReadParameters given = new ReadParameters(query, "from", "limit", "stream", "order", "log", "seen", "seenIn",
                "consumer", "epoch");
        long seen = given.number("seen", 1, 1, Long.MAX_VALUE);
        if (log.stopped() != null || log.paused() != null || log.hasFormerName()
                || !log.logId().toString().equals(given.text("seenIn")) || !log.await(seen, LAG_NANOS_MAX)) {
            checks.awaitPresent();
        }
        return read(given, seen);
    }

    /**
     * Returns {@link PageLosses#mayPassErasure} of a page that has just been read.
     *
     * @param from the position that the reader has named; null for the earliest
     * @param last the last instance that was delivered when the read began
     */
    public static boolean mayPassErasure(DeliveredLog log, @Nullable LogPosition from, long last) {
        return log.erasures().hasAnyFrom(from == null ? last + 1 : Math.min(from.instance(), last + 1));
    }

    private byte[] read(ReadParameters given, long seen) {
        boolean backwards = given.isNewestFirst();
        ReadParameters.Start start = given.start(log, backwards ? "latest" : "earliest");
        ReadProblems.requireSameLog(log, given.log(), start.position());
        int limit = (int) given.number("limit", LIMIT_MAX, 1, LIMIT_MAX);
        ReadFence fence = given.fence(log);
        long last = log.last();
        Gatherer values = new Gatherer();
        try {
            LogPosition next = backwards
                    ? LogSearch.readBackwards(log, start.position(), limit, BYTES_MAX, start.selection(), values)
                    : start.readPage(log, limit, BYTES_MAX, values);
            fence.admitDelivered();
            ByteBuffer frame = Objects.requireNonNullElseGet(values.batch.take(),
                    () -> ByteBuffer.allocate(1 + Long.BYTES).putLong(1, log.logId().value()));
            long first = log.first();
            if (backwards) {
                next = log.cluster().continueBackwards(start.streams(), first, next, values.lastTaken());
            }
            frame.put(0, new PageLosses(values.hasDropped || log.origins().mayBeginBefore(start.streams(), first),
                    start.selection().hasOmittedErased(),
                    mayPassErasure(log, start.earliest() ? null : start.position(), last),
                    log.erasures().hasAnyFrom(Math.min(seen, last) + 1)).toByte());
            return ByteBuffer.allocate(HEAD_BYTES + frame.remaining()).putLong(next.instance()).putInt(next.index())
                    .putLong(first).putLong(last)
                    .putLong(log.logId().value()).put(frame).array();
        } catch (PositionGoneException e) {
            throw ReadProblems.gone(e);
        } catch (RecordDamagedException e) {
            throw ReadProblems.damaged(e);
        }
    }

    private final class Gatherer implements DeliveredLog.ValueConsumer {

        final BinaryBatch batch = new BinaryBatch(true);
        boolean hasDropped;
        private long takenInstance;
        private int takenIndex;

        @Nullable
        LogPosition lastTaken() {
            return takenInstance == 0 ? null : new LogPosition(takenInstance, takenIndex);
        }

        @Override
        public void dropped() {
            hasDropped = true;
        }

        @Override
        public void time(long stamp) {
            batch.time(LogEntry.Timestamp.millisOf(stamp));
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            takenInstance = instance;
            takenIndex = index;
            var unused = batch.add(log.logId(), instance, index, session, number, value);
        }

        @Override
        public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            accept(instance, index, session, number, value.whole());
        }
    }
}
