package io.synod.embedded.internal.http;

import io.synod.node.http.Call;
import io.synod.node.http.Exchange;
import io.synod.node.http.HttpDates;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A request and its response on a connection of the member's port. One thread uses it. */
final class SocketExchange implements Exchange {

    private static final byte[] LINE_END = {'\r', '\n'};
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final long STRANGER_WRITE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final Connection connection;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private RequestHead head = new RequestHead("", "", "", Map.of(), false);
    private InputStream body = InputStream.nullInputStream();
    /** The status of the response, once it has begun. */
    private int status;
    private boolean chunked;

    SocketExchange(Connection connection) {
        this.connection = connection;
        headers.put("Connection", "close");
    }

    /** Reads the head of the request, or throws what {@link RequestHead#read} and {@link RequestBody} throw. */
    void readHead() throws IOException {
        head = RequestHead.read(connection.in());
        connection.headWasRead();
        body = new RequestBody(head, connection.in());
    }

    @Override
    public String method() {
        return head.method();
    }

    @Override
    public String path() {
        return head.path();
    }

    @Override
    public String source() {
        return connection.source();
    }

    @Override
    public String host() {
        return Objects.requireNonNullElse(head.header("Host"), "").replaceFirst(":[0-9]*$", "");
    }

    /** The values of a repeated header come as one, with commas between them. */
    @Override
    public List<String> requestHeaders(String name) {
        String values = head.header(name);
        return values == null ? List.of() : List.of(values);
    }

    /** {@link RequestBody} refuses a length that is no number. */
    @Override
    public long requestBytes() {
        String length = head.header("Content-Length");
        return length != null && length.matches("[0-9]{1,18}") ? Long.parseLong(length) : UNKNOWN_LENGTH;
    }

    @Override
    public void abort() {
        connection.abort();
    }

    Connection connection() {
        return connection;
    }

    /** Returns the body of the request, and tells a caller that waits for it to send it. */
    @Override
    public InputStream requestBody() throws IOException {
        if ("100-continue".equalsIgnoreCase(head.header("Expect"))) {
            write("HTTP/1.1 100 Continue\r\n\r\n");
            connection.out().flush();
        }
        return body;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String target() {
        return head.target();
    }

    @Override
    public @Nullable String requestHeader(String name) {
        return head.header(name);
    }

    @Override
    public void setHeader(String name, String value) {
        headers.put(name, value.replaceAll("[^ -~]", "?"));
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public OutputStream begin(int newStatus, long length) throws IOException {
        if (length == UNKNOWN_LENGTH && head.isVersion10()) {
            // The end of the connection ends the body, so only a reset can say that the body breaks off.
            connection.resetOnAbort(true);
            return new FilterOutputStream(writeHead(newStatus)) {
                @Override
                public void write(byte[] bytes, int from, int count) throws IOException {
                    out.write(bytes, from, count);
                }

                @Override
                public void close() {
                    // The port ends the connection, once it knows whether the response is whole.
                }
            };
        }
        if (length == UNKNOWN_LENGTH) {
            headers.put("Transfer-Encoding", "chunked");
            chunked = !isHead();
            return inChunks(writeHead(newStatus));
        }
        if (newStatus != HttpURLConnection.HTTP_NO_CONTENT && newStatus != HttpURLConnection.HTTP_NOT_MODIFIED) {
            headers.put("Content-Length", Long.toString(length));
        }
        return writeHead(newStatus);
    }

    /** Only {@link #finish} writes the last chunk, so a caller sees when the body breaks off. */
    private static OutputStream inChunks(OutputStream out) {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (length > 0) {
                    out.write((Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
                    out.write(bytes, from, length);
                    out.write(LINE_END);
                }
            }

            @Override
            public void flush() throws IOException {
                out.flush();
            }
        };
    }

    /** A member has nothing beside the calls of the table. */
    @Override
    public void passOn(Request request) {
        Call call = request.call();
        String why = call == null ? null : call.whyNotEmbedded();
        throw ProblemException.notFound(ProblemType.NOT_FOUND, "an embedded member has no " + method() + " of " + path()
                + "; " + Objects.requireNonNullElse(why, "it serves other members, the library and the command line"));
    }

    @Override
    public void distrust() {
        connection.limitWrites(STRANGER_WRITE_NANOS_MAX);
    }

    /** Makes the connection one of another protocol. */
    void upgrade(String protocol) throws IOException {
        headers.put("Upgrade", protocol);
        headers.put("Connection", "Upgrade");
        writeHead(SWITCHING_PROTOCOLS).flush();
    }

    /** Completes a response that was written without a failure. */
    void finish() throws IOException {
        if (chunked) {
            write("0\r\n\r\n");
        } else if (head.isVersion10()) {
            connection.out().flush();
            connection.resetOnAbort(false);
        }
    }

    private OutputStream writeHead(int newStatus) throws IOException {
        status = newStatus;
        headers.putIfAbsent("Date", HttpDates.format(System.currentTimeMillis()));
        StringBuilder text = new StringBuilder("HTTP/1.1 " + newStatus + " \r\n");
        headers.forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
        write(text + "\r\n");
        return isHead() ? OutputStream.nullOutputStream() : connection.out();
    }

    private boolean isHead() {
        return head.method().equals("HEAD");
    }

    private void write(String text) throws IOException {
        connection.out().write(text.getBytes(StandardCharsets.US_ASCII));
    }
}
