package io.synod.internal.remote;

import io.synod.internal.read.learner.LearnerFault;
import io.synod.role.Deterministic;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a supplier of tokens is asked, and whether a refusal is an outage of the provider. Providers limit and
 * bill their tokens, so a token is kept while it serves. Times in milliseconds count from 1970.
 */
@Deterministic
final class TokenPolicy {

    /** While no connection comes about, the rest between two questions doubles up to the limit. */
    private static final long REST_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long REST_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** Nothing announces the end of a token that is no JWT, so the supplier is asked so often for a successor. */
    private static final long POLL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * An answer of the supplier.
     *
     * @param expiryMillis 0 if the token is no JWT
     */
    record Token(String authorization, long expiryMillis) {

        boolean isJwt() {
            return expiryMillis != 0;
        }

        @Override
        public String toString() {
            return "a token that expires at " + expiryMillis;
        }
    }

    private @Nullable Token token;
    private boolean isRefused;
    private boolean wasAccepted;
    private boolean isOutage;
    private long askedNanos;
    private long restNanos;

    /** Returns the token for an attempt to connect; null if the supplier has failed, and no earlier token serves. */
    @Nullable
    Token token() {
        return token;
    }

    /** Returns whether the supplier is asked before an attempt to connect. */
    boolean asksBeforeAttempt(long timeMillis, long nowNanos) {
        long sinceNanos = nowNanos - askedNanos;
        return (restNanos == 0 || sinceNanos >= restNanos) && (token == null || isRefused
                || (token.isJwt() ? timeMillis >= token.expiryMillis : sinceNanos >= POLL_NANOS));
    }

    /**
     * Returns whether the supplier is asked for the next token of an open connection. That is after two thirds of the
     * time that was left at the last question, so a supplier that fails or caches is asked ever sooner, but seldom.
     *
     * @param timeMillis as the learner's heartbeat has it
     */
    boolean asksForRenewal(Token shown, long timeMillis, long nowNanos) {
        long sinceNanos = nowNanos - askedNanos;
        long leftNanos = TimeUnit.MILLISECONDS.toNanos(shown.expiryMillis - timeMillis);
        return timeMillis != 0 && (shown.isJwt() ? sinceNanos / 2 >= leftNanos : sinceNanos >= POLL_NANOS);
    }

    /** Takes the answer to a question before an attempt; null if the supplier has failed. */
    void onSupplied(@Nullable Token next, long nowNanos) {
        askedNanos = nowNanos;
        restNanos = Math.clamp(2 * restNanos, REST_NANOS_MIN, REST_NANOS_MAX);
        // A provider that is down does not end the token that it has given.
        if (next != null || isRefused) {
            token = next;
            isRefused = false;
        }
    }

    /** Ends a renewal, with the token for later attempts; null if it has brought none that serves. */
    void onRenewed(@Nullable Token next, long nowNanos) {
        askedNanos = nowNanos;
        if (next != null) {
            token = next;
            isRefused = false;
        }
    }

    void onConnected() {
        wasAccepted = true;
        isRefused = false;
        restNanos = 0;
    }

    void onFailed(LearnerFault why, long timeMillis) {
        if (token != null && ConnectionHealth.refusesToken(why)) {
            isOutage = token.isJwt() && why.kind() != LearnerFault.Kind.FORBIDDEN
                    && (wasAccepted || timeMillis >= token.expiryMillis);
            isRefused = true;
        }
    }

    /**
     * Returns whether the last refusal was that of a stale JWT, which the provider will replace. An operator has meant
     * it if another kind of token is refused, or if a JWT has no rights.
     */
    boolean isOutage() {
        return isOutage;
    }
}
