package io.synod.embedded.internal.http;

import static io.synod.cluster.PaxosProperties.ALLOW_OPEN_HTTP;
import static io.synod.cluster.PaxosProperties.HTTP_TOKEN_FILE;
import static io.synod.cluster.PaxosProperties.TOKENS_FILE;

import io.synod.cluster.ConfigurationException;
import io.synod.cluster.HttpRole;
import io.synod.cluster.PropertyValues;
import io.synod.learner.log.PositionGoneException;
import io.synod.learner.storage.RecordDamagedException;
import io.synod.logging.Logger;
import io.synod.node.access.AuditTrail;
import io.synod.node.access.Caller;
import io.synod.node.access.FailedTries;
import io.synod.node.access.HostNames;
import io.synod.node.access.HttpRights;
import io.synod.node.access.TokenRegistry;
import io.synod.node.part.HttpTokens;
import io.synod.node.part.NodeDescription;
import io.synod.node.problem.ProblemException;
import io.synod.node.problem.ProblemType;
import io.synod.node.reading.ReadProblems;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may call a member, by the tokens and rights of a service, and writes the audit log. A member beyond the loopback
 * that has a cluster key and no tokens answers only the probes of health, and the calls of other learners, whose answers the key
 * seals. A member has no pages, so it refuses every call from a page. Thread-safe.
 */
final class HttpGuard {

    private static final Logger log = Logger.of(HttpGuard.class);
    private static final String SCHEME = "bearer ";
    private static final long STRANGER_WRITE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Set<String> SEALED =
            Set.of("/peer/log", "/peer/snapshot", "/peer/snapshots", "/peer/checkpoint", "/peer/checkpoints");

    /** Writes the answer to a call that is allowed. */
    @FunctionalInterface
    interface Answering {

        void answer() throws IOException, InterruptedException;
    }

    private final @Nullable TokenRegistry tokens;
    /** Whether anyone who reaches the port may make every call. */
    private final boolean open;
    private final boolean sealed;
    private final Set<String> ownHosts;
    private final FailedTries tries = new FailedTries();
    private final AuditTrail audit = new AuditTrail(System::nanoTime);

    /** @throws ConfigurationException if the tokens are wrong, or neither tokens nor a key guard a port that others reach */
    HttpGuard(NodeDescription description, boolean encrypted) {
        PropertyValues properties = description.properties();
        boolean loopback = description.udp().bind().getAddress().isLoopbackAddress();
        this.tokens = HttpTokens.inForce(properties) ? new TokenRegistry(properties, System::nanoTime) : null;
        this.open = tokens == null && (loopback || properties.get(ALLOW_OPEN_HTTP));
        this.sealed = description.keys() != null;
        this.ownHosts = description.cluster().addresses().values().stream()
                .map(address -> address.host().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        if (tokens == null && !open && !sealed) {
            throw TOKENS_FILE.refuse(null, "without a cluster key, HTTP beyond the loopback needs tokens; "
                    + ALLOW_OPEN_HTTP + "=true allows HTTP without tokens, in a network that you trust");
        }
        if (tokens != null && properties.find(HTTP_TOKEN_FILE) == null && !sealed
                && description.layout().learners() > 1) {
            throw HTTP_TOKEN_FILE.refuse(null, "members that ask for tokens and have no cluster key need a token to"
                    + " catch up from each other: tokenFile(...) names its file");
        }
        if (open && !loopback) {
            log.warn("HTTP asks for no token: anyone who reaches this member can read the log and change the members");
        } else if (tokens != null && !loopback && !encrypted) {
            log.warn("HTTP is not encrypted: anyone who sees the traffic can read tokens and values");
        }
    }

    /** Reads a request, and answers it or has it answered. */
    void answer(Exchange exchange, Answering answering) throws IOException {
        long begunNanos = System.nanoTime();
        Caller caller = null;
        try {
            exchange.readHead();
            requireNoPage(exchange.head());
            caller = caller(exchange);
            requireRight(exchange, caller);
        } catch (ProblemException e) {
            audit.refused(told(exchange, caller), e.status());
            exchange.refuse(e);
            return;
        }
        try {
            answerAllowed(exchange, answering);
        } finally {
            if (!HttpRights.reads(exchange.head().method())) {
                audit.call(told(exchange, caller), exchange.audited(), exchange.status(),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
            }
        }
    }

    private static void answerAllowed(Exchange exchange, Answering answering) throws IOException {
        ProblemException refusal;
        try {
            answering.answer();
            exchange.finish();
            return;
        } catch (ProblemException e) {
            refusal = e;
        } catch (PositionGoneException e) {
            refusal = ReadProblems.gone(e);
        } catch (RecordDamagedException e) {
            refusal = ReadProblems.damaged(e);
        } catch (InterruptedException e) {
            refusal = ProblemException.unavailable(ProblemType.UNAVAILABLE, "this member is stopping");
        } catch (IOException | RuntimeException e) {
            if (e instanceof IOException failure && exchange.status() != 0) {
                throw failure;
            }
            log.warn("{} {} has failed", exchange.head().method(), exchange.head().target().split("\\?")[0], e);
            refusal = new ProblemException(HttpURLConnection.HTTP_INTERNAL_ERROR, ProblemType.UNAVAILABLE,
                    "the call has failed; the member's log has the details");
        }
        if (exchange.status() != 0) {
            throw new IOException("the answer breaks off", refusal);
        }
        exchange.refuse(refusal);
    }

    private static AuditTrail.Request told(Exchange exchange, @Nullable Caller caller) {
        return new AuditTrail.Request(caller, exchange.connection().source(), exchange.head().method(),
                exchange.head().target().replaceFirst("\\?.*", ""));
    }

    private void requireNoPage(RequestHead head) {
        String site = head.header("Sec-Fetch-Site");
        if (head.header("Origin") != null || site != null && !site.equals("none")) {
            throw new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, ProblemType.FOREIGN_ORIGIN,
                    "an embedded member answers no pages in a browser");
        }
        String host = Objects.requireNonNullElse(head.header("Host"), "").replaceFirst(":[0-9]*$", "");
        if (open && !HostNames.isNobodyElses(host) && !ownHosts.contains(host.toLowerCase(Locale.ROOT))) {
            throw new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, ProblemType.FOREIGN_HOST, "this member is not"
                    + " called '" + host
                    + "': call it by localhost, by an IP address or by its name in the list of members");
        }
    }

