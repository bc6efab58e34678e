package io.synod.cluster.http;

import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A service that gets an HTTP request of its own for each call. */
public record HttpEndpoint(ServiceCalls calls, PeerAddress address) implements Endpoint {

    @Override
    public ServiceCalls.Response call(String path, @Nullable String json, Duration wait) throws IOException {
        return calls.call(address, path, json, wait);
    }

    @Override
    public Reply send(String method, String path, Map<String, String> headers, Body body, Duration wait)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path)).timeout(wait).method(method,
                body.bytes() == 0 ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers
                                .fromPublisher(HttpRequest.BodyPublishers.ofInputStream(body.source()), body.bytes()));
        headers.forEach(request::header);
        HttpResponse<byte[]> response =
                calls.client().send(calls.authorize(request).build(), HttpResponse.BodyHandlers.ofByteArray());
        return new Reply(response.statusCode(), name -> response.headers().firstValue(name).orElse(""),
                response.body());
    }

    @Override
    public Reply download(String path, OutputStream into, Duration wait) throws IOException {
        // Unlike the JDK's newer client, a connection limits each wait for more of the response.
        HttpURLConnection connection = calls.open(address, path, wait);
        int status = connection.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            connection.disconnect();
            return new Reply(status, name -> "", new byte[0]);
        }
        try (InputStream body = connection.getInputStream()) {
            if (body.transferTo(into) < connection.getContentLengthLong()) {
                throw new IOException(address + " has sent only a part of its response");
            }
        }
        return new Reply(status, name -> Objects.requireNonNullElse(connection.getHeaderField(name), ""), new byte[0]);
    }

    @Override
    public URI uri(String path) {
        return URI.create(calls.scheme() + "://" + address + path);
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
