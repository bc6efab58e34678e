package io.synod.boot.jwt;

import static io.synod.cluster.property.PaxosProperties.JWT_AUDIENCE;
import static io.synod.cluster.property.PaxosProperties.JWT_CLAIM;
import static io.synod.cluster.property.PaxosProperties.JWT_ISSUER;
import static io.synod.cluster.property.PaxosProperties.JWT_RESOURCE_SERVER;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.JWTClaimsSetVerifier;
import io.synod.cluster.key.HttpToken;
import io.synod.node.access.Caller;
import io.synod.node.access.TokenVerifier;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.net.HttpURLConnection;
import java.security.Key;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Judges the JWTs of one provider. A caller is valid until its token expires, or the key that has signed the token
 * leaves the provider's set. Only a token that no known key has signed waits for the provider, and for 2 s at most.
 * Thread-safe.
 */
public final class JwtVerifier implements TokenVerifier, AutoCloseable {

    static final int CACHED_MAX = 4_096;

    private static final List<JWSAlgorithm> ALGORITHMS = List.of(JWSAlgorithm.RS256, JWSAlgorithm.RS384,
            JWSAlgorithm.RS512, JWSAlgorithm.PS256, JWSAlgorithm.PS384, JWSAlgorithm.PS512, JWSAlgorithm.ES256,
            JWSAlgorithm.ES384, JWSAlgorithm.ES512);
    /** By default Nimbus refuses the type that RFC 9068 gives to access tokens. Null allows a token without a type. */
    private static final JOSEObjectTypeVerifier<SecurityContext> TYPES = new DefaultJOSEObjectTypeVerifier<>(
            JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), new JOSEObjectType("application/at+jwt"), null);
    private static final Pattern THREE_PARTS = Pattern.compile("[\\w=-]++\\.[\\w=-]++\\.[\\w=-]*+");
    /** The name of a listed token has no colon, so no subject passes for such a token in the audit log. */
    private static final String NAME_PREFIX = "jwt:";

    private final String claim;
    private final TokenScopes scopes;
    private final InstantSource clock;
    private final ProviderKeys keys;
    private final JWSKeySelector<SecurityContext> selector;
    private final JWTClaimsSetVerifier<SecurityContext> claimsVerifier;
    /** The callers by the hashes of their tokens. Each call shows its token again, and a signature is slow to check. */
    private final Map<String, Caller> verified = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Caller> eldest) {
            return size() > CACHED_MAX;
        }
    });

    /**
     * Begins to fetch the provider's keys, and does not wait for them.
     *
     * @param clock has the time by which tokens expire. It must not wait
     */
    public JwtVerifier(JwtSettings settings, InstantSource clock) {
        this(settings, new ProviderKeys(settings, ProviderKeys.Timing.USUAL), clock);
    }

    JwtVerifier(JwtSettings settings, ProviderKeys keys, InstantSource clock) {
        this.claim = settings.claim();
        this.scopes = new TokenScopes(settings);
        this.clock = clock;
        this.keys = keys;
        this.selector =
                new JWSVerificationKeySelector<>(Set.copyOf(ALGORITHMS), (wanted, _) -> wanted.select(keys.set()));
        this.claimsVerifier = new DefaultJWTClaimsVerifier<>(
                new JWTClaimsSet.Builder().issuer(settings.issuer()).build(), Set.of()) {
            @Override
            protected Date currentTime() {
                return Date.from(clock.instant());
            }
        };
    }

    /** {@inheritDoc} A genuine token whose claim allows nothing is refused with status 403. */
    @Override
    public @Nullable Caller verify(String token) {
        String hash = HexFormat.of().formatHex(HttpToken.hashOf(token));
        Caller caller = verified.get(hash);
        if (caller == null || !caller.isValid()) {
            if (!THREE_PARTS.matcher(token).matches()) {
                return null;
            }
            caller = judge(token, caller != null);
            verified.put(hash, caller);
        }
        return caller;
    }

    private Caller judge(String token, boolean wasAccepted) {
        SignedJWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = SignedJWT.parse(token);
            claims = jwt.getJWTClaimsSet();
        } catch (ParseException | RuntimeException e) {
            // Nimbus throws unchecked exceptions for some malformed headers.
            throw refused("it is malformed or not signed");
        }
        // The signature comes last, so that an expired or foreign token never causes a call to the provider.
        checkHeader(jwt);
        Instant expiry = checkClaims(claims);
        Key key = requireSigner(jwt, wasAccepted);
        String name = NAME_PREFIX + claims.getSubject();
        try {
            ClaimedRights rights = ClaimedRights.of(scopes.of(claims));
            return new Caller(name, rights.role(), rights.grant(),
                    () -> clock.instant().isBefore(expiry) && keys.has(key));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, ProblemType.ROLE_TOO_SMALL,
                    "the claim '" + claim + "' (" + JWT_CLAIM + ") gives " + name + " no rights: " + e.getMessage());
        }
    }

    private static void checkHeader(SignedJWT jwt) {
        if (!ALGORITHMS.contains(jwt.getHeader().getAlgorithm())) {
            throw refused("its algorithm must be one of " + ALGORITHMS);
        }
        try {
            TYPES.verify(jwt.getHeader().getType(), null);
        } catch (BadJOSEException e) {
            throw refused("its typ must be JWT or at+jwt");
        }
    }

    /** Returns when the token expires. */
    private Instant checkClaims(JWTClaimsSet claims) {
        // Nimbus would take a required claim whose value is null as present.
        if (claims.getExpirationTime() == null || claims.getSubject() == null || claims.getSubject().isEmpty()) {
            throw refused("it must have the claims exp and sub");
        }
        // Nimbus allows clocks to differ by a minute. Only nbf needs that, since a client can replace an expired token.
        Instant expiry = claims.getExpirationTime().toInstant();
        Instant now = clock.instant();
        if (!now.isBefore(expiry)) {
            throw refused("it has expired at " + expiry + ", and the time here is " + now);
        }
        try {
            claimsVerifier.verify(claims, null);
        } catch (BadJOSEException e) {
            throw refused(e.getMessage() + " (iss must be " + JWT_ISSUER + ", and the time of nbf must have come)");
        }
        if (!scopes.isForThisCluster(claims)) {
            throw refused("its aud claim lacks the value of " + JWT_AUDIENCE + " (Keycloak needs an audience mapper,"
                    + " and Cognito a scope of " + JWT_RESOURCE_SERVER + ")");
        }
        if (claims.getClaim("cnf") != null) {
            throw refused("its cnf claim binds it to a key (DPoP or mutual TLS), and services check no proof of that"
                    + " key; ask the provider for a bearer token");
        }
        return expiry;
    }

    private Key requireSigner(SignedJWT jwt, boolean wasAccepted) {
        Key key = signer(jwt);
        if (key != null) {
            return key;
        }
        // The key of a token that was accepted before is not new but dropped, and its many callers need not wait.
        boolean areCurrent = (wasAccepted && keys.areFresh()) || keys.refresh();
        key = signer(jwt);
        if (key == null) {
            throw areCurrent ? refused("no present key of the provider has signed it")
                    : ProblemException.unavailable("no known key has signed the JWT, and the"
                            + " provider's keys have not arrived; try again, or see this service's log output");
        }
        return key;
    }

    /** Nimbus's processor takes the same steps, but does not tell which key has signed a token. */
    private @Nullable Key signer(SignedJWT jwt) {
        try {
            return selector.selectJWSKeys(jwt.getHeader(), null).stream().filter(key -> hasSigned(key, jwt)).findAny()
                    .orElse(null);
        } catch (JOSEException e) {
            throw new IllegalStateException("the keys are in memory, so selecting them cannot fail", e);
        }
    }

    private static boolean hasSigned(Key key, SignedJWT jwt) {
        try {
            return jwt.verify(new DefaultJWSVerifierFactory().createJWSVerifier(jwt.getHeader(), key));
        } catch (JOSEException e) {
            // The key does not fit the algorithm, as when it lies on another curve.
            return false;
        }
    }

    private static ProblemException refused(String why) {
        return new ProblemException(HttpURLConnection.HTTP_UNAUTHORIZED, ProblemType.WRONG_TOKEN,
                "the JWT is refused: " + why);
    }

    @Override
    public @Nullable String outage() {
        return keys.whyNone();
    }

    @Override
    public boolean isCutOff() {
        return keys.hasFailed();
    }

    @Override
    public void close() {
        keys.close();
    }
}
