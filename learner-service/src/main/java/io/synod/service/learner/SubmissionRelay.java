package io.synod.service.learner;

import io.synod.boot.submit.AppendRequest;
import io.synod.boot.submit.PostedWrite;
import io.synod.cluster.http.ServiceCalls;
import io.synod.node.api.IdempotencyKeyHeader;
import io.synod.node.api.SubmitApi;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.sharing.Resource;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.TraceContext;
import io.synod.response.ProblemType;
import io.synod.submission.concurrent.ByteBudget;
import io.synod.submission.concurrent.HedgedCalls;
import io.synod.udp.address.PeerAddress;
import java.io.ByteArrayInputStream;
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
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link SubmitApi#VALUE} and {@link SubmitApi#APPEND} at a learner, so that an application need know only one
 * address. The relay hands the call to the first client-service of {@code paxos.learner.client-services} that
 * answers, and hands the response back. The body is passed on as it comes, and is kept nowhere. Only the body of a
 * limited token is read and checked here first, because the client-service sees nothing but this learner's token.
 *
 * <p>A submission must not go to two services, and a service that hangs still accepts connections. So the relay finds a
 * service that answers by a harmless call, unless it has just done so. Thread-safe.
 */
final class SubmissionRelay {

    /** This is longer than a client-service waits for an outcome. */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);

    private static final String PROBE = "/actuator/health/liveness";
    private static final Duration PROBE_MAX = Duration.ofSeconds(10);
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The bodies of limited tokens take at most this much memory together, or as much as the largest body. */
    private static final int CHECKED_BYTES_MAX = 16 << 20;

    private record Heard(PeerAddress service, long nanos) {}

    private final HedgedCalls probes = new HedgedCalls();
    private volatile @Nullable Heard heard;
    private final Supplier<List<PeerAddress>> services;
    private final ServiceCalls calls;
    private final int valueBytesMax;
    private final ByteBudget budget;

    /**
     * @param services tells where client-services answer at present
     * @param calls calls them with this learner's token, since this learner has checked the submitter's
     * @param valueBytesMax the largest value of a limited token, in bytes
     */
    SubmissionRelay(Supplier<List<PeerAddress>> services, ServiceCalls calls, int valueBytesMax) {
        this.valueBytesMax = valueBytesMax;
        this.budget = new ByteBudget(checkedBytesMax(valueBytesMax));
        this.services = services;
        this.calls = calls;
    }

    static int checkedBytesMax(int valueBytesMax) {
        return Math.max(CHECKED_BYTES_MAX, AppendRequest.jsonBytesMax(valueBytesMax));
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
        if (target.getRawFragment() != null) {
            // The client-service would get only the part before the '#', which is not what this learner has checked.
            throw ProblemException.badRequest("the query has a '#'; write it as %23. Nothing is submitted.");
        }
        handOn(request, target);
    }

    void append(Request request) throws IOException, InterruptedException {
        handOn(request, URI.create(SubmitApi.APPEND.path()));
    }

    private void handOn(Request request, URI target) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = request.rights().isLimited() ? checkAndAsk(request, target)
                : ask(request, target, IdempotencyKeyHeader.of(request.exchange()), request.body());
        // The submitter cannot repair a refusal of this learner's own token.
        if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                || response.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw notSubmitted("the client-service at " + response.uri().getAuthority() + " answers "
                    + response.statusCode() + " to this learner: its token (paxos.security.http-token-file) must be one"
                    + " of the role submitter there, and not limited to prefixes");
        }
        for (String name : List.of("Content-Type", "Retry-After")) {
            response.headers().firstValue(name).ifPresent(value -> request.exchange().setHeader(name, value));
        }
        request.exchange().begin(response.statusCode(), response.body().length).write(response.body());
    }

    private HttpResponse<byte[]> checkAndAsk(Request request, URI target) throws IOException, InterruptedException {
        Bytes given = IdempotencyKeyHeader.key(request.exchange());
        boolean isAppend = target.getPath().equals(SubmitApi.APPEND.path());
        int bytesMax = isAppend ? AppendRequest.jsonBytesMax(valueBytesMax) : valueBytesMax;
        long announced = request.exchange().requestBytes();
        requireAtMost(announced, bytesMax);
        long bytes = announced < 0 ? bytesMax : announced;
        request.take(Resource.BODY_BYTES, bytes);
        if (!budget.tryTake(bytes)) {
            throw ProblemException.overloaded(
                    "Too many bytes of values wait at this learner. It is certainly not submitted; try again later.");
        }
        try {
            byte[] body = request.body().readNBytes(bytesMax + 1);
            requireAtMost(body.length, bytesMax);
            Bytes key = PostedWrite.read(request, isAppend, body, given).key();
            return ask(request, target, key == null ? null : key.utf8(), new ByteArrayInputStream(body));
        } finally {
            budget.give(bytes);
        }
    }

    private static void requireAtMost(long bytes, int bytesMax) {
        if (bytes > bytesMax) {
            throw new ProblemException(HttpURLConnection.HTTP_ENTITY_TOO_LARGE, ProblemType.TOO_LARGE,
                    "The body must have at most " + bytesMax + " bytes (paxos.limits.value-bytes-max).");
        }
    }

    private HttpResponse<byte[]> ask(Request request, URI target, @Nullable String key, InputStream body)
            throws InterruptedException {
        List<PeerAddress> present = services.get();
        if (present.isEmpty()) {
            throw notSubmitted("this learner knows no client-service: submit at one, or name it in"
                    + " paxos.learner.client-services");
        }
        List<String> silent = new ArrayList<>();
        for (PeerAddress service : inOrder(present)) {
            try {
                return calls.client().send(forward(request, service, target, key, body),
                        HttpResponse.BodyHandlers.ofByteArray());
            } catch (ConnectException | HttpConnectTimeoutException e) {
                silent.add(service + " does not answer");
            } catch (IOException e) {
                throw ProblemException.unknown("the client-service at " + service + " gave no answer (" + e.getMessage()
                        + "); the value may be decided")
                        .with("session", null).with("number", null);
            }
        }
        throw notSubmitted("no client-service can be reached: " + String.join(", ", silent));
    }

    /** Returns the services, beginning with one that answers now, if any does. */
    private List<PeerAddress> inOrder(List<PeerAddress> present) throws InterruptedException {
        if (present.size() == 1) {
            return present;
        }
        Heard last = heard;
        if (last == null || System.nanoTime() - last.nanos > FRESH_NANOS) {
            HedgedCalls.Outcome<PeerAddress, ServiceCalls.Response> probed = probes.<PeerAddress,
                    ServiceCalls.Response>first(present, one -> calls.call(one, PROBE, null, PROBE_MAX))
                    .getLast();
            if (!(probed instanceof HedgedCalls.Answered)) {
                return present;
            }
            last = new Heard(probed.node(), System.nanoTime());
            heard = last;
        }
        PeerAddress first = last.service;
        return present.stream().sorted(Comparator.comparing(service -> !service.equals(first))).toList();
    }

    private HttpRequest forward(Request request, PeerAddress service, URI target, @Nullable String key,
            InputStream given) throws IOException {
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofInputStream(() -> given);
        long bytes = request.exchange().requestBytes();
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(calls.scheme() + "://" + service + target))
                .timeout(ANSWER_MAX)
                .POST(bytes < 0 ? body : bytes == 0 ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.fromPublisher(body, bytes));
        calls.authorize(builder);
        String log = target.getPath().equals(SubmitApi.APPEND.path()) ? request.logInHeader() : null;
        if (log != null) {
            builder.header(Request.LOG_HEADER, log);
        }
        TraceContext trace = PostedWrite.traceOf(request);
        if (trace != null) {
            trace.headers().forEach(builder::header);
        }
        return key == null ? builder.build() : builder.header(IdempotencyKeyHeader.NAME, key).build();
    }

    private static ProblemException notSubmitted(String detail) {
        return ProblemException.unavailable(ProblemType.NOT_SUBMITTED, detail).with("reason", "NO_CLIENT_SERVICE");
    }
}
