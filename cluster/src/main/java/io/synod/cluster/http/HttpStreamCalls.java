package io.synod.cluster.http;

import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.EnvelopePage;
import io.synod.protocol.stream.AppendFindings;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyFindings;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Asks a learner in another process about streams and keys, and for trimmed instances. */
public record HttpStreamCalls(Endpoint learner) implements StreamCalls {

    /** The URL path that {@link #check} calls. */
    public static final String PATH = "/peer/streams";

    /** The URL path that {@link #envelopes} calls. */
    public static final String ENVELOPES_PATH = "/peer/envelopes";

    /** The URL path that {@link #findKeys} calls. */
    public static final String KEYS_PATH = "/peer/keys";
    /** The status with which a learner refuses to check a position beyond the end of the log. */
    public static final int BEYOND_THE_END = 416;

    private static final Duration KEYS_MAX = Duration.ofSeconds(3);
    private static final Duration ENVELOPES_MAX = Duration.ofSeconds(5);
    private static final Duration CHECK_MAX = Duration.ofSeconds(15);

    public HttpStreamCalls(ServiceCalls calls, PeerAddress address) {
        this(new HttpEndpoint(calls, address));
    }

    @Override
    public AppendFindings check(LogId log, AtomicAppend append)
            throws IOException, InterruptedException, ImpossibleException {
        Endpoint.Reply response = learner.send("POST", PATH + "?log=" + log,
                Map.of("Content-Type", "application/octet-stream"), Endpoint.Body.of(append.toBytes().toByteArray()),
                CHECK_MAX);
        if (response.status() == HttpURLConnection.HTTP_CONFLICT) {
            throw new ImpossibleException(AppendOutcome.Obstacle.OTHER_LOG,
                    refusal(response.status(), response.body()));
        }
        if (response.status() == BEYOND_THE_END) {
            throw new ImpossibleException(AppendOutcome.Obstacle.BEYOND_THE_END,
                    Objects.requireNonNullElse(ProblemDetails.parse(response.body()).detail(),
                            "a position lies beyond the end of the log"));
        }
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(refusal(response.status(), response.body()));
        }
        return AppendFindings.read(response.body());
    }

    @Override
    public EnvelopePage envelopes(LogId log, long first) throws IOException {
        ServiceCalls.Response response =
                learner.call(ENVELOPES_PATH + "?log=" + log + "&from=" + first, null, ENVELOPES_MAX);
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(refusal(response.status(), response.body()));
        }
        try {
            return EnvelopePage.read(response.body());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public KeyFindings findKeys(List<Digest> keys) throws IOException, InterruptedException {
        Endpoint.Reply response = learner.send("POST", KEYS_PATH, Map.of("Content-Type", "application/octet-stream"),
                Endpoint.Body.of(KeyFindings.question(keys)), KEYS_MAX);
        if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                || response.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new DeniedException(refusal(response.status(), response.body()));
        }
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(refusal(response.status(), response.body()));
        }
        try {
            return KeyFindings.read(response.body());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns an error message with the HTTP status and the {@code detail} field of the response body. */
    public static String refusal(int status, byte[] body) {
        String detail = ProblemDetails.parse(body).detail();
        return "it answers " + status + (detail != null ? ": " + detail : "")
                + (status == HttpURLConnection.HTTP_UNAUTHORIZED
                        ? "; a command shows the token of --token-file, an application that of synod.token-file, and"
                                + " a service that of paxos.security.http-token-file"
                        : "");
    }

    @Override
    public String toString() {
        return "the learner at " + learner;
    }
}
