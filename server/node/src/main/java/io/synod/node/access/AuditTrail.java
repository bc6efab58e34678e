package io.synod.node.access;

import io.synod.logging.Logger;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Who did what over HTTP: the logger {@value #NAME}, one line of {@code key=value} for each call that changes something
 * and for each that was refused for its token, its origin or its host.
 *
 * <pre>
 *   event=call who=ops role=operator from=::1 method=POST path=/actuator/trim what="instance=9" status=200 millis=8
 *   event=refused who=anonymous role=none from=10.0.0.9 method=POST path=/actuator/trim status=401 unlogged=0
 *       reason="the JWT is refused: it is malformed or not signed"
 * </pre>
 *
 * <p>No line has a query, a header or a body: tokens, tickets and values stand nowhere. Of refused calls, which anybody
 * can make, at most {@value #REFUSED_MAX} a second are written, and the next line says how many were not. Thread-safe.
 */
public final class AuditTrail {

    public static final String NAME = "io.synod.audit";
    public static final int REFUSED_MAX = 10;

    private static final Logger log = Logger.named(NAME);
    private static final int PATH_CHARS_MAX = 200;
    private static final int REASON_CHARS_MAX = 400;
    private static final Set<ProblemType> OF_TOKENS =
            Set.of(ProblemType.WRONG_TOKEN, ProblemType.ROLE_TOO_SMALL, ProblemType.UNAVAILABLE);
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A request, as far as a line tells it.
     *
     * @param caller who made it; null for anyone without a token
     * @param address where it came from
     * @param path as it was sent, without the query
     */
    public record Request(@Nullable Caller caller, String address, String method, String path) {}

    private final LongSupplier nanoTime;
    private long secondNanos;
    private int written;
    private long unlogged;

    public AuditTrail(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.secondNanos = nanoTime.getAsLong();
    }

    /** @param what what was asked for, such as {@code instance=100}; null if the path says all */
    public void call(Request request, @Nullable String what, int status, long millis) {
        log.info("event=call {}{} status={} millis={}", who(request),
                what == null ? "" : " what=\"" + printable(what) + "\"", status, millis);
    }

    /** Only the details on a token are written, since other details may quote a query or a header. */
    public void refused(Request request, ProblemException refusal) {
        boolean isOfToken = request.caller() == null && OF_TOKENS.contains(refusal.type());
        refused(request, refusal.status(), isOfToken ? String.valueOf(refusal.getMessage()) : refusal.type().title());
    }

    public void refused(Request request, int status, String reason) {
        long before = before();
        if (before >= 0) {
            log.warn("event=refused {} status={} unlogged={} reason=\"{}\"", who(request), status, before,
                    printable(reason, REASON_CHARS_MAX));
        }
    }

    /** Returns how many were not written since the last that was; below 0 if this one is not written either. */
    private synchronized long before() {
        long now = nanoTime.getAsLong();
        if (now - secondNanos >= SECOND_NANOS) {
            secondNanos = now;
            written = 0;
        }
        if (written >= REFUSED_MAX) {
            unlogged++;
            return -1;
        }
        written++;
        long before = unlogged;
        unlogged = 0;
        return before;
    }

    private static String who(Request request) {
        Caller caller = request.caller();
        return "who=" + (caller == null ? "anonymous" : printable(caller.name()).replace(' ', '?'))
                + " role=" + (caller == null ? "none" : caller.role().label())
                + " from=" + printable(request.address()).replace(' ', '?')
                + " method=" + printable(request.method())
                + " path=" + printable(request.path());
    }

    /** A line stays one line, and a value one value, whatever was sent. */
    private static String printable(String text) {
        return printable(text, PATH_CHARS_MAX);
    }

    private static String printable(String text, int charsMax) {
        String cut = text.length() > charsMax ? text.substring(0, charsMax) + "..." : text;
        return cut.replaceAll("[^!#-~ ]", "?");
    }
}
