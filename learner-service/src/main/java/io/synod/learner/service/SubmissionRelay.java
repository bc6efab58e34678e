package io.synod.learner.service;

import io.synod.cluster.ServiceCalls;
import io.synod.node.api.IdempotencyKeyHeader;
import io.synod.node.api.SubmitApi;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link SubmitApi#VALUE} and {@link SubmitApi#APPEND} at a learner, so that an application need know only one
 * address. The relay hands the call to the first client-service of {@code paxos.learner.client-services} that it can
 * reach, and hands the answer back. The body is passed on as it comes, and is kept nowhere. Thread-safe.
 */
final class SubmissionRelay {

    /** This is longer than a client-service waits for an outcome. */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);

    private final Supplier<List<PeerAddress>> services;
    private final ServiceCalls calls;

    /**
     * @param services tells where client-services answer at present
     * @param calls calls them with this learner's token, since this learner has checked the submitter's
     */
    SubmissionRelay(Supplier<List<PeerAddress>> services, ServiceCalls calls) {
        this.services = services;
        this.calls = calls;
    }

    /** The query has the value's streams and headers. */
    void submit(Request request) throws IOException, InterruptedException {
        String query = request.rawQuery();
        URI target;
        try {
            target = new URI(SubmitApi.VALUE.path() + (query == null ? "" : "?" + query));
        } catch (URISyntaxException e) {
            throw ProblemException.badRequest("the query cannot be read: " + e.getReason() + ". Nothing is submitted.");
        }
        handOn(request, target);
    }

    void append(Request request) throws IOException, InterruptedException {
        handOn(request, URI.create(SubmitApi.APPEND.path()));
    }

    private void handOn(Request request, URI target) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = ask(request, target, IdempotencyKeyHeader.of(request.exchange()));
        // The submitter cannot mend a refusal of this learner's own token.
        if (answer.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                || answer.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw notSubmitted("the client-service at " + answer.uri().getAuthority() + " answers "
                    + answer.statusCode() + " to this learner: its token (paxos.security.http-token-file) must be one"
                    + " of the role submitter there");
        }
        for (String name : List.of("Content-Type", "Retry-After")) {
            answer.headers().firstValue(name).ifPresent(value -> request.exchange().setHeader(name, value));
        }
        request.exchange().begin(answer.statusCode(), answer.body().length).write(answer.body());
    }

    private HttpResponse<byte[]> ask(Request request, URI target, @Nullable String key) throws InterruptedException {
        List<PeerAddress> present = services.get();
        if (present.isEmpty()) {
            throw notSubmitted("this learner knows no client-service: submit at one, or name it in"
                    + " paxos.learner.client-services");
        }
        List<String> silent = new ArrayList<>();
        for (PeerAddress service : present) {
            try {
                return calls.client().send(forward(request, service, target, key),
                        HttpResponse.BodyHandlers.ofByteArray());
            } catch (ConnectException | HttpConnectTimeoutException e) {
                silent.add(service + " does not answer");
            } catch (IOException e) {
                throw new ProblemException(HttpURLConnection.HTTP_GATEWAY_TIMEOUT, ProblemType.UNKNOWN,
                        "the client-service at " + service + " gave no answer (" + e.getMessage()
                                + "); the value may be decided")
                        .with("session", null).with("number", null);
            }
        }
        throw notSubmitted("no client-service can be reached: " + String.join(", ", silent));
    }

    private HttpRequest forward(Request request, PeerAddress service, URI target, @Nullable String key)
            throws IOException {
        InputStream given = request.body();
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofInputStream(() -> given);
        long bytes = request.exchange().requestBytes();
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(calls.scheme() + "://" + service + target))
                .timeout(ANSWER_MAX)
                .POST(bytes < 0 ? body : bytes == 0 ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.fromPublisher(body, bytes));
        calls.authorize(builder);
        return key == null ? builder.build() : builder.header(IdempotencyKeyHeader.NAME, key).build();
    }

    private static ProblemException notSubmitted(String detail) {
        return ProblemException.unavailable(ProblemType.NOT_SUBMITTED, detail).with("reason", "NO_CLIENT_SERVICE");
    }
}
