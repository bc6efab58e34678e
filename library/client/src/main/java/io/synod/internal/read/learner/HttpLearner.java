package io.synod.internal.read.learner;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpEndpoint;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.Failure;
import io.synod.read.LogEnd;
import io.synod.read.ReadRequest;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A learner in another process, called over HTTP. */
public final class HttpLearner extends CalledLearner {

    private final ServiceCalls calls;
    private final PeerAddress address;
    /** When any subscription has last had a sign of life from this learner. */
    private final AtomicLong heardNanos = new AtomicLong(System.nanoTime());

    HttpLearner(ServiceCalls calls, PeerAddress address) {
        this(calls, address, new HttpEndpoint(calls, address));
    }

    /** @param endpoint makes the calls to that address */
    HttpLearner(ServiceCalls calls, PeerAddress address, Endpoint endpoint) {
        super(endpoint);
        this.calls = calls;
        this.address = address;
    }

    @Override
    public Subscription subscribe(ReadRequest request) throws IOException, InterruptedException {
        return LearnerConnection.open(calls, address, "progress=true&" + queryOf(request.withoutObject()), heardNanos);
    }

    @Override
    public long firstInstance() throws IOException {
        // The problem that says that a position is gone has this member too.
        return JsonObject.parse(localPage("limit=1").body()).get("firstInstance", Long.class);
    }

    @Override
    public LogEnd end() throws IOException {
        JsonObject page = JsonObject.parse(bodyOf(localPage("from=latest&limit=1")));
        return new LogEnd(page.logId("logId"), page.get("lastInstance", Long.class));
    }

    /** Asks for a page of what this learner has, which needs no quorum. */
    private ServiceCalls.Response localPage(String query) throws IOException {
        return endpoint.call("/api/values?" + query + "&linearizable=false", null, ANSWER_MAX);
    }

    @Override
    public Newest newestSnapshot(String name) throws IOException, InterruptedException {
        Endpoint.Reply response =
                endpoint.send("HEAD", pathOf(name, "latest"), Map.of(), Endpoint.Body.NONE, ANSWER_MAX);
        return switch (response.status()) {
            case HttpURLConnection.HTTP_OK -> new Newest.Has(instanceOf(response),
                    Duration.between(time(response, "Last-Modified"), time(response, "Date")));
            case HttpURLConnection.HTTP_NOT_FOUND -> new Newest.None();
            case HttpURLConnection.HTTP_CONFLICT -> new Newest.KeepsNothing();
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN -> throw new Failure(
                    address + " gives no snapshots, because the token of the cluster "
                            + "file (synod.token-file) is missing or was refused");
            default -> throw refusalOf(response.status(), response.body());
        };
    }

    private static long instanceOf(Endpoint.Reply response) throws IOException {
        try {
            return Long.parseLong(response.headers().apply("Synod-Instance"));
        } catch (NumberFormatException e) {
            throw new IOException("its response names no instance", e);
        }
    }

    private static Instant time(Endpoint.Reply response, String header) throws IOException {
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(response.headers().apply(header), Instant::from);
        } catch (DateTimeParseException e) {
            throw new IOException(header + ": " + e.getMessage(), e);
        }
    }

    /** A learner stays the same through a change of members. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HttpLearner learner && address.equals(learner.address) && calls.equals(learner.calls);
    }

    @Override
    public int hashCode() {
        return address.hashCode();
    }
}
