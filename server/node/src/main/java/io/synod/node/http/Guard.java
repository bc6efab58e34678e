package io.synod.node.http;

import io.synod.cluster.key.HttpRole;
import io.synod.node.access.Caller;
import io.synod.node.access.FailedTries;
import io.synod.node.access.HostNames;
import io.synod.node.access.Tickets;
import io.synod.node.access.TokenRegistry;
import io.synod.node.access.TokenVerifier;
import io.synod.node.access.TokenWatch;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may make a call, by the rights in the call's entry. A request without an entry takes the role reader if
 * it is a read, and otherwise the role operator, so that nothing is open by accident.
 *
 * <p>The guard also keeps pages of other sites from using a node through the browser of somebody who reaches the node.
 * Such a page may change nothing and open no WebSocket. Where no tokens are asked for, the guard refuses host names
 * that a foreign site could have pointed at this host (DNS rebinding), since that site's pages would count as our own.
 *
 * <p>Each check throws {@link ProblemException} to refuse the request. Thread-safe.
 */
public final class Guard {

    private static final String SCHEME = "bearer ";
    private static final String CHALLENGE = "WWW-Authenticate";
    private static final String REALM = "Bearer realm=\"synod\"";
    private static final String INVALID_TOKEN = REALM + ", error=\"invalid_token\"";
    private static final int TOO_MANY_REQUESTS = 429;
    /** Servers disagree on what these spellings mean, so the guard might judge another path than the one served. */
    private static final Pattern AMBIGUOUS_PATH =
            Pattern.compile("//|/\\.\\.?(/|$)|[;\\\\]|%(2e|2f|3b|5c|25|00|0a|0d)", Pattern.CASE_INSENSITIVE);

    private final @Nullable TokenRegistry tokens;
    private final @Nullable TokenVerifier verifier;
    /** Whether anyone who reaches the port may make every call. */
    private final boolean open;
    /** Whether a call whose response is sealed takes no token. */
    private final boolean keySuffices;
    /** The other origins whose pages are allowed; null if the server answers no pages at all. */
    private final @Nullable Set<String> origins;
    private final Set<String> hosts = new HashSet<>();
    private final Tickets tickets = new Tickets(System::nanoTime);
    private final FailedTries tries = new FailedTries();

    private Guard(@Nullable TokenRegistry tokens, @Nullable TokenVerifier verifier, boolean open, boolean keySuffices,
            @Nullable Set<String> origins, Collection<String> ownHosts) {
        this.verifier = verifier;
        this.tokens = tokens;
        this.open = open;
        this.keySuffices = keySuffices;
        this.origins = origins;
        for (String host : ownHosts) {
            hosts.add(host.toLowerCase(Locale.ROOT));
        }
    }

    /**
     * Makes the guard of a service, which may take a second kind of token. Anyone may make every call only if both
     * {@code tokens} and {@code verifier} are null.
     *
     * @param origins the origins, beside the service's own, whose pages may write; their hosts are allowed too
     * @param ownHosts the names by which the nodes of the cluster are called
     */
    public static Guard ofService(@Nullable TokenRegistry tokens, @Nullable TokenVerifier verifier,
            List<String> origins, Collection<String> ownHosts) {
        return new Guard(tokens, verifier, tokens == null && verifier == null, false, Set.copyOf(origins),
                Stream.concat(origins.stream().map(Guard::hostOf), ownHosts.stream()).toList());
    }

    /**
     * Makes the guard of an embedded member, which has no pages and refuses every request from a page.
     *
     * @param tokens null if the member knows none
     * @param open whether anyone may make every call
     * @param hasKey whether the cluster's key seals the responses to other members
     * @param ownHosts the names by which the members are called
     */
    public static Guard ofEmbedded(@Nullable TokenRegistry tokens, boolean open, boolean hasKey,
            Collection<String> ownHosts) {
        return new Guard(tokens, null, open, hasKey, null, ownHosts);
    }

