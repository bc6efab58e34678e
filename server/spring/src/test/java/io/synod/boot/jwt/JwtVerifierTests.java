package io.synod.boot.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpServer;
import io.synod.boot.jwt.ProviderKeys.Timing;
import io.synod.cluster.key.HttpRole;
import io.synod.node.access.Caller;
import io.synod.node.problem.ProblemException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JwtVerifierTests {

    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Timing ON_DEMAND = new Timing(NEVER, Duration.ZERO, SOON, SOON);
    private static final long START = 1_800_000_000;

    private final HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
            0);
    /** The issuer ends in a slash, as those of Auth0 do. */
    private final JwtSettings settings =
            new JwtSettings("http://127.0.0.1:" + provider.getAddress().getPort() + "/", "synod", "roles", Map.of(),
                    null, new JwtSettings.KeySource(null, null, null));
    private final ECKey first = key("first");
    private final ECKey second = key("second");
    private final AtomicInteger fetches = new AtomicInteger();
    private volatile String description = describe(settings.issuer(), settings.issuer() + "keys");
    private volatile String published = new JWKSet(first).toString();
    private volatile boolean hangs;
    private volatile Instant now = Instant.ofEpochSecond(START);

    JwtVerifierTests() throws IOException, JOSEException {
        for (String path : List.of("/keys", "/.well-known/openid-configuration")) {
            provider.createContext(path, exchange -> {
                fetches.addAndGet(path.equals("/keys") ? 1 : 0);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write((path.equals("/keys") ? published : description).getBytes(UTF_8));
                exchange.getResponseBody().flush();
                if (!hangs) {
                    exchange.close();
                }
            });
        }
        provider.start();
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    @Test
    void aTokenIsValidUntilItExpires() throws JOSEException {
        try (JwtVerifier verifier = verifier(ON_DEMAND)) {
            String token = signed(first, claims("nbf", START + 30));
            Caller caller = accepted(verifier, token);
            assertThat(caller).isEqualTo(new Caller("jwt:ada", HttpRole.READER));
            now = Instant.ofEpochSecond(START + 299);
            assertThat(verifier.verify(token)).isSameAs(caller);
            now = Instant.ofEpochSecond(START + 300);
            assertThat(caller.isValid()).isFalse();
            assertRefused(verifier, token, 401, "has expired");
        }
    }

    @Test
    void aWrongClaimIsNamed() throws JOSEException {
        try (JwtVerifier verifier = verifier(ON_DEMAND)) {
            accepted(verifier, signed(first, claims("aud", List.of("account", "synod"))));
            assertRefused(verifier, signed(first, claims("aud", "account")), 401, "aud claim");
            assertRefused(verifier, signed(first, claims("aud", null)), 401, "aud claim");
            assertRefused(verifier, signed(first, claims("iss", settings.issuer() + "other")), 401, "iss claim");
            assertRefused(verifier, signed(first, claims("cnf", Map.of("jkt", "a"))), 401, "binds it to a key");
            assertRefused(verifier, signed(first, claims("cnf", Map.of("x5t#S256", "a"))), 401, "binds it to a key");
            assertRefused(verifier, signed(first, claims("exp", null)), 401, "exp and sub");
            assertRefused(verifier, signed(first, claims("exp", "never")), 401, "malformed");
            assertRefused(verifier, signed(first, claims("sub", null)), 401, "exp and sub");
            assertRefused(verifier, signed(first, claims("nbf", START + 61)), 401, "before use time");
            assertRefused(verifier, signed(first, claims("roles", null)), 403, "no such claim");
            assertRefused(verifier, signed(first, claims("roles", "synod:reader")), 403, "synod:all");
        }
    }

    @Test
    void onlyASignatureByAStrongSigningKeyOfTheProviderCounts() throws JOSEException {
        RSAKey strong = new RSAKeyGenerator(2_048).generate();
        RSAKey weak = new RSAKeyGenerator(1_024, true).generate();
        publish(first, weak, strong, new ECKey.Builder(second).keyUse(KeyUse.ENCRYPTION).build());
        try (JwtVerifier verifier = verifier(ON_DEMAND)) {
            accepted(verifier, signed(JWSAlgorithm.RS256, "JWT", new RSASSASigner(strong)));
            accepted(verifier, signed(JWSAlgorithm.PS512, "at+jwt", new RSASSASigner(strong)));
            assertRefused(verifier, signed(JWSAlgorithm.RS256, "logout+jwt", new RSASSASigner(strong)), 401, "typ");
            assertRefused(verifier, signed(JWSAlgorithm.HS256, "JWT", new MACSigner(strong.toPublicKey().getEncoded())),
                    401, "algorithm");
            assertRefused(verifier, new PlainObject(claims()).serialize(), 401, "not signed");
            String changed = signed(first, claims())
                    .replaceFirst("\\..*\\.", "." + claims("roles", "synod:all:operator").toBase64URL() + ".");
            for (String token : List.of(changed, signed(key("first"), claims()), signed(second, claims()),
                    signed(JWSAlgorithm.RS256, "JWT",
                            new RSASSASigner(weak.toPrivateKey(), Set.of(AllowWeakRSAKey.getInstance()))))) {
                assertRefused(verifier, token, 401, "no present key");
            }
        }
    }

    @Test
    void rubbishIsRefusedOrLeftToTheGuard() {
        try (JwtVerifier verifier = verifier(ON_DEMAND)) {
            assertThat(verifier.verify("a-token-of-the-other-kind")).isNull();
            for (String json : List.of("null", "[]", "{", "{\"alg\":null}", "{\"a\":" + "[".repeat(12_000))) {
                Base64URL part = Base64URL.encode(json);
                assertRefused(verifier, part + "." + claims().toBase64URL() + ".AA", 401, "refused");
                assertRefused(verifier, new JWSHeader(JWSAlgorithm.ES256).toBase64URL() + "." + part + ".AA", 401,
                        "refused");
            }
        }
    }

    @Test
    void aNewKeyCountsAtOnceAndOnlyTheCallersOfADroppedKeyEnd() throws JOSEException {
        try (JwtVerifier verifier = verifier(ON_DEMAND)) {
            String token = signed(first, claims());
            Caller old = accepted(verifier, token);
            publish(first, second);
            Caller young = accepted(verifier, signed(second, claims()));
            assertThat(old.isValid()).isTrue();
            ECKey namesake = key("first");
            publish(namesake, second);
            accepted(verifier, signed(namesake, claims()));
            assertThat(List.of(old.isValid(), young.isValid())).containsExactly(false, true);
            assertRefused(verifier, token, 401, "no present key");
        }
    }

    @Test
    void knownKeysOutlastAnOutageAndADroppedKeyIsNoticedWithoutAnyCall() throws JOSEException {
        try (JwtVerifier verifier = verifier(new Timing(Duration.ofMillis(10), Duration.ZERO, SOON, SOON))) {
            Caller caller = accepted(verifier, signed(first, claims()));
            published = "{\"keys\":[null]}";
            int before = fetches.get();
            await().atMost(SOON).until(() -> fetches.get() > before + 1);
            assertRefused(verifier, signed(second, claims()), 503, "have not arrived");
            assertThat(caller.isValid()).isTrue();
            publish();
            await().atMost(SOON).until(() -> !caller.isValid());
        }
    }

    @Test
    void aTokenOfANewKeyWaitsForTheEndOfThePause() throws JOSEException {
        String old = signed(first, claims());
        String young = signed(second, claims());
        try (JwtVerifier verifier = verifier(new Timing(NEVER, Duration.ofMillis(500), SOON, SOON))) {
            accepted(verifier, old);
            publish(second);
            accepted(verifier, young);
            assertRefused(verifier, old, 401, "no present key");
            assertRefused(verifier, signed(key("unknown"), claims()), 401, "no present key");
        }
    }

    @Test
    void unknownKeysCauseOneFetchInEachPause() throws JOSEException {
        try (JwtVerifier verifier = verifier(new Timing(NEVER, NEVER, SOON, SOON))) {
            accepted(verifier, signed(first, claims()));
            for (int i = 0; i < 5; i++) {
                assertRefused(verifier, signed(key("unknown-" + i), claims()), 503, "have not arrived");
            }
            assertThat(fetches).hasValue(1);
        }
    }

    @Test
    void aProviderThatHangsHoldsOnlyAFewThreads() throws JOSEException {
        ExecutorService workers = Executors.newCachedThreadPool();
        try (JwtVerifier verifier = verifier(new Timing(NEVER, Duration.ZERO, NEVER, NEVER))) {
            accepted(verifier, signed(first, claims()));
            hangs = true;
            String unknown = signed(second, claims());
            AtomicInteger waiting = new AtomicInteger(16);
            for (int i = 0; i < 16; i++) {
                workers.execute(() -> {
                    assertRefused(verifier, unknown, 503, "have not arrived");
                    waiting.decrementAndGet();
                });
            }
            await().atMost(SOON).until(() -> waiting.get() <= ProviderKeys.WAITERS_MAX);
            accepted(verifier, signed(first, claims("sub", "another")));
        } finally {
            workers.shutdownNow();
        }
    }

    @Test
    void aStartWithoutKeysIsAnOutageThatEndsWithoutAnyCall() throws JOSEException {
        published = "<html>";
        try (JwtVerifier verifier = verifier(new Timing(Duration.ofMillis(100), Duration.ZERO, SOON, SOON))) {
            assertRefused(verifier, signed(first, claims()), 503, "have not arrived");
            assertThat(verifier.outage()).contains("no JSON object");
            publish(first);
            await().atMost(SOON).until(() -> verifier.outage() == null && !verifier.isCutOff());
            published = "<html>";
            await().atMost(SOON).until(verifier::isCutOff);
            assertThat(verifier.outage()).isNull();
        }
    }

    @Test
    void aWorkloadGetsRightsByItsSubjectOrByTheScopesOfOneResourceServer() throws JOSEException {
        JwtSettings workloads = new JwtSettings(settings.issuer(), "synod", "roles",
                Map.of("ada", List.of("read:stream:a")), "api", settings.keys());
        try (JwtVerifier verifier = new JwtVerifier(workloads, new ProviderKeys(workloads, ON_DEMAND), () -> now);
                JwtVerifier plain = verifier(ON_DEMAND)) {
            assertThat(accepted(verifier, signed(first, claims("roles", null))).grant()).hasToString("read:stream:a");
            String machine = scoped(null, "api/write:stream:b other/write:stream:c write:stream:d");
            assertThat(accepted(verifier, machine).grant()).hasToString("read:stream:a write:stream:b");
            assertRefused(plain, machine, 401, "aud claim");
            assertRefused(plain, scoped("synod", "synod/write:stream:b"), 403, "no rights");
            assertRefused(verifier, scoped(null, "write:stream:b api/test/write:stream:b"), 401, "aud claim");
            assertRefused(verifier, scoped("other", "api/write:stream:b"), 401, "aud claim");
        }
    }

    private String scoped(@Nullable String audience, String scopes) throws JOSEException {
        Map<String, Object> claims = new HashMap<>(claims("aud", audience).toJSONObject());
        claims.put("roles", scopes);
        return signed(first, new Payload(claims));
    }

    @Test
    void keysAtAnotherAddressAreFetchedWithThePresentToken(@TempDir Path directory) throws Exception {
        description = "<html>";
        provider.createContext("/guarded", exchange -> {
            try (exchange) {
                boolean isKnown = "Bearer new".equals(exchange.getRequestHeaders().getFirst("Authorization"));
                exchange.sendResponseHeaders(isKnown ? 200 : 401, 0);
                exchange.getResponseBody().write(published.getBytes(UTF_8));
            }
        });
        Path token = Files.writeString(directory.resolve("token"), "old");
        var source = new JwtSettings.KeySource(URI.create(settings.issuer() + "guarded"), token, null);
        ProviderClient client =
                new ProviderClient(new JwtSettings(settings.issuer(), "synod", "roles", Map.of(), null, source), SOON);
        assertThatIOException().isThrownBy(client::fetchKeys).withMessageContaining("status 401");
        Files.writeString(token, "secret\nsecret");
        assertThatIOException().isThrownBy(client::fetchKeys).withMessageNotContaining("secret");
        Files.writeString(token, "new\n");
        assertThat(client.fetchKeys().getKeys()).containsExactly(first.toPublicJWK());
    }

    @Test
    void aWrongAnswerOfTheProviderIsNamed() {
        published = "<html>";
        assertFetchFails(SOON, "no JSON object");
        published = "{}";
        assertFetchFails(SOON, "no JWK set");
        published = " ".repeat(1 << 20) + new JWKSet(first);
        assertFetchFails(SOON, "cannot be read");
        description = describe(settings.issuer(), settings.issuer() + "elsewhere");
        assertFetchFails(SOON, "status 404");
        description = describe(settings.issuer(), "keys");
        assertFetchFails(SOON, "jwks_uri");
        description = describe("other", settings.issuer() + "keys");
        assertFetchFails(SOON, "names the issuer 'other'");
        hangs = true;
        assertFetchFails(Duration.ofMillis(500), "has not answered");
    }

    @Test
    @Tag("long")
    void theCacheDropsTheTokenThatWasUnusedForLongest() throws JOSEException {
        try (JwtVerifier verifier = verifier(ON_DEMAND)) {
            String busy = signed(first, claims("sub", "busy"));
            String idle = signed(first, claims("sub", "idle"));
            Caller ofBusy = accepted(verifier, busy);
            Caller ofIdle = accepted(verifier, idle);
            for (int i = 0; i < JwtVerifier.CACHED_MAX; i++) {
                accepted(verifier, signed(first, claims("sub", "other-" + i)));
                assertThat(verifier.verify(busy)).isSameAs(ofBusy);
            }
            assertThat(verifier.verify(idle)).isEqualTo(ofIdle).isNotSameAs(ofIdle);
        }
    }

    private JwtVerifier verifier(Timing timing) {
        return new JwtVerifier(settings, new ProviderKeys(settings, timing), () -> now);
    }

    private void publish(JWK... keys) {
        published = new JWKSet(List.of(keys)).toString();
    }

    private static String describe(String issuer, String keys) {
        return "{\"issuer\":\"" + issuer + "\",\"jwks_uri\":\"" + keys + "\"}";
    }

    private static ECKey key(String id) throws JOSEException {
        return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
    }

    private Payload claims() {
        return claims("iat", START);
    }

    private Payload claims(String name, @Nullable Object value) {
        Map<String, @Nullable Object> claims = new HashMap<>();
        claims.putAll(Map.of("iss", settings.issuer(), "aud", "synod", "sub", "ada", "exp", START + 300,
                "roles", "synod:all:reader"));
        claims.put(name, value);
        return new Payload(claims);
    }

    private static String signed(ECKey key, Payload claims) throws JOSEException {
        JWSObject token =
                new JWSObject(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), claims);
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    private String signed(JWSAlgorithm algorithm, String type, JWSSigner signer) throws JOSEException {
        JWSObject token =
                new JWSObject(new JWSHeader.Builder(algorithm).type(new JOSEObjectType(type)).build(), claims());
        token.sign(signer);
        return token.serialize();
    }

    private static Caller accepted(JwtVerifier verifier, String token) {
        Caller caller = Objects.requireNonNull(verifier.verify(token));
        assertThat(caller.isValid()).isTrue();
        return caller;
    }

    private static void assertRefused(JwtVerifier verifier, String token, int status, String why) {
        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> verifier.verify(token))
                .withMessageContaining(why).withMessageNotContaining(token)
                .extracting(ProblemException::status).isEqualTo(status);
    }

    private void assertFetchFails(Duration timeout, String why) {
        assertThatIOException().isThrownBy(new ProviderClient(settings, timeout)::fetchKeys).withMessageContaining(why);
    }
}