    /** Returns whose token a request shows; null if it shows none, or if this member knows no tokens. */
    private @Nullable Caller caller(Exchange exchange) {
        String header = exchange.head().header("Authorization");
        if (header == null || tokens == null) {
            return null;
        }
        Caller caller = header.toLowerCase(Locale.ROOT).startsWith(SCHEME)
                ? tokens.find(header.substring(SCHEME.length()).strip())
                : null;
        if (caller != null) {
            return caller;
        }
        String source = exchange.connection().source();
        if (!tries.mayTry(source, System.nanoTime())) {
            throw new ProblemException(TOO_MANY_REQUESTS, ProblemType.TOO_MANY_TRIES,
                    "too many wrong tokens came from your address, and this token is wrong too: wait for a second");
        }
        tries.failed(source, System.nanoTime());
        exchange.setHeader("WWW-Authenticate", "Bearer realm=\"synod\", error=\"invalid_token\"");
        throw new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.WRONG_TOKEN,
                "the token is not known here; it must be one of paxos.security.tokens, as 'Bearer TOKEN'");
    }

    private void requireRight(Exchange exchange, @Nullable Caller caller) {
        RequestHead head = exchange.head();
        HttpRole needed = HttpRights.needed(head.method(), head.path(), () -> head.query().get("name"));
        if (open || needed == null) {
            return;
        }
        if (caller == null && sealed && HttpRights.reads(head.method()) && SEALED.contains(head.path())) {
            // A learner serves few transfers at a time, and this caller may be anyone.
            exchange.connection().limitWrites(STRANGER_WRITE_NANOS_MAX);
            return;
        }
        String call = head.method() + " " + head.path();
        if (caller == null) {
            exchange.setHeader("WWW-Authenticate", "Bearer realm=\"synod\"");
            throw new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.NO_TOKEN,
                    call + " takes a token of the role " + needed.label() + (tokens == null
                            ? ", and this member knows none: tokensFile(...) names them"
                            : ", as 'Authorization: Bearer TOKEN'"));
        }
        if (!caller.role().includes(needed)) {
            throw new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, ProblemType.ROLE_TOO_SMALL,
                    call + " takes the role " + needed.label() + ", and the token of " + caller.name()
                            + " has the role " + caller.role().label());
        }
    }
}
