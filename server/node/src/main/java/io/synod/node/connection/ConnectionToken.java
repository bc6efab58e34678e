package io.synod.node.connection;

import io.synod.node.access.Caller;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.net.HttpURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * The present token of a connection, which each call within that connection counts as showing. Sessions and readers
 * keep the rights with which they began, so only a token with the same rights can take over. Thread-safe.
 */
public final class ConnectionToken {

    private record Shown(@Nullable Caller caller, @Nullable String authorization) {}

    private volatile Shown shown;
    private volatile boolean hasOtherRights;

    ConnectionToken(Connections.Handshake handshake) {
        this.shown = new Shown(handshake.caller(), handshake.authorization());
    }

    /**
     * Gives a request's connection the token that the guard has found in the request.
     *
     * @throws ProblemException if the token has other rights; the connection then ends as if its token had
     */
    public static void renew(Request request) throws IOException {
        ChannelExchange exchange = ChannelExchange.of(request);
        exchange.token().replace(new Shown(request.caller(), exchange.requestHeader("Authorization")));
        request.empty(HttpURLConnection.HTTP_OK);
    }

    private void replace(Shown next) {
        Caller present = shown.caller;
        if (present != null && (next.caller == null || !present.hasRightsOf(next.caller))) {
            hasOtherRights = true;
            throw new ProblemException(HttpURLConnection.HTTP_CONFLICT, ProblemType.CONFLICT,
                    "the new token has other rights than the connection; connect again with it");
        }
        shown = next;
    }

    boolean isValid() {
        Caller present = shown.caller;
        return present == null || (!hasOtherRights && present.isValid());
    }

    /** Returns a caller who stays valid through renewals; null where no tokens are in force. */
    @Nullable
    Caller caller() {
        Caller present = shown.caller;
        return present == null ? null : present.validWhile(this::isValid);
    }

    @Nullable
    String authorization() {
        return shown.authorization;
    }
}
