package io.synod.node.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subprotocols by which a page shows its token on a WebSocket, since a browser lets it set no other header. Unlike
 * a ticket, a token is good at whichever service a balancer chooses.
 */
public final class PageProtocols {

    /** Changes nothing. A browser demands that the service choose a subprotocol, which must not be the token. */
    public static final String JSON = "synod.json.v1";

    /** The token follows in base64url. */
    private static final String BEARER = "synod.bearer.";

    private PageProtocols() {}

    /** Returns the subprotocols that a handshake offers, in its order. */
    public static List<String> offered(Exchange exchange) {
        return exchange.requestHeaders("Sec-WebSocket-Protocol").stream().flatMap(line -> Stream.of(line.split(",")))
                .map(String::strip).toList();
    }

    /** Returns the token that a handshake offers; null if it offers none, and empty if that cannot be decoded. */
    static @Nullable String tokenIn(Exchange exchange) {
        try {
            return offered(exchange).stream().filter(one -> one.startsWith(BEARER)).findFirst()
                    .map(one -> new String(Base64.getUrlDecoder().decode(one.substring(BEARER.length())),
                            StandardCharsets.UTF_8))
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
