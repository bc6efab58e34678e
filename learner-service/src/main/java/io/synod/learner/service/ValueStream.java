package io.synod.learner.service;

import io.synod.http.ProblemJson;
import io.synod.http.Problems;
import io.synod.learner.log.DeliveredLog;
import io.synod.learner.log.LogPosition;
import io.synod.learner.log.LogWatch;
import io.synod.learner.log.PositionGoneException;
import io.synod.learner.storage.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.node.reading.DeliveredValue;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.ReadProblems;
import io.synod.node.reading.Subscriber;
import io.synod.node.reading.Subscribers;
import io.synod.node.reading.ValueJson;
import io.synod.protocol.SessionId;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * Writes a range of the delivered log, or the log as it grows, as lines of JSON, one a value. It writes on the request's
 * own thread, which waits while the client does not read. What goes wrong before the first line is answered as a problem;
 * afterwards the last line is an object with the member {@code problem}.
 */
final class ValueStream {

    /** What a client accepts that wants a stream. */
    static final String MEDIA_TYPE = "application/x-ndjson";

    private static final int VALUES_A_READ = 1_000;
    private static final long BYTES_A_READ = 1 << 20;
    /** After so long without a value an empty line shows who is still there. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final DeliveredLog log;
    private final Subscribers subscribers;
    private final ValueJson json;
    private final ProblemJson problems;

    ValueStream(DeliveredLog log, Subscribers subscribers, ValueJson json, ProblemJson problems) {
        this.log = log;
        this.subscribers = subscribers;
        this.json = json;
        this.problems = problems;
    }

    /**
     * What is to be written.
     *
     * @param start where to begin
     * @param to the last instance
     * @param limit how many values at most
     * @param follow whether to wait for instances that are not delivered yet
     * @param client the session whose values are wanted, or null for all
     * @param logId names the log that the position is one of; null if the client did not say
     */
    record Range(
            ReadParameters.Start start,
            long to,
            long limit,
            boolean follow,
            @Nullable SessionId client,
            @Nullable String logId) {

        static Range of(ReadParameters given, DeliveredLog log) {
            boolean follow = given.flag("follow");
            // A log that grows faster than it is read would have no end.
            long to = given.number("to", follow ? Long.MAX_VALUE : log.last(), 1, Long.MAX_VALUE);
            return new Range(
                    given.start(log, follow ? "latest" : "earliest"),
                    follow ? to : Math.min(to, log.last()),
                    given.number("limit", Long.MAX_VALUE, 1, Long.MAX_VALUE),
                    follow,
                    given.client(),
                    given.log());
        }
    }

    /**
     * Writes a range.
     *
     * @throws PositionGoneException if it begins before what is retained
     * @throws ProblemException if there is no place for another reader
     */
    void write(Range range, HttpServletResponse response) throws IOException, InterruptedException {
        if (!subscribers.enter()) {
            throw ProblemException.overloaded("there are " + subscribers.max()
                    + " subscribers, and no more are taken (paxos.learner.subscribers-max)");
        }
        try (LogWatch.Follower follower = subscribers.watch().follow(range.client())) {
            new Writer(range, response).write(follower);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            subscribers.leave();
        }
    }

    /** Writes one stream. */
    private final class Writer extends DeliveredValue.Maker {

        private final Range range;
        private final HttpServletResponse response;
        private long left;
        private boolean isInAppend;
        private @Nullable DeliveredValue taken;
        private @Nullable OutputStream out;

        Writer(Range range, HttpServletResponse response) {
            this.range = range;
            this.response = response;
            this.left = range.limit();
        }

        void write(LogWatch.Follower follower) throws IOException, InterruptedException {
            LogPosition position = range.start().read(log, VALUES_A_READ, BYTES_A_READ, this);
            String end = null;
            while (left > 0 && position.instance() <= range.to() && end == null) {
                if (position.instance() <= log.last()) {
                    LogWatch.letOthersRead();
                } else {
                    out().flush();
                    LogPosition more =
                            follower.await(position, log.paused() == null ? IDLE_NANOS : Subscriber.PAUSED_NANOS);
                    end = ended(follower);
                    String paused = log.paused();
                    if (more == null && end == null && paused != null) {
                        writeProblem(Problems.of(HttpStatus.INSUFFICIENT_STORAGE, ProblemType.NO_ROOM, paused));
                        return;
                    }
                    if (more == null && end == null) {
                        out().write('\n');
                    }
                    position = more == null ? position : more;
                }
                try {
                    position = log.read(position, VALUES_A_READ, BYTES_A_READ, range.start().selection(), this);
                } catch (PositionGoneException e) {
                    writeProblem(Problems.of(ReadProblems.gone(e)));
                    return;
                } catch (RecordDamagedException e) {
                    writeProblem(Problems.of(ReadProblems.damaged(e)));
                    return;
                }
            }
            if (end != null) {
                writeProblem(Problems.of(HttpStatus.SERVICE_UNAVAILABLE, ProblemType.STOPPED, end));
            }
            out().flush();
        }

        private @Nullable String ended(LogWatch.Follower follower) {
            String stopped = log.stopped();
            return stopped != null ? stopped : follower.isReleased() ? "this learner stops" : null;
        }

        private OutputStream out() throws IOException {
            OutputStream opened = out;
            if (opened == null) {
                response.setContentType(MEDIA_TYPE);
                opened = response.getOutputStream();
                out = opened;
            }
            return opened;
        }

        @Override
        protected boolean wants(long instance, SessionId session) {
            return (left > 0 || isInAppend) && instance <= range.to()
                    && (range.client() == null || range.client().equals(session));
        }

        @Override
        protected String logId() {
            return log.logId().toString();
        }

        @Override
        protected void take(DeliveredValue value, boolean hasMore) {
            // A filter may have left out the rest of an append, so the next value need not belong to it.
            DeliveredValue before = taken;
            if (left <= 0 && (before == null || before.number() != value.number()
                    || !before.session().equals(value.session()))) {
                isInAppend = false;
                return;
            }
            taken = value;
            left--;
            isInAppend = hasMore;
            try {
                String line = json.write(value);
                OutputStream to = out();
                to.write(line.getBytes(StandardCharsets.UTF_8));
                to.write('\n');
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void writeProblem(ProblemDetail problem) throws IOException {
            OutputStream to = out();
            to.write("{\"problem\":".getBytes(StandardCharsets.UTF_8));
            to.write(problems.write(problem));
            to.write("}\n".getBytes(StandardCharsets.UTF_8));
            to.flush();
        }
    }
}
