package io.synod.node.http;

import io.synod.logging.Logger;
import io.synod.node.access.AuditTrail;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadProblems;
import io.synod.node.schema.RecordJson;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Sharing;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes each request of a server through the same steps: it finds the entry, asks the guard, bounds the body, runs the
 * handler, answers a refusal as a problem (RFC 9457), and writes the audit log. Thread-safe.
 */
public final class CallServer {

    /** The largest body of a request, in bytes, unless the entry leaves the bound to its handler. */
    public static final int BODY_BYTES_MAX = 64 << 10;

    private static final Logger log = Logger.of(CallServer.class);
    private static final int TOO_MANY_REQUESTS = 429;
    /** Estimates of the memory that a servlet container takes for an open request, and for an idle WebSocket. */
    private static final int REQUEST_HEAP_BYTES = 120_000;
    private static final int WEB_SOCKET_HEAP_BYTES = 50_000;
    private static final String WEB_SOCKET_VERSION = "13";
    private static final Pattern UPGRADE = Pattern.compile("(^|,)\\s*[Uu]pgrade\\s*(,|$)");

    private final CallTable table;
    private final KnownNames names;
    private final Guard guard;
    private final Sharing sharing;
    private final Map<Call, Handler> handlers = new HashMap<>();
    private final AuditTrail audit = new AuditTrail(System::nanoTime);

    /** Makes a server whose callers take nothing from a node's pools. */
    public CallServer(CallTable table, Guard guard, List<Binding> bindings) {
        this(table, guard, bindings, new Sharing());
    }

    /**
     * @param bindings the calls that have a handler here. Other requests are {@linkplain Exchange#passOn passed on}
     * @throws IllegalArgumentException if a call has two handlers, or is not in the table
     */
    public CallServer(CallTable table, Guard guard, List<Binding> bindings, Sharing sharing) {
        this.sharing = sharing;
        this.table = table;
        this.names = new KnownNames(table.calls());
        this.guard = guard;
        for (Binding binding : bindings) {
            if (!table.calls().contains(binding.call()) || handlers.put(binding.call(), binding.handler()) != null) {
                throw new IllegalArgumentException(binding.call() + " needs one entry and one handler");
            }
        }
    }

    /** Returns the calls that have a handler here. */
    public List<Call> calls() {
        return table.calls().stream().filter(handlers::containsKey).toList();
    }

    /** Returns the entry of a request if that has a handler here, and otherwise null. */
    public @Nullable Call answering(Exchange exchange) {
        Call call = table.find(exchange.method(), exchange.path());
        return handlers.containsKey(call) ? call : null;
    }

    /** Returns whether the handler of a request needs a read index. */
    public boolean isLinearizable(String method, String path) {
        Call call = table.find(method, path);
        return call != null && call.isLinearizable();
    }

