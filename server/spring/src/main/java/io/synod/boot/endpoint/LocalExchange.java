package io.synod.boot.endpoint;

import io.synod.node.http.Exchange;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A request and its response in memory. One thread uses it. */
final class LocalExchange implements Exchange {

    private static final long ANSWER_BYTES_MAX = 16 << 20;

    private final String method;
    private final String path;
    private final String query;
    private final byte[] body;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ByteArrayOutputStream response = new ByteArrayOutputStream();
    private int status;

    LocalExchange(String method, String path, String query, byte[] body) {
        this.method = method;
        this.path = path;
        this.query = query;
        this.body = body;
    }

    byte[] answer() {
        return response.toByteArray();
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public String target() {
        return query.isEmpty() ? path : path + "?" + query;
    }

    @Override
    public String source() {
        return "jmx";
    }

    @Override
    public String host() {
        return "localhost";
    }

    @Override
    public @Nullable String requestHeader(String name) {
        return null;
    }

    @Override
    public long requestBytes() {
        return body.length;
    }

    @Override
    public InputStream requestBody() {
        return new ByteArrayInputStream(body);
    }

    @Override
    public void setHeader(String name, String value) {
        headers.put(name, value);
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public OutputStream begin(int newStatus, long length) {
        if (length > ANSWER_BYTES_MAX) {
            throw ProblemException.badRequest("the response has more than " + ANSWER_BYTES_MAX + " bytes; use HTTP");
        }
        status = newStatus;
        return response;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public void passOn(Request request) {
        throw ProblemException.notFound(ProblemType.NOT_FOUND, "this service has no " + method + " of " + path);
    }
}
