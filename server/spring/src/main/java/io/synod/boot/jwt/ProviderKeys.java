package io.synod.boot.jwt;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyConverter;
import com.nimbusds.jose.jwk.RSAKey;
import io.synod.runtime.thread.ScheduledThread;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.security.Key;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The provider's public keys, which the task {@code paxos-jwt-keys} keeps current. The last known keys stay in force
 * while the provider fails. Nimbus's caching source is not used, because it lets any number of callers wait for 15 s,
 * and so a provider that hangs would occupy all HTTP workers. Thread-safe.
 */
final class ProviderKeys implements AutoCloseable {

    /** A quarter of the HTTP workers. */
    static final int WAITERS_MAX = 4;

    private static final Logger log = LoggerFactory.getLogger(ProviderKeys.class);
    /** RFC 7518 demands this size in section 3.3, but Nimbus checks it only when it signs. */
    private static final int RSA_BITS_MIN = 2_048;
    /** A service without keys is not ready, so no token may come to cause a fetch. */
    private static final int FETCHES_PER_PERIOD_WITHOUT_KEYS = 10;

    /**
     * @param period the time between two fetches that no token has caused
     * @param pause for how long after a fetch no token causes another one
     * @param patience for how long a token waits for a fetch
     * @param timeout for how long a request waits for the provider
     */
    record Timing(Duration period, Duration pause, Duration patience, Duration timeout) {

        static final Timing USUAL = new Timing(Duration.ofSeconds(30), Duration.ofSeconds(1), Duration.ofSeconds(2),
                Duration.ofSeconds(10));
    }

    private record Known(JWKSet set, Set<Key> keys) {}

    private record Fetch(long begunNanos, long endedNanos, @Nullable String failure) {}

    private final String issuer;
    private final Timing timing;
    private final ProviderClient client;
    private final Semaphore waiters = new Semaphore(WAITERS_MAX);
    private final ScheduledThread task = Scheduler.SYSTEM.newTask("paxos-jwt-keys", this::fetchIfDue);
    private volatile Known known = new Known(new JWKSet(), Set.of());
    private volatile @Nullable Fetch last;
    private volatile CompletableFuture<Boolean> requested = CompletableFuture.completedFuture(true);
    private volatile boolean isClosed;

    /** Begins to fetch the keys, and does not wait for them. */
    ProviderKeys(JwtSettings settings, Timing timing) {
        this.issuer = settings.issuer();
        this.timing = timing;
        this.client = new ProviderClient(settings, timing.timeout());
        task.start();
    }

    JWKSet set() {
        return known.set();
    }

    boolean has(Key key) {
        return known.keys().contains(key);
    }

    /** Returns why no key is known; null if one is. */
    @Nullable
    String whyNone() {
        Fetch fetch = last;
        if (!known.keys().isEmpty()) {
            return null;
        }
        return fetch == null ? "the provider's keys have not arrived yet"
                : "the provider's keys are missing: "
                        + Objects.requireNonNullElse(fetch.failure(), issuer + " publishes no usable key");
    }

    boolean hasFailed() {
        Fetch fetch = last;
        return fetch != null && fetch.failure() != null;
    }

    /** Returns whether the keys have been fetched within the last pause. */
    boolean areFresh() {
        Fetch fetch = last;
        return fetch != null && fetch.failure() == null && pauseLeftNanos() > 0;
    }

    /**
     * Fetches the keys once the pause is over. Returns whether a fetch that began after this call has succeeded, since
     * an earlier fetch may lack a key that the provider has just begun to use.
     */
    boolean refresh() {
        long askedNanos = System.nanoTime();
        boolean hasJustFailed = !areFresh() && pauseLeftNanos() > 0;
        if (hasJustFailed || pauseLeftNanos() > timing.patience().toNanos() || !waiters.tryAcquire()) {
            return false;
        }
        try {
            request().get(timing.patience().toMillis(), TimeUnit.MILLISECONDS);
            Fetch fetch = last;
            return fetch != null && fetch.failure() == null && fetch.begunNanos() - askedNanos >= 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            waiters.release();
        }
    }

    private long pauseLeftNanos() {
        Fetch fetch = last;
        return fetch == null ? 0 : Math.max(0, timing.pause().toNanos() - (System.nanoTime() - fetch.endedNanos()));
    }

    private synchronized Future<?> request() {
        if (requested.isDone() && !isClosed) {
            requested = new CompletableFuture<>();
            task.unpark();
        }
        return requested;
    }

    private long fetchIfDue() {
        if (!isClosed && restNanos() == 0) {
            fetch();
            requested.complete(true);
        }
        return isClosed ? Scheduler.END : restNanos();
    }

    private long restNanos() {
        Fetch fetch = last;
        long periodNanos = timing.period().toNanos() / (known.keys().isEmpty() ? FETCHES_PER_PERIOD_WITHOUT_KEYS : 1);
        return fetch == null || !requested.isDone() ? pauseLeftNanos()
                : Math.max(pauseLeftNanos(), periodNanos - (System.nanoTime() - fetch.endedNanos()));
    }

    private void fetch() {
        long begunNanos = System.nanoTime();
        Fetch before = last;
        String failure = null;
        try {
            take(client.fetchKeys(), before == null || before.failure() != null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        } catch (IOException | RuntimeException e) {
            // Nimbus throws unchecked exceptions for some malformed sets, and these must not end the periodic fetches.
            failure = printable(e instanceof IOException ? e.getMessage() : e);
            if (before == null || !failure.equals(before.failure())) {
                log.warn("The keys of {} cannot be fetched, so {}: {}", issuer,
                        known.keys().isEmpty() ? "no JWT is accepted" : "the known keys stay in force", failure);
            }
        }
        last = new Fetch(begunNanos, System.nanoTime(), failure);
    }

    private void take(JWKSet fetched, boolean isNews) {
        List<JWK> usable = fetched.toPublicJWKSet().getKeys().stream()
                .filter(key -> key instanceof ECKey || (key instanceof RSAKey && key.size() >= RSA_BITS_MIN)).toList();
        Set<Key> before = known.keys();
        known = new Known(new JWKSet(usable), Set.copyOf(KeyConverter.toJavaKeys(usable)));
        if (!isNews && before.equals(known.keys())) {
            return;
        }
        if (usable.isEmpty()) {
            log.warn("{} has no EC key and no RSA key of {} bits or more, so no JWT is accepted", issuer, RSA_BITS_MIN);
        } else {
            log.info("The keys of {} are {}", issuer, printable(usable.stream().map(JWK::getKeyID).toList()));
        }
    }

    private static String printable(@Nullable Object ofProvider) {
        return String.format("%.1000s", ofProvider).replaceAll("[^ -~]", "?");
    }

    @Override
    public void close() {
        isClosed = true;
        task.interrupt();
    }
}