    private static String hostOf(String origin) {
        try {
            return Objects.requireNonNullElse(URI.create(origin).getHost(), "");
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Returns the tickets that this guard takes. */
    public Tickets tickets() {
        return tickets;
    }

    /** Refuses a request that a foreign page may have made. */
    void requireOwnSite(Request request) {
        Exchange exchange = request.exchange();
        if (open && !HostNames.isNobodyElses(exchange.host())
                && !hosts.contains(exchange.host().toLowerCase(Locale.ROOT))) {
            throw forbidden(ProblemType.FOREIGN_HOST, "this " + (origins == null ? "member" : "service")
                    + " is not called '" + exchange.host() + "': call it by localhost, by an IP address, by a name"
                    + " without a dot or by its name in the list of members. "
                    + (origins == null ? "With tokens"
                            : "The hosts in paxos.learner.allowed-origins are allowed too,"
                                    + " and with paxos.security.tokens")
                    + " any host name is allowed");
        }
        String origin = exchange.requestHeader("Origin");
        String site = exchange.requestHeader("Sec-Fetch-Site");
        boolean isOfPage = origin != null || (site != null && !site.equals("none"));
        if (!isOfPage) {
            return;
        }
        if (origins == null) {
            throw forbidden(ProblemType.FOREIGN_ORIGIN, "an embedded member answers no pages in a browser");
        }
        boolean reads = Call.reads(exchange.method());
        if (reads && (origin == null || !request.isWebSocket())) {
            return;
        }
        if (origin == null ? !"same-origin".equals(site) : !origins.contains(origin) && !exchange.isOfOwnOrigin()) {
            throw forbidden(ProblemType.FOREIGN_ORIGIN,
                    "pages of " + Objects.requireNonNullElse(origin, "another origin")
                            + (reads ? " may open no WebSocket" : " may change nothing")
                            + " here; paxos.learner.allowed-origins allows them");
        }
    }

    /** Notes in a request who made it, and refuses the request unless that caller has the rights that it takes. */
    void requireRight(Request request) throws IOException {
        if (open) {
            return;
        }
        Exchange exchange = request.exchange();
        if (AMBIGUOUS_PATH.matcher(request.rawPath()).find()) {
            throw ProblemException.badRequest("the request was rejected: a path must have no empty segment, no '.' or"
                    + " '..', no semicolon or backslash, and no encoded dot, slash, percent sign or line break");
        }
        boolean knowsNone = tokens == null && verifier == null;
        Caller caller = knowsNone ? null : identify(request);
        request.madeBy(caller);
        Call call = request.call();
        HttpRole needed = call == null ? Call.usualRight(exchange.method()) : call.rightFor(request);
        if (needed == null) {
            // Health shows its details to every known caller, and those details are not for a limited token.
            request.madeBy(request.rights().readsAll() ? caller : null);
            return;
        }
        if (caller != null && caller.role().includes(needed)) {
            if (!caller.grant().coversAllNamesFor(needed)) {
                requireGrant(request, needed);
            }
            return;
        }
        if (caller == null && keySuffices && call != null && call.isSealed()) {
            // A learner serves few transfers at a time, and this caller may be anyone.
            exchange.distrust();
            return;
        }
        String takes = exchange.method() + " " + exchange.path() + " takes ";
        if (caller == null) {
            exchange.setHeader(CHALLENGE, REALM);
            throw new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.NO_TOKEN,
                    takes + "a token of the role " + needed.label()
                            + (knowsNone ? ", and this member knows none: tokensFile(...) names them"
                                    : ", as 'Authorization: Bearer TOKEN'"));
        }
        exchange.setHeader(CHALLENGE, REALM + ", error=\"insufficient_scope\", scope=\"" + needed.label() + "\"");
        throw forbidden(ProblemType.ROLE_TOO_SMALL, takes + "the role " + needed.label() + ", and the token of "
                + caller.name() + " has the role " + caller.role().label());
    }

    private static void requireGrant(Request request, HttpRole needed) throws IOException {
        Call call = request.call();
        Call.GrantCheck check = call == null ? null : call.grantCheck();
        if (check == null) {
            request.rights().requireForAllNames(needed,
                    "call " + request.exchange().method() + " " + Request.shortened(request.rawPath()));
        } else {
            check.check(request);
        }
    }

    /**
     * Returns whose token or ticket a request shows; null if it shows neither. A wrong token is refused even where
     * none is needed. A right token is taken whatever others have tried from the same address, which may be a proxy's.
     */
    private @Nullable Caller identify(Request request) {
        Exchange exchange = request.exchange();
        String header = exchange.requestHeader("Authorization");
        boolean isHandshake = request.isWebSocket() && asksForWebSocket(exchange);
        String ofPage = isHandshake ? PageProtocols.tokenIn(exchange) : null;
        Caller caller;
        if (header != null) {
            caller = header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                    ? find(header.substring(SCHEME.length()).strip(), exchange) : null;
        } else if (ofPage != null) {
            caller = find(ofPage, exchange);
        } else {
            String[] ticket = isHandshake ? request.query().get("ticket") : null;
            if (ticket == null) {
                return null;
            }
            caller = tickets.redeem(ticket[0]);
        }
        if (caller == null) {
            throw wrongToken(exchange, header == null && ofPage == null);
        }
        if (!caller.isValid()) {
            exchange.setHeader(CHALLENGE, INVALID_TOKEN);
            throw TokenWatch.problem();
        }
        return caller;
    }

    /** A refusal by the verifier is no failed try, since many clients behind one proxy may have expired tokens. */
    private @Nullable Caller find(String token, Exchange exchange) {
        Caller listed = tokens == null ? null : tokens.find(token);
        try {
            return listed != null || verifier == null ? listed : verifier.verify(token);
        } catch (ProblemException e) {
            if (e.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
                exchange.setHeader(CHALLENGE, INVALID_TOKEN);
            }
            throw e;
        }
    }

    static boolean asksForWebSocket(Exchange exchange) {
        return "websocket".equalsIgnoreCase(exchange.requestHeader("Upgrade"));
    }

    private ProblemException wrongToken(Exchange exchange, boolean isTicket) {
        if (!tries.mayTry(exchange.source(), System.nanoTime())) {
            return new ProblemException(TOO_MANY_REQUESTS, ProblemType.TOO_MANY_TRIES,
                    "too many wrong tokens came from your address, and this token is wrong too: wait for a second");
        }
        tries.failed(exchange.source(), System.nanoTime());
        exchange.setHeader(CHALLENGE, INVALID_TOKEN);
        return isTicket
                ? new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.WRONG_TICKET,
                        "the ticket is not known here, was used already, or is older than " + Tickets.SECONDS
                                + " s; POST /api/tickets gives another")
                : new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.WRONG_TOKEN,
                        "the token is not known here; it must be " + (verifier == null ? "" : "a JWT or ")
                                + "one of paxos.security.tokens, as 'Bearer TOKEN'");
    }

    private static ProblemException forbidden(ProblemType type, String detail) {
        return new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, type, detail);
    }
}
