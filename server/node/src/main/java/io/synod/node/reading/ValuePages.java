package io.synod.node.reading;

import io.synod.answer.DeliveredValue;
import io.synod.answer.ValuePage;
import io.synod.learner.output.ReadIndex;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Interest;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.ReadFence;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The delivered log, page by page. With {@code wait} an empty page is held back until there is something to tell, so a
 * client that follows the log need not ask again and again. Thread-safe.
 */
public final class ValuePages {

    /** The longest time for which an empty page is held back. */
    public static final long WAIT_MILLIS_MAX = 60_000;

    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 10_000;
    private static final long PAGE_BYTES_MAX = 1 << 20;
    /** How many values are looked at in one read for those of one session. */
    private static final int VALUES_A_SCAN = 8_192;
    /** How often the log is read in vain for one page; each read has bounds of its own. */
    private static final int READS_MAX = 16;
    private static final int VALUE_OVERHEAD_BYTES = 160;
    private static final int TEXT_OVERHEAD_BYTES = 64;

    private final DeliveredLog log;
    private final LogWatch watch;
    private final ReadPosition.Source readIndexes;

    public ValuePages(DeliveredLog log, LogWatch watch, ReadPosition.Source readIndexes) {
        this.log = log;
        this.watch = watch;
        this.readIndexes = readIndexes;
    }