    /**
     * Answers a request on the calling thread.
     *
     * @throws IOException if the response breaks off after it has begun. The server must then close the connection, so
     *     that the caller does not take the response for whole
     */
    public void serve(Exchange exchange) throws IOException {
        long begunNanos = System.nanoTime();
        Call call = table.find(exchange.method(), exchange.path());
        Request request = new Request(exchange, call, names, sharing);
        protect(exchange);
        try {
            guard.requireOwnSite(request);
            // A preflight carries no token, and a page can read a refusal of its token only with the headers of CORS.
            if (exchange.answersPreflight()) {
                return;
            }
            guard.requireRight(request);
            takeConnection(request);
            if (call == null || !call.boundsOwnBody()) {
                requireSmallBody(request);
            }
        } catch (ProblemException e) {
            request.holds().close();
            refuseAndAudit(request, e);
            return;
        }
        int status = HttpURLConnection.HTTP_INTERNAL_ERROR;
        try {
            respond(request);
            status = exchange.status();
        } finally {
            request.holds().close();
            if (call == null ? !Call.reads(exchange.method()) : call.isAudited()) {
                audit.call(told(request), request.audited(), status,
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
            } else if (status == HttpURLConnection.HTTP_FORBIDDEN) {
                audit.refused(told(request), status, "the request goes beyond the caller's rights");
            }
        }
    }

    /** Answers a request that the server could not read. */
    public void refuse(Exchange exchange, ProblemException refusal) throws IOException {
        protect(exchange);
        refuseAndAudit(new Request(exchange, null, names, sharing), refusal);
    }

    /** Tells browsers what not to do with the response. */
    private static void protect(Exchange exchange) {
        exchange.setHeader("X-Content-Type-Options", "nosniff");
        exchange.setHeader("Referrer-Policy", "no-referrer");
        exchange.setHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        exchange.setHeader("X-Frame-Options", "DENY");
        exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        exchange.setHeader("Cache-Control", "no-store");
    }

    private static void takeConnection(Request request) {
        if (request.caller() == null || !request.exchange().hasOwnConnection()) {
            return;
        }
        if (!request.isWebSocket()) {
            closeIfCrowded(request);
        }
        request.take(Resource.HTTP_CONNECTIONS, 1);
        request.take(Resource.CONNECTION_BYTES, request.isWebSocket() ? WEB_SOCKET_HEAP_BYTES : REQUEST_HEAP_BYTES);
    }

    private static void closeIfCrowded(Request request) {
        if (!request.share().mayKeepAlive()) {
            request.exchange().setHeader("Connection", "close");
        }
    }

    private static void requireSmallBody(Request request) {
        Exchange exchange = request.exchange();
        long bytes = exchange.requestBytes();
        if (bytes == Exchange.UNKNOWN_LENGTH && exchange.requestHeader("Transfer-Encoding") != null) {
            try {
                bytes = request.bufferBody(BODY_BYTES_MAX + 1);
            } catch (IOException e) {
                throw brokenBody();
            }
        }
        if (bytes > BODY_BYTES_MAX) {
            throw ProblemException.badRequest("the body must have at most " + BODY_BYTES_MAX + " bytes");
        }
    }

    private void respond(Request request) throws IOException {
        Exchange exchange = request.exchange();
        ProblemException refusal;
        try {
            route(request);
            return;
        } catch (ProblemException e) {
            refusal = e;
        } catch (PositionGoneException e) {
            refusal = ReadProblems.gone(e);
        } catch (RecordDamagedException e) {
            refusal = ReadProblems.damaged(e);
        } catch (InterruptedException e) {
            refusal = ProblemException.unavailable("this node is stopping");
        } catch (IOException e) {
            if (exchange.status() != 0) {
                throw e;
            }
            refusal = request.bodyBrokeOff() ? brokenBody() : failed(request, e);
        } catch (RuntimeException e) {
            refusal = failed(request, e);
        }
        if (exchange.status() != 0) {
            throw new IOException("the response breaks off", refusal);
        }
        write(request, refusal.isElsewhere() ? exchange.sendElsewhere(refusal) : refusal);
    }

    private static ProblemException brokenBody() {
        return ProblemException.badRequest("the body breaks off");
    }

    private static ProblemException failed(Request request, Exception failure) {
        log.warn("{} {} has failed", request.exchange().method(), request.rawPath(), failure);
        return new ProblemException(HttpURLConnection.HTTP_INTERNAL_ERROR, ProblemType.HTTP_500,
                "the call has failed; the node's log has the details");
    }

    private void route(Request request) throws IOException, InterruptedException {
        Exchange exchange = request.exchange();
        Call call = request.call();
        boolean asksForMethods = exchange.method().equals("OPTIONS");
        Handler handler = call == null || asksForMethods ? null : handlers.get(call);
        if (call != null && handler != null) {
            if (call.frames() != null) {
                requireHandshake(request);
            }
            request.requireKnownQuery();
            handler.respond(request);
            return;
        }
        List<String> methods = handlers.keySet().stream().filter(other -> other.hasPath(exchange.path()))
                .map(Call::method).distinct().sorted().toList();
        // An embedded member says why it lacks a call, even if it has another method of the same path.
        if (methods.isEmpty() || (call != null && call.whyNotEmbedded() != null && !asksForMethods)) {
            if (call != null && call.roles().isEmpty() && !asksForMethods) {
                // Spring Boot answers this call, and would ignore a parameter that it does not know.
                request.requireKnownQuery();
            }
            request.passOn();
        } else if (asksForMethods) {
            exchange.setHeader("Allow", String.join(", ", methods).replace("GET", "GET, HEAD") + ", OPTIONS");
            request.empty(HttpURLConnection.HTTP_OK);
        } else {
            exchange.setHeader("Allow", String.join(", ", methods));
            throw new ProblemException(HttpURLConnection.HTTP_BAD_METHOD, ProblemType.METHOD_NOT_ALLOWED,
                    "there is no " + exchange.method() + " of " + Request.shortened(request.rawPath()) + " here; use "
                            + String.join(" or ", methods));
        }
    }

    /** Checks a request for a WebSocket (RFC 6455, 4.2.1), which Spring would refuse in plain text. */
    private static void requireHandshake(Request request) {
        Exchange exchange = request.exchange();
        if (!Guard.asksForWebSocket(exchange)) {
            throw ProblemException.badRequest("Upgrade is '" + exchange.requestHeader("Upgrade")
                    + "'; must be websocket. /api/values reads and submits without one");
        }
        if (request.isHead() || exchange.requestHeader("Sec-WebSocket-Key") == null
                || !WEB_SOCKET_VERSION.equals(exchange.requestHeader("Sec-WebSocket-Version"))
                || exchange.requestHeaders("Connection").stream().noneMatch(UPGRADE.asPredicate())) {
            exchange.setHeader("Sec-WebSocket-Version", WEB_SOCKET_VERSION);
            throw ProblemException.badRequest("this path needs a WebSocket of version 13: a GET with the headers"
                    + " Connection: Upgrade, Sec-WebSocket-Key and Sec-WebSocket-Version");
        }
    }

    private void refuseAndAudit(Request request, ProblemException refusal) throws IOException {
        audit.refused(told(request), refusal);
        write(request, refusal);
    }

    private static void write(Request request, ProblemException refusal) throws IOException {
        closeIfCrowded(request);
        if (refusal.status() == TOO_MANY_REQUESTS) {
            request.exchange().setHeader("Retry-After", "1");
        }
        Map<String, @Nullable Object> members = refusal.members();
        members.put("instance", request.rawPath());
        byte[] json = RecordJson.bytes(members);
        request.begin(refusal.status(), "application/problem+json", json.length).write(json);
    }

    private static AuditTrail.Request told(Request request) {
        return new AuditTrail.Request(request.caller(), request.exchange().source(), request.exchange().method(),
                request.rawPath());
    }
}
