package io.synod.http;

import io.synod.node.access.AuditTrail;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Writes the requests of a service to the {@link AuditTrail}. Thread-safe. */
public final class AuditLog {

    private static final String WHAT = "synod.audit.what";

    private final AuditTrail trail;

    AuditLog(LongSupplier nanoTime) {
        this.trail = new AuditTrail(nanoTime);
    }

    /** Says in the audit line of the request that this thread answers what is asked for, such as {@code instance=100}. */
    public static void what(String text) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            request.setAttribute(WHAT, text, RequestAttributes.SCOPE_REQUEST);
        }
    }

    void call(HttpServletRequest request, int status, long millis) {
        trail.call(told(request), Objects.toString(request.getAttribute(WHAT), null), status, millis);
    }

    void refused(HttpServletRequest request, int status) {
        trail.refused(told(request), status);
    }

    private static AuditTrail.Request told(HttpServletRequest request) {
        return new AuditTrail.Request(Callers.of(request), request.getRemoteAddr(), request.getMethod(),
                request.getRequestURI());
    }
}
