package io.synod.internal.remote;

import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.JsonObject;
import io.synod.connection.CallHead;
import io.synod.connection.Multiplexer;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.internal.remote.TokenPolicy.Token;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks a supplier when the {@link TokenPolicy} says so, and gives its tokens to the open socket. The connection's
 * thread calls the methods. A renewal has a thread of its own, since the supplier may block, but the supplier is never
 * asked twice at a time.
 */
final class SuppliedTokens {

    private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<String> supplier;
    private final Consumer<String> warnings;

    /** This object's monitor guards the policy. */
    private final TokenPolicy policy = new TokenPolicy();
    private @Nullable Thread renewal;
    private String failure = "";

    /** The token of the present socket or attempt. */
    private volatile @Nullable Token shown;

    SuppliedTokens(Supplier<String> supplier, Consumer<String> warnings) {
        this.supplier = supplier;
        this.warnings = warnings;
    }

    /** Returns the header for an attempt to connect. */
    String authorization() throws LearnerException, InterruptedException {
        if (renewal != null && isDue()) {
            renewal.join();
        }
        if (isDue()) {
            try {
                onSupplied(ask());
            } catch (LearnerException e) {
                failure = e.reason();
                onSupplied(null);
            }
        }
        Token token = token();
        if (token == null) {
            throw LearnerException.broken(failure);
        }
        shown = token;
        return token.authorization();
    }

    synchronized void onConnected() {
        policy.onConnected();
    }

    synchronized void onFailed(LearnerFault why) {
        policy.onFailed(why, System.currentTimeMillis());
    }

    /** Any thread may ask whether a refusal stands for an outage of the provider. */
    synchronized boolean isOutage() {
        return policy.isOutage();
    }

    private synchronized void onSupplied(@Nullable Token next) {
        policy.onSupplied(next, System.nanoTime());
    }

    private synchronized void onRenewed(@Nullable Token next) {
        policy.onRenewed(next, System.nanoTime());
    }

    private synchronized @Nullable Token token() {
        return policy.token();
    }

    private synchronized boolean isDue() {
        return policy.asksBeforeAttempt(System.currentTimeMillis(), System.nanoTime());
    }

    private Token ask() throws LearnerException {
        try {
            String token = Objects.requireNonNullElse(supplier.get(), "").strip();
            if (!ConnectionString.isToken(token)) {
                throw new IllegalArgumentException("a token is printable ASCII without blanks, and without 'Bearer '");
            }
            return new Token("Bearer " + token, expiryMillisOf(token));
        } catch (Exception | Error e) {
            // Kotlin throws checked exceptions too.
            throw LearnerException.broken("the supplier of tokens has failed: " + e);
        }
    }

    /** Returns the claim {@code exp}, unverified since it only says when to ask again; 0 if the token is no JWT. */
    static long expiryMillisOf(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length != 3 ? 0 : TimeUnit.SECONDS.toMillis(expirySecondsIn(parts[1]));
        } catch (IOException | IllegalArgumentException e) {
            return 0;
        }
    }

    private static long expirySecondsIn(String claims) throws IOException {
        return JsonObject.parse(Base64.getUrlDecoder().decode(claims)).get("exp", Number.class).longValue();
    }

    /** Begins a renewal if one is due. The call does not wait. */
    synchronized void onHeartbeat(LearnerSocket socket) {
        if (renewal != null && renewal.isAlive()) {
            return;
        }
        Token present = Objects.requireNonNull(shown);
        if (policy.asksForRenewal(present, socket.learner().timeMillis(), System.nanoTime())) {
            // Unlike a shared worker, this thread inherits the application's class loader, which a supplier may need.
            renewal = Thread.ofPlatform().name("synod-token").daemon().start(() -> renew(socket, present));
        }
    }

    private void renew(LearnerSocket socket, Token present) {
        Token next = null;
        try {
            next = ask();
            if (!next.equals(present)) {
                show(socket, next);
            }
        } catch (LearnerException e) {
            next = null;
            warnings.accept(e.reason());
        } catch (IOException e) {
            if (socket.isOpen()) {
                warnings.accept("the learner has not answered: " + e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            onRenewed(next);
        }
    }

    private void show(LearnerSocket socket, Token next) throws IOException, InterruptedException {
        CallHead head =
                new CallHead("POST " + Multiplexer.RENEWAL_PATH, 0, Map.of("Authorization", next.authorization()));
        try (ChannelEndpoint.Begun begun = ChannelEndpoint.begin(socket, head, Endpoint.Body.NONE, ANSWER_NANOS_MAX)) {
            byte[] body = begun.read(null).body();
            if (begun.status() != HttpURLConnection.HTTP_OK && begun.status() != HttpURLConnection.HTTP_CONFLICT) {
                String why = HttpStreamCalls.refusal(begun.status(), body);
                throw LearnerException.broken("the learner refuses the next one: " + why);
            }
            // The next attempt may begin at once, and must find this token.
            onRenewed(next);
            if (begun.status() == HttpURLConnection.HTTP_CONFLICT) {
                socket.leave("the next token has other rights");
            } else if (socket.isOpen()) {
                shown = next;
            }
        }
    }

    /** Interrupts a renewal that is under way. */
    void close() {
        if (renewal != null) {
            renewal.interrupt();
        }
    }
}
