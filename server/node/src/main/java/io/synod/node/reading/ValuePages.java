package io.synod.node.reading;

import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.StreamFilter;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.response.DeliveredValue;
import io.synod.response.ValuePage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The delivered log, page by page. With {@code wait} an empty page is held back until there is something to tell, so a
 * client that follows the log need not ask again and again. Thread-safe.
 */
public record ValuePages(DeliveredLog log, LogWatch watch, ReadPosition.Source readIndexes) {

    /** The longest time for which an empty page is held back. */
    public static final long WAIT_MILLIS_MAX = 60_000;

    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 10_000;
    private static final long PAGE_BYTES_MAX = 1 << 20;
    /** How many values are looked at in one read for those of one session, or with some headers. */
    private static final int VALUES_A_SCAN = 8_192;
    /** How often the log is read in vain for one page; each read has bounds of its own. */
    private static final int READS_MAX = 16;
    private static final int VALUE_OVERHEAD_BYTES = 160;
    private static final int TEXT_OVERHEAD_BYTES = 64;

    /**
     * Reads the page that a query asks for. The caller closes the hold when it has written the page. A request that
     * waits for values holds no bytes.
     *
     * @throws ProblemException if the query is wrong, or there is no room or no read index
     * @throws PositionGoneException if the page begins before what is retained
     */
    public ValuePage page(Map<String, String[]> query, ReaderBudget.Hold hold) throws InterruptedException {
        ReadParameters given =
                new ReadParameters(query, "from", "to", "stream", "header", "order", "limit", "wait", "client", "log",
                        "linearizable", "consumer", "epoch");
        boolean backwards = given.isNewestFirst();
        boolean isLinearizable = given.flag("linearizable", true);
        ReadRequest request = given.read(
                backwards ? ReadStart.Edge.LATEST : isLinearizable ? ReadStart.Edge.EARLIEST : ReadStart.Edge.HELD);
        if (backwards && (given.text("wait") != null || request.session() != null || given.text("to") != null)) {
            throw ProblemException.badRequest("order=newest takes none of wait, client and to");
        }
        int limit = (int) given.number("limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
        long waitMillis = given.number("wait", 0, 0, WAIT_MILLIS_MAX);
        // The start and the log's id are judged afterwards, since a learner that is behind would get both wrong.
        ReadIndex readIndex = isLinearizable ? ReadPosition.awaitReadable(readIndexes, log) : null;
        ReadCursor cursor = new ReadCursor(log, request, backwards, given.end(), given.headers());
        cursor.requireSameLog();
        cursor.fence().admitDelivered();
        Reader reader = new Reader(cursor, limit);
        reserve(hold);
        if (backwards) {
            reader.readBackwards();
        } else if (!reader.read() && waitMillis > 0) {
            awaitValues(reader, Duration.ofMillis(waitMillis).toNanos(), hold);
        }
        ValuePage page = pageOf(reader, readIndex);
        hold.keep(reader.heldBytes);
        // The log may have become known while there was nothing to read.
        cursor.requireSameLog();
        cursor.fence().admitDelivered();
        return page;
    }

    /** Instances that deliver nothing are passed without an answer. The first read gets what has come meanwhile. */
    private void awaitValues(Reader reader, long waitNanos, ReaderBudget.Hold hold) throws InterruptedException {
        long deadline = System.nanoTime() + waitNanos;
        try (LogWatch.Follower follower = watch.follow(reader.cursor.interest(false, reader.cursor.lastInstance()))) {
            while (!reader.read()) {
                hold.release();
                if (!reader.cursor.await(follower, deadline - System.nanoTime())) {
                    return;
                }
                reserve(hold);
            }
        }
    }

    private ValuePage pageOf(Reader reader, @Nullable ReadIndex readIndex) throws InterruptedException {
        StreamFilter streams = reader.cursor.streams();
        LogPosition next = reader.cursor.position();
        boolean hasErased = reader.cursor.hasOmittedErased()
                || reader.values.stream().anyMatch(value -> value.erased() != null);
        // What came after the read is left out, or a reader of a busy log would need another page to see the end.
        long reached = next.index() == 0 ? next.instance() - 1 : next.instance();
        long last = Math.min(Math.min(log.last(), reader.cursor.lastInstance()),
                Math.max(reader.lastBeforeRead, reached));
        LogId logId = log.logId();
        return new ValuePage(logId.toString(), reader.values, next.toString(), reader.cursor.first(), last,
                reader.cursor.isComplete(), hasErased, reader.lastErasure,
                streams == null ? null : log.erasedStreams().lastErasureOf(streams),
                streams == null || reader.mark == AtomicAppend.NO_MARK ? null : reader.mark,
                ReadPosition.confirmation(readIndex, logId), log.availability().stopped(), log.availability().paused(),
                reader.cursor.hasOtherTimes() ? true : null);
    }

    private static void reserve(ReaderBudget.Hold hold) throws InterruptedException {
        if (!hold.reserve()) {
            throw ProblemException.overloaded(ReaderBudget.REFUSAL);
        }
    }

    /** Estimates the memory that a value of a page takes. */
    private static long heapBytes(DeliveredValue value) {
        long bytes = VALUE_OVERHEAD_BYTES + heapBytes(value.value());
        if (value.streams() != null) {
            for (String stream : value.streams()) {
                bytes += heapBytes(stream);
            }
        }
        if (value.headers() != null) {
            for (Map.Entry<String, String> header : value.headers().entrySet()) {
                bytes += heapBytes(header.getKey()) + heapBytes(header.getValue());
            }
        }
        return bytes;
    }

    private static long heapBytes(String text) {
        return TEXT_OVERHEAD_BYTES + (long) Character.BYTES * text.length();
    }

    /** Reads the values of one page. */
    private final class Reader extends ValueMaker {

        private final ReadCursor cursor;
        private final int limit;
        private final long mark = log.erasures().mark().offered();
        /** An erasure hides its values only once its instance counts as delivered. */
        private final long lastErasure = Math.min(log.erasures().newest(), log.last());
        private final List<DeliveredValue> values = new ArrayList<>();
        private long heldBytes;
        private boolean isInAppend;
        /** The log's last instance when the latest read forwards began. */
        private long lastBeforeRead = Long.MAX_VALUE;

        Reader(ReadCursor cursor, int limit) {
            this.cursor = cursor;
            this.limit = limit;
        }

        /** Reads until there are values, or enough was looked at in vain. Returns false if the log ends first. */
        boolean read() {
            lastBeforeRead = log.last();
            for (int reads = 0; reads < READS_MAX && values.isEmpty() && !isAtEnd(); reads++) {
                cursor.readPage(valuesARead(), PAGE_BYTES_MAX, this);
                if (isAtEnd()) {
                    // The values after the end were passed, and must not be lost to a reader that goes on from here.
                    cursor.moveTo(LogPosition.atStartOf(cursor.lastInstance() + 1));
                } else if (values.isEmpty() && cursor.position().instance() > log.last()) {
                    return false;
                }
            }
            if (cursor.isSparse() && values.size() >= limit) {
                // More was looked at than there is room for.
                cursor.moveTo(new LogPosition(values.getLast().instance(), values.getLast().index() + 1));
            }
            return true;
        }

        private boolean isAtEnd() {
            return cursor.position().instance() > cursor.lastInstance();
        }

        private int valuesARead() {
            return cursor.isSparse() ? VALUES_A_SCAN : limit;
        }

        void readBackwards() {
            int reads = 0;
            do {
                cursor.readPageBackwards(valuesARead(), PAGE_BYTES_MAX, this);
            } while (++reads < READS_MAX && values.isEmpty()
                    && LogPosition.atStartOf(cursor.first()).isBefore(cursor.position()));
            if (cursor.isSparse() && values.size() >= limit) {
                // The values of an append come in their own order, so the last value need not be the oldest.
                long oldest = values.getLast().instance();
                cursor.returnTo(new LogPosition(oldest, values.stream().filter(value -> value.instance() == oldest)
                        .mapToInt(DeliveredValue::index).min().orElseThrow()));
            }
        }

        @Override
        protected boolean wants(long instance) {
            return !cursor.isSparse() || values.size() < limit || isInAppend;
        }

        @Override
        protected @Nullable String logId() {
            return null;
        }

        @Override
        protected void take(DeliveredValue value, boolean hasMore) {
            // A filter may have left out the rest of an append, so the next value need not belong to it.
            if (cursor.isSparse() && values.size() >= limit && !value.isOfSameAppend(values.getLast())) {
                isInAppend = false;
                return;
            }
            values.add(value);
            heldBytes += heapBytes(value);
            isInAppend = hasMore;
        }
    }
}
