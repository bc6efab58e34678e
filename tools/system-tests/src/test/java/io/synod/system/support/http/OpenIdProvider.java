package io.synod.system.support.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * An OpenID provider on the loopback, whose tokens have their roles where Keycloak puts them. It signs with the JDK
 * alone, so it shares no code with the services that verify its tokens. Thread-safe.
 */
public final class OpenIdProvider implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final String REALM = "/realms/test";
    private static final String AUDIENCE = "synod";

    private record SigningKey(String id, KeyPair pair) {}

    private final HttpServer server;
    private volatile SigningKey key = newKey();
    private volatile boolean hangs;

    /** Starts the provider on a free port. */
    public OpenIdProvider() throws IOException, GeneralSecurityException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        serve("/.well-known/openid-configuration", () -> Map.of("issuer", issuer(), "jwks_uri", issuer() + "/certs"));
        serve("/certs", () -> Map.of("keys", List.of(jwk(key))));
        server.start();
    }

    private void serve(String path, Supplier<Object> document) {
        server.createContext(REALM + path, exchange -> {
            if (!hangs) {
                try (exchange) {
                    exchange.getResponseHeaders().set("Content-Type", "application/json");
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(JSON.writeValueAsBytes(document.get()));
                }
            }
        });
    }

    public String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + REALM;
    }

    /** Returns the variables that make services take this provider's tokens. They need those of {@link Guarded} too. */
    public Map<String, String> environment() {
        return Map.of("PAXOS_SECURITY_JWT_ISSUER", issuer(), "PAXOS_SECURITY_JWT_AUDIENCE", AUDIENCE,
                "PAXOS_SECURITY_JWT_CLAIM", "realm_access.roles");
    }

    /**
     * Returns a new token.
     *
     * @param lifetime ends up to a second early, because an expiry is a whole second
     * @param words such as {@code synod:all:submitter} or {@code write:stream:orders-}
     */
    public String token(String subject, Duration lifetime, String... words) {
        SigningKey signing = key;
        String content = encoded(Map.of("alg", "RS256", "typ", "JWT", "kid", signing.id())) + "."
                + encoded(Map.of("iss", issuer(), "aud", List.of("account", AUDIENCE), "sub", subject,
                        "exp", Instant.now().plus(lifetime).getEpochSecond(), "jti", UUID.randomUUID().toString(),
                        "realm_access", Map.of("roles", List.of(words))));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(signing.pair().getPrivate());
            signature.update(content.getBytes(US_ASCII));
            return content + "." + BASE64.encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Withdraws all tokens so far, by publishing a new key in place of the old one. */
    public void replaceKey() throws GeneralSecurityException {
        key = newKey();
    }

    /** Says whether the requests that come from now on are left without an answer. */
    public void setHanging(boolean hanging) {
        hangs = hanging;
    }

    private static SigningKey newKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        return new SigningKey(UUID.randomUUID().toString(), generator.generateKeyPair());
    }

    private static Map<String, String> jwk(SigningKey key) {
        RSAPublicKey shown = (RSAPublicKey) key.pair().getPublic();
        return Map.of("kty", "RSA", "use", "sig", "kid", key.id(), "n", unsigned(shown.getModulus()),
                "e", unsigned(shown.getPublicExponent()));
    }

    private static String unsigned(BigInteger number) {
        byte[] bytes = number.toByteArray();
        return BASE64.encodeToString(Arrays.copyOfRange(bytes, bytes[0] == 0 ? 1 : 0, bytes.length));
    }

    private static String encoded(Object json) {
        return BASE64.encodeToString(JSON.writeValueAsBytes(json));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
