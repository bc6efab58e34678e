package io.synod.node.reading;

import io.synod.cluster.TimeGate;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Interest;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.LogTimes;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.ObjectSelection;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.log.ReadFence;
import io.synod.node.learner.log.Selection;
import io.synod.node.learner.log.SelectionSince;
import io.synod.node.learner.log.WithoutGivenUp;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import io.synod.read.HeaderFilter;
import io.synod.read.ReadEnd;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import org.jspecify.annotations.Nullable;

/**
 * One reader's way through the delivered log. Pages, lines and subscriptions all read through it, and add only their
 * formats and their waits. A read throws as {@link DeliveredLog#read} does, and a {@link ProblemException} if it is
 * fenced or belongs at another learner. One thread at a time uses it.
 */
public final class ReadCursor {

    private final DeliveredLog log;
    private final ReadRequest request;
    private final @Nullable StreamFilter streams;
    private final ReadFence fence;
    private final LogPosition start;
    private final ReadEnd end;
    private final HeaderFilter headers;
    /** The last instance of the read; {@link Long#MAX_VALUE} until the log is known to have passed the end's time. */
    private long lastInstance;
    private boolean hasSkippedErased;
    private boolean hasMetImported;
    private Selection selection;
    private LogPosition position;
    /** Is true before the first read of the earliest value. If that value is dropped meanwhile, the next counts. */
    private boolean seeksEarliest;
    private boolean isComplete;
    private long first;
    private long valuesRead;

    /** @throws ProblemException if the start cannot be found here */
    public ReadCursor(DeliveredLog log, ReadRequest request, boolean isNewestFirst) {
        this(log, request, isNewestFirst, ReadEnd.NONE, HeaderFilter.NONE);
    }

    /**
     * @param end must be none if the newest values come first
     * @throws ProblemException if the start cannot be found here
     */
    public ReadCursor(DeliveredLog log, ReadRequest request, boolean isNewestFirst, ReadEnd end, HeaderFilter headers) {
        // A reader that turns pages may well come with a position after the last instance.
        if (end.isTime() && end.isBefore(request.from())) {
            throw ProblemException.badRequest("to is before from");
        }
        this.end = end;
        this.headers = headers;
        this.lastInstance = end.instance();
        this.log = log;
        this.request = request;
        this.streams = request.streams().isEmpty() ? null
                : ReadParameters.checked("", () -> StreamFilter.of(request.streams()));
        this.fence = new ReadFence(log, request.consumer(), request.epoch());
        this.selection = request.object() == null ? log.select(streams) : new ObjectSelection(request.object());
        this.first = log.first();
        this.start = switch (request.from()) {
            case ReadStart.At at -> at.position();
            case ReadStart.Since since -> find(since.millis(), isNewestFirst);
            case ReadStart.Edge edge -> {
                seeksEarliest = edge != ReadStart.Edge.LATEST;
                yield LogPosition.atStartOf(seeksEarliest ? first : log.last() + 1);
            }
        };
        this.position = start;
        this.isComplete = !seeksEarliest || admitBeginning();
    }

    /** A value without a time may lie on either side of the given time, so reads in both directions include it. */
    private LogPosition find(long millis, boolean isNewestFirst) {
        long last = log.last();
        try {
            LogTimes.Crossing crossing = log.times().find(millis);
            long instance = isNewestFirst ? crossing.end() : crossing.first();
            // The beginning may have moved in either direction during the search.
            seeksEarliest = instance <= Math.max(first, log.first());
            selection = crossing.end() > last ? new SelectionSince(selection, new TimeGate(millis)) : selection;
            return LogPosition.atStartOf(instance);
        } catch (RecordDamagedException e) {
            throw ReadProblems.damaged(e);
        }
    }

    /** Returns the last instance of the read; {@link Long#MAX_VALUE} while the log has not passed its end. */
    public long lastInstance() {
        if (end.isTime() && lastInstance == Long.MAX_VALUE) {
            long last = log.last();
            try {
                long later = log.times().find(end.millis() + 1).end();
                lastInstance = later > last ? Long.MAX_VALUE : later - 1;
            } catch (RecordDamagedException e) {
                throw ReadProblems.damaged(e);
            }
        }
        return lastInstance;
    }

    /** Returns whether most values that the log gives may be left out, so that a read must look at many. */
    boolean isSparse() {
        return request.session() != null || !headers.selectsAll();
    }

    /**
     * Returns whether this is a read by time of values of which some were imported, and so have a second time. Those
     * may lie far from the times that are read, so the oldest values are looked at too, where an import usually is.
     */
    public boolean hasOtherTimes() {
        return (end.isTime() || request.from() instanceof ReadStart.Since)
                && (hasMetImported || ImportedValues.areAtBeginning(log, streams));
    }

    private boolean admitBeginning() {
        return request.from() == ReadStart.Edge.HELD ? !log.origins().mayBeginBefore(streams, position.instance())
                : log.cluster().admitBeginning(streams, position.instance());
    }

    public ReadRequest request() {
        return request;
    }

    /** Returns null if the reader wants the whole log. */
    @Nullable
    StreamFilter streams() {
        return streams;
    }

    public ReadFence fence() {
        return fence;
    }

    /** Returns what wakes this reader. */
    public Interest interest(boolean progress, long lastInstance) {
        return new Interest(request.session(), streams, progress, lastInstance, request.object());
    }