    /**
     * Reads the page that a query asks for. The caller closes the hold when it has written the page. A request that
     * waits for values holds no bytes.
     *
     * @throws ProblemException if the query is wrong, or there is no room or no read index
     * @throws PositionGoneException if the page begins before what is retained
     */
    public ValuePage page(Map<String, String[]> query, ReaderBudget.Hold hold) throws InterruptedException {
        ReadParameters given = new ReadParameters(query, "from", "stream", "order", "limit", "wait", "client", "log",
                "linearizable", "consumer", "epoch");
        boolean backwards = given.isNewestFirst();
        if (backwards && (given.text("wait") != null || given.client() != null)) {
            throw ProblemException.badRequest("order=newest takes neither wait nor client");
        }
        int limit = (int) given.number("limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
        long waitMillis = given.number("wait", 0, 0, WAIT_MILLIS_MAX);
        // The start and the log's id are judged afterwards, since a learner that is behind would get both wrong.
        ReadIndex readIndex = ReadPosition.awaitIfAsked(readIndexes, given);
        ReadParameters.Start start =
                backwards || given.text("from") != null ? given.start(log, "latest") : given.ownStart(log);
        Reader reader = new Reader(start, given.client(), limit, readIndex);
        ReadProblems.requireSameLog(log, given.log(), start.position());
        ReadFence fence = given.fence(log);
        ValuePage page =
                backwards ? pageBackwards(reader, hold)
                        : page(reader, Duration.ofMillis(waitMillis).toNanos(), hold);
        hold.keep(reader.heldBytes);
        // The log may have become known while there was nothing to read.
        ReadProblems.requireSameLog(log, given.log(), start.position());
        fence.admitDelivered();
        return page;
    }

    private ValuePage page(Reader reader, long waitNanos, ReaderBudget.Hold hold) throws InterruptedException {
        long deadline = System.nanoTime() + waitNanos;
        reserve(hold);
        LogPosition next = reader.read(null);
        if (reader.foundNothing() && waitNanos > 0) {
            try (LogWatch.Follower follower = watch.follow(Interest.of(reader.client, reader.start.streams()))) {
                // What came before it followed.
                next = reader.read(next);
                // Instances that deliver nothing are passed by without an answer.
                while (reader.foundNothing()) {
                    hold.release();
                    LogPosition more = follower.await(next, deadline - System.nanoTime());
                    if (more == null) {
                        next = follower.passed(next);
                        break;
                    }
                    reserve(hold);
                    next = reader.read(more);
                }
            }
        }
        return pageOf(reader, next, log.first(), !reader.hasDropped);
    }

    private ValuePage pageBackwards(Reader reader, ReaderBudget.Hold hold) throws InterruptedException {
        reserve(hold);
        LogPosition next = reader.start.position();
        LogPosition first = LogPosition.atStartOf(log.first());
        for (int reads = 0; reads < READS_MAX && reader.values.isEmpty()
                && (reads == 0 || !next.equals(first)); reads++) {
            next = LogSearch.readBackwards(log, next, reader.limit, PAGE_BYTES_MAX, reader.start.selection(), reader);
        }
        LogPosition oldest = reader.values.isEmpty() ? null
                : new LogPosition(reader.values.getLast().instance(), reader.values.getLast().index());
        long held = log.first();
        next = log.cluster().continueBackwards(reader.start.streams(), held, next, oldest);
        return pageOf(reader, next, held, LogPosition.atStartOf(held).isBefore(next)
                || !log.origins().mayBeginBefore(reader.start.streams(), held));
    }

    private ValuePage pageOf(Reader reader, LogPosition next, long first, boolean isComplete) {
        boolean hasErased = reader.start.selection().hasOmittedErased()
                || reader.values.stream().anyMatch(value -> value.erased() != null);
        // What came after the read is left out, or a reader of a busy log would need another page to see the end.
        long reached = next.index() == 0 ? next.instance() - 1 : next.instance();
        long last = Math.min(log.last(), Math.max(reader.lastBeforeRead, reached));
        LogId logId = log.logId();
        return new ValuePage(logId.toString(), reader.values, next.toString(), first, last,
                isComplete, hasErased,
                reader.lastErasure, ReadPosition.confirmation(reader.readIndex, logId), log.stopped(), log.paused());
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

        private final ReadParameters.Start start;
        private final @Nullable SessionId client;
        private final int limit;
        private final @Nullable ReadIndex readIndex;
        /** An erasure hides its values only once its instance counts as delivered. */
        private final long lastErasure = Math.min(log.erasures().newest(), log.last());
        private final List<DeliveredValue> values = new ArrayList<>();
        private long heldBytes;
        private boolean brokeOff;
        private boolean hasDropped;
        private boolean isInAppend;
        /** The log's last instance when the latest read forwards began. */
        private long lastBeforeRead = Long.MAX_VALUE;

        Reader(ReadParameters.Start start, @Nullable SessionId client, int limit, @Nullable ReadIndex readIndex) {
            this.start = start;
            this.client = client;
            this.limit = limit;
            this.readIndex = readIndex;
        }

        /** Whether there is nothing for this page up to the end of the log. */
        boolean foundNothing() {
            return values.isEmpty() && !brokeOff;
        }

        /**
         * Reads from a position on, or from the start; ends with the first values, at the end of the log, or when
         * enough was looked at in vain.
         *
         * @return where to continue
         */
        LogPosition read(@Nullable LogPosition from) {
            lastBeforeRead = log.last();
            int valuesMax = client == null ? limit : VALUES_A_SCAN;
            LogPosition next = from == null
                    ? start.readPage(log, valuesMax, PAGE_BYTES_MAX, this)
                    : log.read(from, valuesMax, PAGE_BYTES_MAX, start.selection(), this);
            for (int reads = 1; values.isEmpty() && next.instance() <= log.last(); reads++) {
                if (reads == READS_MAX) {
                    brokeOff = true;
                    return next;
                }
                next = log.read(next, valuesMax, PAGE_BYTES_MAX, start.selection(), this);
            }
            if (client == null || values.size() < limit) {
                return next;
            }
            // More was looked at than there is room for.
            DeliveredValue last = values.getLast();
            return new LogPosition(last.instance(), last.index() + 1);
        }

        @Override
        public void dropped() {
            hasDropped = true;
        }

        @Override
        protected boolean wants(long instance, SessionId session) {
            return client == null || client.equals(session) && (values.size() < limit || isInAppend);
        }

        @Override
        protected @Nullable String logId() {
            return null;
        }

        @Override
        protected void take(DeliveredValue value, boolean hasMore) {
            values.add(value);
            heldBytes += heapBytes(value);
            isInAppend = hasMore;
        }
    }
}
