package io.synod.internal.remote;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpEndpoint;
import io.synod.cluster.http.ServiceCalls;
import io.synod.connection.CallHead;
import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.connection.ChannelInput;
import io.synod.connection.Multiplexer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A GET on the socket of a {@link PooledEndpoint}. It is made again by HTTP if the socket breaks or its token is
 * refused.
 */
final class PooledRequest implements Endpoint.Pending {

    private static final String OK = Integer.toString(HttpURLConnection.HTTP_OK);

    private final Channel channel;
    private final HttpEndpoint http;
    private final String path;
    private @Nullable CallHead head;
    private @Nullable IOException failure;
    private volatile boolean isAwaited;

    PooledRequest(LearnerSocket socket, HttpEndpoint http, String path) {
        this.channel = socket.open(Channel.Kind.CALL, new CallHead("GET " + path, 0, Map.of()).toMessage());
        this.http = http;
        this.path = path;
    }

    /** The token's file may have another token by now than the socket has shown. */
    static boolean refusesToken(int status) {
        return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
    }

    @Override
    public boolean await(long nanos) throws InterruptedException {
        try {
            ByteBuffer message = channel.take(nanos);
            head = message == null ? null : CallHead.read(message);
        } catch (IOException e) {
            failure = e;
        }
        // A small body is one message.
        return head != null && head.line().equals(OK) && head.bodyBytes() <= Multiplexer.MESSAGE_BYTES_MAX / 2
                && channel.hasNews();
    }

    @Override
    public ServiceCalls.Response answer(Duration wait) throws IOException {
        isAwaited = true;
        try {
            ServiceCalls.Response response = readRest(wait.toNanos());
            channel.closeLazily();
            if (!refusesToken(response.status())) {
                return response;
            }
        } catch (ChannelEndedException ignored) {
            // HTTP may still get a response, and otherwise says why there is none.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a response");
        } finally {
            channel.close(Channel.NORMAL, "");
        }
        return http.call(path, null, wait);
    }

    private ServiceCalls.Response readRest(long waitNanos) throws IOException, InterruptedException {
        if (failure != null) {
            throw failure;
        }
        CallHead begun = head == null ? CallHead.take(channel, waitNanos) : head;
        ByteArrayOutputStream body = new ByteArrayOutputStream(Math.clamp(begun.bodyBytes(), 0, 2 << 20));
        new ChannelInput(channel, begun.bodyBytes(), waitNanos).transferTo(body);
        return new ServiceCalls.Response(Integer.parseInt(begun.line()), body.toByteArray());
    }

    @Override
    public void close() {
        if (!isAwaited) {
            channel.close(Channel.NORMAL, "");
        }
    }
}
