package io.synod.node.connection;

import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.ChannelInput;
import io.synod.connection.ChannelOutput;
import io.synod.connection.Multiplexer;
import io.synod.learner.output.ReadIndex;
import io.synod.node.access.Caller;
import io.synod.node.http.Exchange;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request and its answer in a channel, so that the table of calls and its guard serve connections too. */
public final class ChannelExchange implements Exchange {

    private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** A request has no fragment. A learner that forwards a call would drop what follows its sign, after the check. */
    private static final Pattern LINE = Pattern.compile("[A-Z]{1,10} /[!\"$-~]*");

    private final Multiplexer connection;
    private final Channel channel;
    private final Connections.Handshake handshake;
    private final ConnectionToken token;
    private final CallHead head;
    private final String method;
    private final String target;
    private final InputStream body;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String path;
    private final @Nullable ReadIndex readIndex;
    private int status;
    private @Nullable ChannelOutput answer;
    private long answerBytes;
    private boolean isHandedOver;

    private ChannelExchange(Multiplexer connection, Channel channel, Connections.Handshake handshake, CallHead head,
            @Nullable ReadIndex readIndex, ConnectionToken token) {
        this.token = token;
        this.connection = connection;
        this.readIndex = readIndex;
        this.channel = channel;
        this.handshake = handshake;
        this.head = head;
        this.method = head.method();
        this.target = head.target();
        this.path = head.path();
        this.body = new ChannelInput(channel, head.bodyBytes(), SILENCE_NANOS_MAX);
    }

    /** Waits for the head of a request. */
    static ChannelExchange read(Multiplexer connection, CallQueue.ReadyCall call, Connections.Handshake handshake,
            ConnectionToken token) throws IOException, InterruptedException {
        CallHead head = call.head() == null ? CallHead.take(call.channel(), SILENCE_NANOS_MAX) : call.head();
        if (!LINE.matcher(head.line()).matches() || head.bodyBytes() < 0) {
            throw new ProtocolException("a request needs a method, a path and the length of its body");
        }
        // A call has the rights of its connection, and cannot become a WebSocket itself.
        head.headers().remove("Upgrade");
        if (!isRenewal(head.path())) {
            head.headers().compute("Authorization", (name, own) -> token.authorization());
        }
        return new ChannelExchange(connection, call.channel(), handshake, head, call.readIndex(), token);
    }

    private static boolean isRenewal(String requested) {
        return requested.equals(Multiplexer.RENEWAL_PATH);
    }

    ConnectionToken token() {
        return token;
    }

    @Override
    public Caller adopt(Caller identified) {
        return isRenewal(path) ? identified : identified.validWhile(token::isValid);
    }

    @Override
    public @Nullable ReadIndex readIndex() {
        return readIndex;
    }

    /**
     * Returns the exchange of a call that only a connection can carry.
     *
     * @throws ProblemException if the request has come by plain HTTP
     */
    static ChannelExchange of(Request request) {
        if (request.exchange() instanceof ChannelExchange own) {
            return own;
        }
        throw ProblemException.badRequest("this call is made only within " + Multiplexer.PATH);
    }

    /** Answers with status 200, and leaves the channel open for the caller. */
    Channel handOver() {
        var unused = begin(HttpURLConnection.HTTP_OK, UNKNOWN_LENGTH);
        isHandedOver = true;
        return channel;
    }

    void finish() {
        if (answer != null && answer.written() == answerBytes) {
            channel.closeLazily();
        } else if (!isHandedOver) {
            channel.close(Channel.NORMAL, "");
        }
    }

    @Override
    public String method() {
        return method;
    }

    /** No path that an application calls needs an escape, so the guard and the table see the same characters. */
    @Override
    public String path() {
        return path;
    }

    @Override
    public String target() {
        return target;
    }

    @Override
    public String source() {
        return handshake.source();
    }

    /** Returns the connection, since applications on one host have a connection each. */
    @Override
    public Multiplexer origin() {
        return connection;
    }

    @Override
    public boolean hasOwnConnection() {
        return false;
    }

    /** A library moves at once for this type, and for the status 503 it tries until its deadline. */
    @Override
    public ProblemException sendElsewhere(ProblemException refusal) {
        return refusal.type() != ProblemType.UNAVAILABLE ? refusal
                : ProblemException.unavailable(ProblemType.DAMAGED, String.valueOf(refusal.getMessage())).elsewhere();
    }

    @Override
    public String host() {
        return handshake.host();
    }

    @Override
    public @Nullable String requestHeader(String name) {
        return head.headers().get(name);
    }

    @Override
    public long requestBytes() {
        return head.bodyBytes();
    }

    @Override
    public InputStream requestBody() {
        return body;
    }

    @Override
    public void setHeader(String name, String value) {
        // The other headers are for browsers and caches, and would be most of a small answer.
        if (name.startsWith("Synod-")) {
            headers.put(name, value);
        }
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public OutputStream begin(int newStatus, long length) {
        status = newStatus;
        answerBytes = method.equals("HEAD") ? 0 : length;
        ByteBuffer begun = new CallHead(Integer.toString(status), answerBytes, headers).toMessage();
        ChannelOutput output = new ChannelOutput(channel, SILENCE_NANOS_MAX);
        // A caller that still uploads waits for the channel's end, and so does one that knows no length.
        if (answerBytes > 0 && head.bodyBytes() == 0) {
            channel.cork();
            answer = output;
        }
        channel.post(begun);
        return output;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public void passOn(Request request) {
        throw notCarried();
    }

    /** A proxy or a port of its own may keep applications from the management calls, and a connection must too. */
    boolean isCarried() {
        return target.startsWith("/api/") || target.startsWith("/peer/");
    }

    ProblemException notCarried() {
        return ProblemException.notFound(ProblemType.NOT_FOUND, "a connection carries no such call");
    }
}
