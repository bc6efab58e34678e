package io.synod.node.api;

import io.synod.node.access.TokenWatch;
import io.synod.node.http.Exchange;
import io.synod.node.http.Request;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.LogWatch;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadCursor;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.ReadPosition;
import io.synod.node.reading.ReadProblems;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.ValueMaker;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.schema.RecordJson;
import io.synod.node.sharing.Resource;
import io.synod.read.HeaderFilter;
import io.synod.read.ReadEnd;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import io.synod.response.DeliveredValue;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Writes a range of the delivered log, or the log as it grows, as one line of JSON for each value. The request's own
 * thread writes, and waits while the client does not read. A failure before the first line is answered as a problem.
 * After a later failure the last line is an object with the member {@code problem}.
 */
final class ValueLines extends ValueMaker {

    /** A client that wants lines accepts this media type. */
    static final String MEDIA_TYPE = "application/x-ndjson";

    private static final int INSUFFICIENT_STORAGE = 507;
    private static final int VALUES_A_READ = 1_000;

    /** The JSON of a value that is read and not written yet. */
    @SuppressWarnings("ArrayRecordComponent") // Lines are never compared.
    private record Line(byte[] json, boolean continuesAppend) {}

    private final Request request;
    private final DeliveredLog log;
    private final long idleNanos;
    private final ReadCursor cursor;
    private final long lastAtStart;
    private final Queue<Line> lines = new ArrayDeque<>();
    private long heldBytes;
    private volatile boolean hasTokenEnded;
    /** How many more values are written at most. */
    private long left;
    private long writtenNanos;
    private boolean isInAppend;
    private @Nullable String takenSession;
    private long takenNumber;
    private @Nullable OutputStream out;

    /** Waits for the read index of a linearizable read. */
    ValueLines(Request request, DeliveredLog log, ReadPosition.Source readIndexes, long idleNanos)
            throws InterruptedException {
        this.request = request;
        this.log = log;
        this.idleNanos = idleNanos;
        ReadParameters given =
                new ReadParameters(request.query(), "from", "stream", "header", "to", "limit", "follow", "client",
                        "log", "linearizable", "consumer", "epoch");
        boolean follow = given.flag("follow", false);
        ReadEnd to = given.end();
        HeaderFilter headers = given.headers();
        ReadRequest read = given.read(follow ? ReadStart.Edge.LATEST : ReadStart.Edge.EARLIEST);
        this.left = given.number("limit", Long.MAX_VALUE, 1, Long.MAX_VALUE);
        if (given.flag("linearizable", !follow)) {
            var unused = ReadPosition.awaitReadable(readIndexes, log);
        }
        // A log that grows faster than it is read would have no end.
        this.lastAtStart = follow ? Long.MAX_VALUE : log.last();
        this.cursor = new ReadCursor(log, read, false, to, headers);
        cursor.fence().admitDelivered();
        cursor.requireSameLog();
        this.writtenNanos = System.nanoTime();
    }

    /**
     * Writes the range that the request asks for.
     *
     * @throws PositionGoneException if it begins before what is retained
     * @throws ProblemException if there is no place or no memory for another reader
     */
    void answer(Subscribers subscribers) throws IOException, InterruptedException {
        if (request.isHead()) {
            // Nothing would ever be sent, so nothing would show that the client has left.
            out().flush();
            return;
        }
        request.take(Resource.SUBSCRIPTIONS, 1);
        if (!subscribers.enter()) {
            throw ProblemException.overloaded("there are " + subscribers.max()
                    + " subscribers, and no more are taken (paxos.learner.subscribers-max)");
        }
        try (LogWatch.Follower follower = subscribers.watch().follow(cursor.interest(false, lastInstance()));
                ReaderBudget.Hold hold = request.openHold(subscribers.budget())) {
            TokenWatch watch = TokenWatch.start(request.caller(), () -> {
                hasTokenEnded = true;
                follower.release();
            }, request.exchange()::abort);
            try {
                write(follower, hold);
            } catch (ProblemException refusal) {
                // A learner that has just been restored learns the name of its log only while the stream waits.
                if (out == null) {
                    throw refusal;
                }
                writeProblem(refusal);
            } finally {
                watch.close();
            }
        } finally {
            subscribers.leave();
        }
    }

