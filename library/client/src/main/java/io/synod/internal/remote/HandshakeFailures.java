package io.synod.internal.remote;

import io.synod.cluster.http.ProblemDetails;
import io.synod.connection.Multiplexer;
import io.synod.internal.read.learner.LearnerException;
import io.synod.response.ProblemType;
import io.synod.udp.address.PeerAddress;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** Shortens a failed handshake to its cause, and says what to do about those that a wrong URL or a proxy gives. */
final class HandshakeFailures {

    private static final int SHOWN_CHARS_MAX = 300;

    private HandshakeFailures() {}

    /**
     * Only Synod's own response keeps its status, so that a proxy's 401 or 403 is an outage and not a refused token.
     */
    static LearnerException explain(PeerAddress host, LearnerException end) {
        if (end.code() == LearnerException.BROKEN) {
            return !end.reason().contains("PKIX path building failed") ? end
                    : new LearnerException(end.code(), host + " has a certificate that is not trusted; ?ca=FILE in the"
                            + " connection string names the authority to trust");
        }
        boolean isOwn = Arrays.stream(ProblemType.values()).anyMatch(end::is);
        return new LearnerException(isOwn ? end.code() : LearnerException.BROKEN,
                host + " answers " + end.code() + ": " + cause(end, isOwn));
    }

    private static String cause(LearnerException end, boolean isOwn) {
        String text = end.reason();
        if (end.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return "it is a client-service, or otherwise no learner or replica of Synod, or the"
                    + " connection string has the wrong path, or a proxy has no route for the WebSocket "
                    + Multiplexer.PATH;
        }
        if (isOwn) {
            String detail = Objects.requireNonNullElse(ProblemDetails
                    .parse(text.substring(text.indexOf('{')).getBytes(StandardCharsets.UTF_8)).detail(), "");
            return detail.startsWith("Upgrade is") ? "a proxy on the way does not pass WebSockets on"
                    : detail.substring(0, Math.min(detail.length(), SHOWN_CHARS_MAX)).replaceAll("\\p{Cc}", "?");
        }
        if (end.code() == HttpURLConnection.HTTP_BAD_REQUEST && text.matches("(?s).*(TLS|HTTPS).*")) {
            return "it uses TLS, so the connection string must begin with synods://";
        }
        return "the response is not Synod's; a proxy on the way may "
                + (end.code() >= HttpURLConnection.HTTP_BAD_GATEWAY ? "reach no learner"
                        : "refuse this caller, or WebSockets");
    }
}