    /** Returns where the next read begins. */
    public LogPosition position() {
        return position;
    }

    /** Returns how many values the reads have passed on. A value that was read twice counts twice. */
    public long valuesRead() {
        return valuesRead;
    }

    public void moveTo(LogPosition next) {
        position = next;
        seeksEarliest = false;
    }

    /** Waits at most so many nanoseconds for wanted values, passes all others, and returns whether some have come. */
    public boolean await(LogWatch.Follower follower, long nanos) throws InterruptedException {
        LogPosition more = follower.await(position, nanos);
        position = more == null ? follower.passed(position) : more;
        return more != null;
    }

    /** Returns whether the start is a position of another log. A learner may learn its log only during a read. */
    public boolean isOfOtherLog() {
        return log.isOther(request.log(), start);
    }

    public void requireSameLog() {
        ReadProblems.requireSameLog(log, request.log(), start);
    }

    /** Returns false if the read was to have values that retention may have dropped (rule T10). */
    public boolean isComplete() {
        return isComplete;
    }

    boolean seeksEarliest() {
        return seeksEarliest;
    }

    boolean hasOmittedErased() {
        return hasSkippedErased || selection.hasOmittedErased();
    }

    /** Returns the first retained instance, as the last page must name it. */
    long first() {
        return first;
    }

    /** Returns whether the wanted streams may have values before {@link #first}. */
    boolean mayBeginEarlier() {
        return log.origins().mayBeginBefore(streams, first);
    }

    /** Reads on, and first tells the consumer if the earliest values are dropped. */
    public void read(int valuesMax, long bytesMax, DeliveredLog.ValueConsumer consumer) {
        read(valuesMax, bytesMax, selection, consumer);
    }

    private void read(int valuesMax, long bytesMax, Selection wanted, DeliveredLog.ValueConsumer consumer) {
        while (true) {
            if (seeksEarliest && !admitBeginning()) {
                isComplete = false;
                consumer.dropped();
            }
            try {
                moveTo(log.read(position, valuesMax, bytesMax, wanted, new Admitted(consumer)));
                return;
            } catch (PositionGoneException e) {
                if (!seeksEarliest) {
                    throw e;
                }
                position = LogPosition.atStartOf(log.first());
            }
        }
    }

    /** Reads on for a page, which can still say that it is not complete after it was read. */
    void readPage(int valuesMax, long bytesMax, DeliveredLog.ValueConsumer consumer) {
        InstanceRanges givenUp = seeksEarliest && streams != null ? log.cluster().givenUp() : InstanceRanges.NONE;
        read(valuesMax, bytesMax,
                givenUp.isEmpty() ? selection : new WithoutGivenUp(selection, givenUp, () -> isComplete = false),
                consumer);
        first = log.first();
    }

    /** Reads the values before the position, the newest first. */
    void readPageBackwards(int valuesMax, long bytesMax, DeliveredLog.ValueConsumer consumer) {
        Admitted values = new Admitted(consumer);
        LogPosition reached = LogSearch.readBackwards(log, position, valuesMax, bytesMax, selection, values);
        first = log.first();
        moveTo(log.cluster().continueBackwards(streams, first, reached,
                values.lastInstance == 0 ? null : new LogPosition(values.lastInstance, values.lastIndex)));
        isComplete = LogPosition.atStartOf(first).isBefore(position) || !mayBeginEarlier();
    }

    /** A value may come after the search for the end's time, and then shows the end itself. */
    private boolean isAfterEnd(long instance, long millis) {
        if (end.isBefore(instance, millis)) {
            lastInstance = Math.min(lastInstance, instance - 1);
        }
        return instance > lastInstance;
    }

    /** Decoding labels takes time, so a read by position without a filter does not look at them. */
    private boolean selects(LabeledValue value) {
        if (headers.selectsAll() && !end.isTime() && !(request.from() instanceof ReadStart.Since)) {
            return true;
        }
        Labels labels = value.labels();
        hasMetImported |= ImportedValues.isImported(labels);
        hasSkippedErased |= value.isErased();
        return headers.selects(labels);
    }

    /** Goes back to a value that a read backwards has passed. */
    void returnTo(LogPosition taken) {
        moveTo(taken);
        isComplete = true;
    }

    /** Passes on the wanted values up to the end, as far as the fence admits them. */
    private final class Admitted implements DeliveredLog.ValueConsumer {

        private final DeliveredLog.ValueConsumer consumer;
        private long lastInstance;
        private int lastIndex;
        private long millis;

        Admitted(DeliveredLog.ValueConsumer consumer) {
            this.consumer = consumer;
        }

        private boolean admits(long instance, int index, SessionId session) {
            fence.admit(instance);
            lastInstance = instance;
            lastIndex = index;
            return !isAfterEnd(instance, millis) && (request.session() == null || request.session().equals(session));
        }

        @Override
        public void time(long stamp) {
            millis = LogEntry.Timestamp.millisOf(stamp);
            consumer.time(stamp);
        }

        @Override
        public void accept(long instance, int index, SessionId session, long number, Bytes value) {
            if (admits(instance, index, session) && headers.selectsAll()) {
                consumer.accept(instance, index, session, number, value);
                valuesRead++;
            }
        }

        @Override
        public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
            if (admits(instance, index, session) && selects(value)) {
                consumer.acceptLabeled(instance, index, session, number, value);
                valuesRead++;
            }
        }
    }
}
