package io.synod.service.replica;

import io.synod.cluster.http.ServiceCalls;
import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.ChannelInput;
import io.synod.connection.Multiplexer;
import io.synod.connection.SessionMessages;
import io.synod.internal.read.learner.ClientWebSocket;
import io.synod.internal.read.learner.WebSocketHandshake;
import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.service.replica.GuardedReplica.Answer;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connection whose channels a test fills by hand, with no library between. */
final class RawConnection implements AutoCloseable, Multiplexer.End {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Multiplexer channels = new Multiplexer(this);
    private final ClientWebSocket socket;
    private final Future<Boolean> reading;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    RawConnection(int port, String token) throws IOException, InterruptedException {
        socket = WebSocketHandshake.open(WebSocketHandshake.Dialer.TCP, ServiceCalls.plain(),
                new PeerAddress("127.0.0.1", port), new WebSocketHandshake.Request(Multiplexer.PATH,
                        List.of(Multiplexer.PROTOCOL), "Bearer " + GuardedReplica.secretOf(token), 20_000));
        var _ = threads.submit(() -> {
            channels.write(message -> socket.sendBinary(message, 0x12345678));
            return true;
        });
        reading = threads.submit(() -> {
            while (channels.isOpen()) {
                ByteBuffer message = socket.receive(WAIT_NANOS);
                var _ = socket.pollBytesReceived();
                if (message != null) {
                    channels.receive(message);
                }
            }
            return true;
        });
    }

    /** Makes a call. The body of a subscription is its first frame. */
    Answer send(String line, String body, String... headers) throws IOException, InterruptedException {
        // The connection's own token must count, whatever a call claims.
        Map<String, String> named =
                new HashMap<>(Map.of("Authorization", "Bearer " + GuardedReplica.secretOf(GuardedReplica.OPS)));
        for (int i = 0; i < headers.length; i += 2) {
            named.put(headers[i], headers[i + 1]);
        }
        Channel channel = channels.open(Channel.Kind.CALL, new CallHead(line, body.length(), named).toMessage());
        channel.post(StandardCharsets.ISO_8859_1.encode(body));
        CallHead head = CallHead.take(channel, WAIT_NANOS);
        ByteBuffer answer = line.contains("/peer/subscription") ? Objects.requireNonNull(channel.take(WAIT_NANOS))
                : ByteBuffer.wrap(new ChannelInput(channel, head.bodyBytes(), WAIT_NANOS).readAllBytes());
        return new Answer(Integer.parseInt(head.line()), StandardCharsets.ISO_8859_1.decode(answer).toString());
    }

    /** Shows a token as the connection's next, and returns the status of the answer. */
    int renew(String token) throws IOException, InterruptedException {
        String header = "Bearer " + GuardedReplica.secretOf(token);
        return send("POST " + Multiplexer.RENEWAL_PATH, "", "Authorization", header).status();
    }

    /** Begins a GET, and returns the channel with its body. */
    Channel begin(String target, Map<String, String> headers) throws IOException, InterruptedException {
        Channel channel = channels.open(Channel.Kind.CALL, new CallHead("GET " + target, 0, headers).toMessage());
        var _ = CallHead.take(channel, WAIT_NANOS);
        return channel;
    }

    /** Returns whether the learner has closed the WebSocket. */
    boolean hasEnded() {
        return reading.isDone();
    }

    /** Sends one value in a new session, and returns the first thing that the learner says about it. */
    SessionReport.Event submit(Bytes value, @Nullable String key) throws IOException, InterruptedException {
        Channel channel = channels.open(Channel.Kind.SESSION,
                SessionMessages
                        .write(new SessionClaim(new Digest(System.nanoTime(), 1), LogId.UNKNOWN, null, 0, 0, false)));
        SessionId session = ((SessionReport.Opened) nextEvent(channel)).session();
        EntryWriter entry = new EntryWriter(1_000);
        channel.post((key == null ? entry.beginValues(session, 1).value(value).endValues()
                : entry.keyedValue(session, 1, Bytes.ofUtf8(key), value)).take().buffer());
        SessionReport.Event event = nextEvent(channel);
        channel.close(Channel.NORMAL, "");
        return event;
    }

    private static SessionReport.Event nextEvent(Channel channel) throws IOException, InterruptedException {
        SessionReport report = SessionMessages.readReport(Objects.requireNonNull(channel.take(WAIT_NANOS)));
        return report.events().isEmpty() ? nextEvent(channel) : report.events().getFirst();
    }

    @Override
    public ByteBuffer heartbeat() {
        return ByteBuffer.allocate(0);
    }

    @Override
    public void onHeartbeat(ByteBuffer payload) {}

    @Override
    public void onOpened(Channel channel, Channel.Kind kind) throws ProtocolException {
        throw new ProtocolException("a learner opens no channel");
    }

    @Override
    public void close() {
        channels.end("over");
        socket.close();
        threads.close();
    }
}
