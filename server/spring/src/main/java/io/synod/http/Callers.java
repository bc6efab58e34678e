package io.synod.http;

import io.synod.node.access.Caller;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** Notes at a request who made it. */
final class Callers {

    private static final String ATTRIBUTE = "synod.caller";

    private Callers() {}

    /** Returns who made a request; null for anyone without a token. */
    static @Nullable Caller of(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof Caller caller ? caller : null;
    }

    static void note(Caller caller, HttpServletRequest request) {
        request.setAttribute(ATTRIBUTE, caller);
    }
}
