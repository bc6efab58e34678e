package io.synod.internal.remote;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ServiceCalls;
import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.internal.Failure;
import io.synod.internal.read.learner.CalledLearner;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault.Kind;
import io.synod.learner.output.ReadIndex;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.read.LogEnd;
import io.synod.read.ReadRequest;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Whichever learner a connection leads to at the moment. To the rest of the library it is the only learner. */
public final class ConnectedLearner extends CalledLearner {

    /** A reader's poll must return in time, so a subscription waits only briefly for a socket, and is tried again. */
    private static final long SOCKET_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    /** A learner that ends a subscription so lacks what follows. */
    private static final Set<Kind> LACKS = Set.of(Kind.CONFLICT, Kind.GONE, Kind.DAMAGED);

    private final RemoteConnection connection;
    private final ChannelEndpoint calls;

    public ConnectedLearner(RemoteConnection connection) {
        super(new ChannelEndpoint(connection));
        this.connection = connection;
        this.calls = new ChannelEndpoint(connection);
    }

    @Override
    public LearnerCalls.Subscription subscribe(ReadRequest read) throws IOException, InterruptedException {
        CallHead request = new CallHead("GET /peer/subscription?progress=true&" + queryOf(read), 0, Map.of());
        LearnerException refusal;
        try {
            LearnerSocket socket = connection.awaitSocket(System.nanoTime() + SOCKET_NANOS_MAX);
            ChannelEndpoint.Begun begun =
                    ChannelEndpoint.begin(socket, request, Endpoint.Body.NONE, ANSWER_MAX.toNanos());
            if (begun.status() == HttpURLConnection.HTTP_OK) {
                return new Frames(socket, begun.channel(), request.line());
            }
            try (begun) {
                Endpoint.Reply reply = begun.read(null);
                refusal = refusalOf(reply.status(), reply.body());
                refusal = calls.movesOn(socket, request, reply) ? LearnerException.broken(refusal.reason()) : refusal;
            }
            if (refusal.kind() == Kind.UNAVAILABLE) {
                connection.onNoPlace(socket, refusal.reason());
            } else if (refusal.kind() == Kind.BUSY) {
                connection.onTooManyReaders(refusal.reason());
            }
        } catch (IOException e) {
            refusal = LearnerException.broken(StreamCalls.why(e));
        }
        throw refusal;
    }

    @Override
    protected ServiceCalls.Response callOnce(String path, @Nullable String json, Duration wait)
            throws IOException, InterruptedException {
        return calls.callOnce(path, json, wait);
    }

    private final class Frames implements Pushed {

        private final LearnerSocket socket;
        private final Channel channel;
        private final String request;

        Frames(LearnerSocket socket, Channel channel, String request) {
            this.request = request;
            this.socket = socket;
            this.channel = channel;
        }

        @Override
        public @Nullable ByteBuffer take(long nanos) throws LearnerException, InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            try {
                return channel.take(nanos);
            } catch (ChannelEndedException e) {
                LearnerException end = new LearnerException(e.code(), StreamCalls.why(e));
                boolean movesOn = LACKS.contains(end.kind()) && connection.onLack(socket, request, end.reason());
                throw movesOn ? LearnerException.broken(end.reason()) : end;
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
        JsonObject position = JsonObject.parse(get("/api/position"));
        connection.onLog(position.logId("log"));
        return new ReadIndex(0, position.logId("log"), position.get("instance", Long.class));
    }

    /** A limited token gets no page of the whole log. */
    @Override
    public LogEnd presentEnd() throws IOException {
        ReadIndex present = readIndex();
        return new LogEnd(present.logId(), Math.max(1, present.instance()));
    }

    private ByteBuffer numbers(String target, int count) throws IOException {
        byte[] answer = get(target);
        return whole(answer.length < count * Long.BYTES ? null : ByteBuffer.wrap(answer));
    }

    @Override
    public LogEnd end() throws IOException {
        LongBuffer extent = numbers("/peer/extent", 3).asLongBuffer();
        return new LogEnd(new LogId(extent.get(0)), extent.get(2));
    }

    @Override
    public long firstInstance() throws IOException {
        return numbers("/peer/extent", 3).asLongBuffer().get(1);
    }

    /** The learner first fetches what the other learners have (rule O2). */
    @Override
    public Newest newestSnapshot(String name) throws IOException {
        ByteBuffer answer = numbers("/peer/newest?name=" + encode(name), 2);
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
