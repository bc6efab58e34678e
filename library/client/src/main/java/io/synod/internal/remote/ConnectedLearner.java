package io.synod.internal.remote;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ProblemDetails;
import io.synod.cluster.http.ServiceCalls;
import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.CalledLearner;
import io.synod.internal.read.learner.Disconnection;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LogEnd;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Whichever learner a connection leads to at the moment. To the rest of the library it is the only learner. */
public final class ConnectedLearner extends CalledLearner {

    /** A reader's poll must return in time, so a subscription waits only briefly for a line, and is tried again. */
    private static final long LINE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    /** With these close codes a learner says that it lacks what follows: another log, dropped, or damaged. */
    private static final Set<Integer> LACKS = Set.of(4_409, 4_410, 4_500);
    private static final int TOO_MANY_REQUESTS = 429;

    private final RemoteConnection connection;
    private final ChannelEndpoint calls;

    public ConnectedLearner(RemoteConnection connection) {
        super(new ChannelEndpoint(connection));
        this.connection = connection;
        this.calls = new ChannelEndpoint(connection);
    }

    @Override
    public LearnerCalls.Subscription subscribe(Map<String, String> query) throws IOException, InterruptedException {
        CallHead request = new CallHead("GET /peer/subscription?" + encode(query), 0, Map.of());
        Disconnection refusal;
        String problemType = null;
        try {
            Line line = connection.awaitLine(System.nanoTime() + LINE_NANOS_MAX);
            ChannelEndpoint.Begun begun =
                    ChannelEndpoint.begin(line, request, Endpoint.Body.NONE, ANSWER_MAX.toNanos());
            if (begun.status() == HttpURLConnection.HTTP_OK) {
                return new Frames(line, begun.channel(), request.line());
            }
            try (begun) {
                Endpoint.Reply reply = begun.read(null);
                problemType = ProblemDetails.parse(reply.body()).type();
                refusal = new Disconnection(calls.movesOn(line, request, reply) ? Disconnection.BROKEN : reply.status(),
                        this + ": " + HttpStreamCalls.refusal(reply.status(), reply.body()));
            }
            if (refusal.code() == HttpURLConnection.HTTP_UNAVAILABLE) {
                connection.onNoPlace(line, refusal.reason());
            } else if (refusal.code() == TOO_MANY_REQUESTS) {
                connection.onTooManyReaders(refusal.reason());
            }
        } catch (IOException e) {
            refusal = new Disconnection(Disconnection.BROKEN, StreamCalls.why(e));
        }
        throw new NotOpenedException(refusal, problemType);
    }

    @Override
    protected ServiceCalls.Answer callOnce(String path, @Nullable String json, Duration wait)
            throws IOException, InterruptedException {
        return calls.callOnce(path, json, wait);
    }

    @Override
    public LearnerCalls.Subscription subscribeTo(String object, Map<String, String> query)
            throws IOException, InterruptedException {
        Map<String, String> filtered = new LinkedHashMap<>(query);
        filtered.put("object", object);
        return subscribe(filtered);
    }

    private final class Frames implements Pushed {

        private final Line line;
        private final Channel channel;
        private final String request;

        Frames(Line line, Channel channel, String request) {
            this.request = request;
            this.line = line;
            this.channel = channel;
        }

        @Override
        public @Nullable Object take(long nanos) throws InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            try {
                return channel.take(nanos);
            } catch (ChannelEndedException e) {
                String why = StreamCalls.why(e);
                boolean movesOn = LACKS.contains(e.code()) && !new Disconnection(e.code(), why).isLoss()
                        && connection.onLack(line, request, why);
                return new Disconnection(movesOn ? Disconnection.BROKEN : e.code(), why);
            }
        }

        @Override
        public boolean rest(Runnable wake) {
            channel.listen(wake);
            return !channel.hasNews();
        }

        @Override
        public void prompt() {
            channel.post(ByteBuffer.allocate(0));
        }

        @Override
        public void close() {
            channel.close(Channel.NORMAL, "closed");
        }
    }

    /** Asks how far the log is, and waits until the learner is that far. */
    ReadIndex readIndex() throws IOException {
        JsonObject position = JsonObject.parse(get("/api/position", Map.of()));
        connection.onLog(position.logId("log"));
        return new ReadIndex(0, position.logId("log"), position.get("instance", Long.class));
    }

    /** A limited token gets no page of the whole log. */
    @Override
    public LogEnd presentEnd() throws IOException {
        ReadIndex present = readIndex();
        return new LogEnd(present.logId(), Math.max(1, present.instance()));
    }

    private LongBuffer numbers(String path, Map<String, String> query, int count) throws IOException {
        LongBuffer numbers = ByteBuffer.wrap(get(path, query)).asLongBuffer();
        if (numbers.remaining() < count) {
            throw new IOException("its answer is cut short");
        }
        return numbers;
    }

    @Override
    public LogEnd end() throws IOException {
        LongBuffer extent = numbers("/peer/extent", Map.of(), 3);
        return new LogEnd(new LogId(extent.get(0)), extent.get(2));
    }

    @Override
    public long firstInstance() throws IOException {
        return numbers("/peer/extent", Map.of(), 3).get(1);
    }

    /** The learner first fetches what the other learners have (rule O2). */
    @Override
    public Newest newestSnapshot(String name) throws IOException {
        ByteBuffer answer = ByteBuffer.wrap(get("/peer/newest", Map.of("name", name)));
        if (answer.remaining() < 2 * Long.BYTES) {
            throw new IOException("its answer is cut short");
        }
        long instance = answer.getLong();
        Duration age = Duration.ofMillis(answer.getLong());
        if (answer.hasRemaining()) {
            return new Newest.InDoubt(StandardCharsets.UTF_8.decode(answer).toString());
        }
        return instance > 0 ? new Newest.Has(instance, age)
                : instance == 0 ? new Newest.None() : new Newest.KeepsNothing();
    }

    @Override
    public StreamCalls streams() {
        return new Checks(super.streams());
    }

    /** Turns the library's failures into those that the machine of submissions knows. */
    private record Checks(StreamCalls calls) implements StreamCalls {

        @Override
        public int streamLevel() throws IOException, InterruptedException {
            try {
                return calls.streamLevel();
            } catch (Failure e) {
                throw translated(e);
            }
        }

        @Override
        public AppendFindings check(LogId log, AtomicAppend append)
                throws IOException, InterruptedException, StreamCalls.ImpossibleException {
            try {
                return calls.check(log, append);
            } catch (Failure e) {
                throw translated(e);
            }
        }

        private static IOException translated(Failure why) {
            return why instanceof Failure.Denied ? new StreamCalls.DeniedException(why)
                    : new IOException(why.getMessage(), why);
        }

        @Override
        public String toString() {
            return calls.toString();
        }
    }
}