    private long lastInstance() {
        return Math.min(lastAtStart, cursor.lastInstance());
    }

    private void requireToken() {
        if (hasTokenEnded) {
            throw TokenWatch.problem();
        }
    }

    private void write(LogWatch.Follower follower, ReaderBudget.Hold hold) throws IOException, InterruptedException {
        copy(hold);
        String end = null;
        long quietNanosMax = follower.spread(idleNanos);
        while (left > 0 && cursor.position().instance() <= lastInstance() && end == null) {
            requireToken();
            // Instances without a wanted value may wake the reader all the time, so only the clock can tell.
            if (System.nanoTime() - writtenNanos >= quietNanosMax) {
                out().write('\n');
                out().flush();
                writtenNanos = System.nanoTime();
            }
            if (cursor.position().instance() <= log.last()) {
                LogWatch.letOthersRead();
            } else {
                out().flush();
                boolean hasMore = cursor.await(follower, writtenNanos + quietNanosMax - System.nanoTime());
                cursor.requireSameLog();
                end = ended(follower);
                if (end == null) {
                    cursor.fence().admitDelivered();
                }
                requireToken();
                String paused = log.availability().paused();
                if (!hasMore && end == null && paused != null) {
                    writeProblem(log.availability().lacksRoom()
                            ? new ProblemException(INSUFFICIENT_STORAGE, ProblemType.NO_ROOM, paused)
                            : ProblemException.unavailable(paused));
                    return;
                }
            }
            try {
                copy(hold);
            } catch (PositionGoneException e) {
                writeProblem(ReadProblems.gone(e));
                return;
            } catch (RecordDamagedException e) {
                writeProblem(ReadProblems.damaged(e));
                return;
            }
        }
        if (end != null) {
            writeProblem(ProblemException.unavailable(ProblemType.STOPPED, end));
        }
        out().flush();
    }

    /** Reads on and then writes the lines, unless there is no memory for now. */
    private void copy(ReaderBudget.Hold hold) throws IOException, InterruptedException {
        if (!hold.reserve()) {
            return;
        }
        try {
            cursor.read(VALUES_A_READ, hold.readBytes(), this);
        } finally {
            // The values before a refusal are written too.
            writeLines(hold);
        }
    }

    private void writeLines(ReaderBudget.Hold hold) throws IOException {
        hold.keep(heldBytes);
        for (Line line = lines.poll(); line != null; line = lines.poll()) {
            if (!line.continuesAppend) {
                requireToken();
            }
            out().write(line.json);
            out().write('\n');
            writtenNanos = System.nanoTime();
        }
        heldBytes = 0;
        hold.release();
    }

    private @Nullable String ended(LogWatch.Follower follower) {
        String stopped = log.availability().stopped();
        return stopped != null ? stopped : follower.isReleased() ? "this learner stops" : null;
    }

    private OutputStream out() throws IOException {
        if (out == null) {
            if (!cursor.isComplete()) {
                request.exchange().setHeader(ReadParameters.COMPLETE_HEADER, "false");
            }
            if (cursor.hasOtherTimes()) {
                request.exchange().setHeader(ReadParameters.OTHER_TIMES_HEADER, "true");
            }
            out = request.begin(HttpURLConnection.HTTP_OK, MEDIA_TYPE, Exchange.UNKNOWN_LENGTH);
        }
        return out;
    }

    @Override
    protected boolean wants(long instance) {
        cursor.requireSameLog();
        return (left > 0 || isInAppend) && instance <= lastAtStart;
    }

    @Override
    protected String logId() {
        return log.logId().toString();
    }

    @Override
    protected void take(DeliveredValue value, boolean hasMore) {
        // A filter may have left out the rest of an append, so the next value need not belong to it.
        if (left <= 0 && (takenNumber != value.number() || !value.session().equals(takenSession))) {
            isInAppend = false;
            return;
        }
        byte[] json = RecordJson.text(value).getBytes(StandardCharsets.UTF_8);
        lines.add(new Line(json, isInAppend));
        heldBytes += json.length;
        takenSession = value.session();
        takenNumber = value.number();
        left--;
        isInAppend = hasMore;
    }

    private void writeProblem(ProblemException problem) throws IOException {
        OutputStream to = out();
        to.write(RecordJson.bytes(Map.of("problem", problem.members())));
        to.write('\n');
        to.flush();
    }
}
