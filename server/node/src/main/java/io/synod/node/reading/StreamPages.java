package io.synod.node.reading;

import io.synod.learner.output.ReadIndex;
import io.synod.node.access.Rights;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.index.NameRange;
import io.synod.node.learner.index.StreamEnd;
import io.synod.node.learner.index.StreamIndex;
import io.synod.node.learner.index.StreamList;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.response.JsonDoc;
import io.synod.response.OmitsNull;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The list of streams, page by page. Thread-safe. */
public record StreamPages(DeliveredLog log, StreamIndex index) {

    /** For so long a request waits for an index that lags behind the log. */
    private static final Duration INDEX_WAIT = Duration.ofSeconds(2);

    /** The library asks other learners while it waits, and asks no learner twice. */
    private static final Duration INDEX_WAIT_OF_LIBRARY = Duration.ofSeconds(10);

    private static final StreamFilter ANY_STREAM =
            new StreamFilter(List.of(new StreamFilter.Pattern(Bytes.EMPTY, true)));

    /** One stream of a page. */
    @JsonDoc(name = "StreamSummary")
    public record Summary(
            String name,
            @JsonDoc("The position of the stream's last value") String position,
            @JsonDoc(value = "The log's time at that value; absent if its instance has none",
                    keywords = "'format':'date-time'") @OmitsNull @Nullable String time) {}

    /**
     * A page of the list.
     *
     * @param logId names the log
     */
    @JsonDoc(name = "StreamPage")
    public record Page(
            @JsonDoc("In the order of the names' bytes in UTF-8") List<Summary> streams,
            @JsonDoc("The parameter after of the next page; null at the end of the list. Only null ends the list:"
                    + " a page may be short or empty where retention has dropped many streams") @Nullable String next,
            String logId,
            @JsonDoc("The page shows the log up to this instance") long lastInstance,
            @JsonDoc("False if retention has dropped values. A stream without a retained value is not"
                    + " listed") boolean complete,
            @JsonDoc("Absent with linearizable=false. All that was acknowledged anywhere before the"
                    + " request lies at or before this instance") @OmitsNull @Nullable Long readIndex,
            @JsonDoc("Why the learner delivers no more") @OmitsNull @Nullable String stopped,
            @JsonDoc("Why the learner delivers nothing now: it is cut off from the cluster, or its disk is full."
                    + " Another learner may have more") @OmitsNull @Nullable String paused) {}

    /**
     * Returns the page that a query asks for. Unless the query asks for less, it covers all that was acknowledged.
     *
     * @throws ProblemException if the query is wrong, or the read index or the index of streams is not there in time
     * @throws RecordDamagedException if a retained instance cannot be read, so that its streams are not known
     */
    public Page page(Map<String, String[]> query, Rights rights, ReadPosition.Source readIndexes)
            throws InterruptedException {
        ReadParameters given = new ReadParameters(query, "prefix", "after", "limit", "linearizable");
        ListRequest request = given.list();
        ReadIndex readIndex = given.flag("linearizable", true) ? ReadPosition.awaitReadable(readIndexes, log) : null;
        boolean wasComplete = admit(log);
        StreamList list = list(request, rights, INDEX_WAIT);
        LogId logId = log.logId();
        return new Page(list.streams().stream().map(StreamPages::summary).toList(), nextOf(list), logId.toString(),
                list.lastInstance(), admit(log) && wasComplete, ReadPosition.confirmation(readIndex, logId),
                log.availability().stopped(),
                log.availability().paused());
    }

    /**
     * Returns a page for the library. It covers all that was delivered anywhere before the call.
     *
     * @throws ProblemException if this learner cannot give the page
     */
    public static StreamListing listing(LearnerPart learner, ListRequest request, Rights rights)
            throws InterruptedException {
        new StreamChecks(learner).awaitPresent();
        DeliveredLog log = learner.log();
        try {
            boolean wasComplete = admit(log);
            StreamList list = new StreamPages(log, learner.index()).list(request, rights, INDEX_WAIT_OF_LIBRARY);
            return new StreamListing(log.logId(), list.streams().stream().map(StreamPages::item).toList(),
                    nextOf(list), admit(log) && wasComplete);
        } catch (RecordDamagedException e) {
            throw ReadProblems.damaged(e);
        }
    }

    /** Returns whether a list is complete. It is asked before and after the search, since the beginning moves. */
    private static boolean admit(DeliveredLog log) {
        long first = log.first();
        return log.cluster().admitBeginning(ANY_STREAM, first) && first <= 1;
    }

    /** Asks the index for each granted prefix, since the cursor and the gaps of a filtered page would show others. */
    private StreamList list(ListRequest range, Rights rights, Duration timeout) throws InterruptedException {
        int limit = range.limit();
        List<Bytes> prefixes = rights.streamsWithin(range.prefix().utf8()).stream().map(Bytes::ofUtf8)
                .sorted(NameRange.ORDER).toList();
        List<StreamEnd> streams = new ArrayList<>();
        long lastInstance = prefixes.isEmpty() ? log.last() : Long.MAX_VALUE;
        for (Bytes prefix : prefixes) {
            if (streams.size() == limit) {
                return new StreamList(streams, streams.getLast().name(), lastInstance);
            }
            StreamList part = list(new NameRange(prefix, range.after()), limit - streams.size(), timeout);
            streams.addAll(part.streams());
            lastInstance = Math.min(lastInstance, part.lastInstance());
            if (part.next() != null) {
                return new StreamList(streams, part.next(), lastInstance);
            }
        }
        return new StreamList(streams, null, lastInstance);
    }

    private StreamList list(NameRange range, int limit, Duration timeout) throws InterruptedException {
        StreamList list = index.list(range, limit, timeout);
        if (list == null) {
            throw ProblemException
                    .unavailable("the index of streams is being built at this learner, and has reached instance "
                            + index.lastIndexed() + " of " + log.last() + "; ask again, or ask another learner");
        }
        return list;
    }

    private static @Nullable String nextOf(StreamList list) {
        Bytes next = list.next();
        return next == null ? null : next.utf8();
    }

    private static StreamListing.Item item(StreamEnd end) {
        return new StreamListing.Item(end.name().utf8(), new LogPosition(end.instance(), end.index()), end.millis());
    }

    private static Summary summary(StreamEnd end) {
        return new Summary(end.name().utf8(), new LogPosition(end.instance(), end.index()).toString(),
                end.millis() == 0 ? null : Instant.ofEpochMilli(end.millis()).toString());
    }
}
