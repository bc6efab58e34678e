package io.synod.boot.jwt;

import static io.synod.cluster.property.PaxosProperties.HTTP_TOKEN_FILE;
import static io.synod.cluster.property.PaxosProperties.JWT_AUDIENCE;
import static io.synod.cluster.property.PaxosProperties.JWT_CLAIM;
import static io.synod.cluster.property.PaxosProperties.JWT_ISSUER;
import static io.synod.cluster.property.PaxosProperties.ROLE;
import static io.synod.cluster.property.PaxosProperties.TOKENS_FILE;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.part.HttpTokens;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Says which JWTs a service takes. This class uses nothing of Nimbus, which a service without an issuer never loads.
 *
 * @param issuer the exact value of the claim {@code iss}
 * @param audience a value that the claim {@code aud} must have
 * @param claim the name of the claim with the role and the rights
 */
public record JwtSettings(String issuer, String audience, String claim) {

    private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";
    private static final int PORT_MAX = 65_535;

    /**
     * Reads and checks the properties, without calling the provider. Returns null if no issuer is configured.
     *
     * @throws ConfigurationException naming the property that is wrong or missing
     */
    public static @Nullable JwtSettings of(PropertyValues properties) {
        String issuer = properties.find(JWT_ISSUER);
        String audience = properties.find(JWT_AUDIENCE);
        String claim = properties.get(JWT_CLAIM);
        if (issuer == null) {
            if (audience != null || !claim.equals(JWT_CLAIM.byDefault())) {
                throw JWT_ISSUER.refuse(null, "the other properties of paxos.security.jwt need the provider's URL");
            }
            return null;
        }
        checkIssuer(issuer.strip());
        if (audience == null || audience.isBlank()) {
            throw JWT_AUDIENCE.refuse(audience,
                    "an issuer needs an audience, or the provider's tokens for other applications would count here");
        }
        if (claim.isBlank()) {
            throw JWT_CLAIM.refuse(claim, "must name a claim, such as roles or realm_access.roles");
        }
        requireTokenOfServices(properties);
        return new JwtSettings(issuer.strip(), audience.strip(), claim.strip());
    }

    private static void checkIssuer(String issuer) {
        URI url = url(issuer);
        if (url == null || url.getRawQuery() != null || url.getRawFragment() != null) {
            throw JWT_ISSUER.refuse(issuer.replaceFirst("//.*@", "//...@"),
                    "must be an https URL without a user, a query or a fragment, as in the tokens' claim iss");
        }
        if (!isEncrypted(url) && !isLoopback(url)) {
            throw JWT_ISSUER.refuse(issuer, "must begin with https:// unless its host is the loopback, since anyone"
                    + " who can change the provider's keys on their way can forge tokens");
        }
        if (issuer.endsWith(DISCOVERY_PATH)) {
            throw JWT_ISSUER.refuse(issuer, "must be the issuer itself, without " + DISCOVERY_PATH);
        }
    }

    private static void requireTokenOfServices(PropertyValues properties) {
        String why = "services call each other with a token of their own, also with " + JWT_ISSUER
                + "; 'synod token cluster submitter' makes ";
        if (!HttpTokens.inForce(properties)) {
            throw TOKENS_FILE.refuse(null, why + "its entry");
        }
        boolean callsOthers = switch (properties.get(ROLE)) {
            case ACCEPTOR, PROPOSER -> false;
            case LEARNER, CLIENT, REPLICA -> true;
        };
        if (callsOthers && properties.find(HTTP_TOKEN_FILE) == null) {
            throw HTTP_TOKEN_FILE.refuse(null, why + "its file");
        }
    }

    /** Returns where the provider describes itself (OpenID Connect Discovery 1.0, section 4). */
    URI discovery() {
        return URI.create(issuer.replaceFirst("/$", "") + DISCOVERY_PATH);
    }

    /** Returns whether keys from an address are as safe on their way as the provider's description is. */
    boolean mayFetchKeysFrom(String address) {
        URI url = url(address);
        return url != null && (isEncrypted(url) || (isLoopback(url) && !isEncrypted(discovery())));
    }

    private static @Nullable URI url(String text) {
        try {
            URI url = new URI(text);
            boolean isOfHttp = isEncrypted(url) || "http".equals(url.getScheme());
            return isOfHttp && url.getHost() != null && url.getUserInfo() == null && url.getPort() <= PORT_MAX
                    ? url : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }

    private static boolean isEncrypted(URI url) {
        return "https".equals(url.getScheme());
    }

    /** No name is looked up, because a name may stand for another address later. */
    private static boolean isLoopback(URI url) {
        try {
            return "localhost".equalsIgnoreCase(url.getHost())
                    || InetAddress.ofLiteral(url.getHost()).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
