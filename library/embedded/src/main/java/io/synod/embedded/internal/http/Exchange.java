package io.synod.embedded.internal.http;

import io.synod.learner.peer.PeerExchange;
import io.synod.node.problem.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A request and its answer. One thread uses it. */
final class Exchange implements PeerExchange {

    private static final byte[] LINE_END = {'\r', '\n'};
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int TOO_MANY_REQUESTS = 429;

    private final Connection connection;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private RequestHead head = new RequestHead("", "", "", Map.of(), Map.of());
    /** The status of the answer, once it has begun. */
    private int status;
    private boolean chunked;
    private @Nullable String what;

    Exchange(Connection connection) {
        this.connection = connection;
        headers.put("Cache-Control", "no-store");
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        headers.put("Connection", "close");
    }

    /** Reads the head of the request, or throws what {@link RequestHead#read} throws. */
    void readHead() throws IOException {
        head = RequestHead.read(connection.in());
        connection.headWasRead();
    }

    RequestHead head() {
        return head;
    }

    Connection connection() {
        return connection;
    }

    /** Returns the body of the request, and tells a caller that waits for it to send it. */
    InputStream requestBody() throws IOException {
        InputStream body = new RequestBody(head, connection.in());
        if ("100-continue".equalsIgnoreCase(head.header("Expect"))) {
            write("HTTP/1.1 100 Continue\r\n\r\n");
            connection.out().flush();
        }
        return body;
    }

    /** Says for the audit log what is asked for. */
    void audit(String text) {
        what = text;
    }

    @Nullable
    String audited() {
        return what;
    }

    /** The status of the answer; 0 before it has begun. */
    int status() {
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

    /** The body goes in chunks, and only {@link #finish} writes the last one, so a caller sees when it breaks off. */
    @Override
    public OutputStream body() throws IOException {
        headers.put("Transfer-Encoding", "chunked");
        OutputStream out = begin(HttpURLConnection.HTTP_OK);
        chunked = !isHead();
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
        };
    }

    /** Begins an answer whose body has so many bytes. */
    OutputStream body(int newStatus, String type, long length) throws IOException {
        headers.put("Content-Type", type);
        headers.put("Content-Length", Long.toString(length));
        return begin(newStatus);
    }

    /** Answers with a body of JSON. */
    void json(int newStatus, byte[] json) throws IOException {
        body(newStatus, "application/json", json.length).write(json);
    }

    void noContent() throws IOException {
        begin(HttpURLConnection.HTTP_NO_CONTENT);
    }

    /** Answers with a problem of RFC 9457. */
    void refuse(ProblemException refusal) throws IOException {
        Map<String, @Nullable Object> problem = new LinkedHashMap<>();
        problem.put("type", refusal.type().uri().toString());
        problem.put("title", refusal.type().title());
        problem.put("status", refusal.status());
        problem.put("detail", refusal.getMessage());
        problem.putAll(refusal.properties());
        if (refusal.status() == TOO_MANY_REQUESTS) {
            headers.put("Retry-After", "1");
        }
        byte[] json = JsonMapper.shared().writeValueAsBytes(problem);
        body(refusal.status(), "application/problem+json", json.length).write(json);
    }

    /** Makes the connection one of another protocol. */
    void upgrade(String protocol) throws IOException {
        headers.put("Upgrade", protocol);
        headers.put("Connection", "Upgrade");
        begin(SWITCHING_PROTOCOLS).flush();
    }

    /** Completes an answer that was written without a failure. */
    void finish() throws IOException {
        if (chunked) {
            write("0\r\n\r\n");
        }
    }

    private OutputStream begin(int newStatus) throws IOException {
        status = newStatus;
        headers.put("Date", date(System.currentTimeMillis()));
        StringBuilder text = new StringBuilder("HTTP/1.1 " + newStatus + " \r\n");
        headers.forEach((name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
        write(text + "\r\n");
        return isHead() ? OutputStream.nullOutputStream() : connection.out();
    }

    private boolean isHead() {
        return head.method().equals("HEAD");
    }

    /** Writes a time as headers have it. */
    static String date(long epochMillis) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.ofEpochMilli(epochMillis).atOffset(ZoneOffset.UTC));
    }

    private void write(String text) throws IOException {
        connection.out().write(text.getBytes(StandardCharsets.US_ASCII));
    }
}
