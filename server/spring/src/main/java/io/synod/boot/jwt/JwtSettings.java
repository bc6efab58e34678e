package io.synod.boot.jwt;

import static io.synod.cluster.property.PaxosProperties.HTTP_TOKEN_FILE;
import static io.synod.cluster.property.PaxosProperties.JWT_AUDIENCE;
import static io.synod.cluster.property.PaxosProperties.JWT_CA_FILE;
import static io.synod.cluster.property.PaxosProperties.JWT_CLAIM;
import static io.synod.cluster.property.PaxosProperties.JWT_ISSUER;
import static io.synod.cluster.property.PaxosProperties.JWT_KEYS_TOKEN_FILE;
import static io.synod.cluster.property.PaxosProperties.JWT_KEYS_URL;
import static io.synod.cluster.property.PaxosProperties.JWT_RESOURCE_SERVER;
import static io.synod.cluster.property.PaxosProperties.JWT_SUBJECTS;
import static io.synod.cluster.property.PaxosProperties.ROLE;
import static io.synod.cluster.property.PaxosProperties.TOKENS_FILE;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.part.HttpTokens;
import java.io.File;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which JWTs a service takes. This class uses nothing of Nimbus, which a service without an issuer never loads.
 *
 * @param issuer the exact value of the claim {@code iss}
 * @param audience a value that the claim {@code aud} must have
 * @param claim the name of the claim with the role and the rights
 * @param subjects the scopes that subjects have beside those of their claim
 * @param resourceServer what stands before a slash in the scopes that are meant for this cluster; null if nothing does
 * @param keys how the provider's keys are reached
 */
public record JwtSettings(String issuer, String audience, String claim, Map<String, List<String>> subjects,
        @Nullable String resourceServer, KeySource keys) {

    private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";
    private static final int PORT_MAX = 65_535;

    /**
     * How the provider's keys are reached.
     *
     * @param url null if the issuer's description names it
     * @param tokenFile has the bearer token for that URL; null if the keys are public
     * @param caFile has the authorities to trust; null for those of the JVM
     */
    public record KeySource(@Nullable URI url, @Nullable Path tokenFile, @Nullable Path caFile) {}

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
            if (!claim.equals(JWT_CLAIM.byDefault()) || !properties.get(JWT_SUBJECTS).isEmpty()
                    || Stream.of(JWT_AUDIENCE, JWT_RESOURCE_SERVER, JWT_KEYS_URL, JWT_KEYS_TOKEN_FILE, JWT_CA_FILE)
                            .anyMatch(property -> properties.find(property) != null)) {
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
        return new JwtSettings(issuer.strip(), audience.strip(), claim.strip(), readSubjects(properties),
                readResourceServer(properties), readKeySource(properties));
    }

    private static Map<String, List<String>> readSubjects(PropertyValues properties) {
        Map<String, List<String>> subjects = new HashMap<>();
        for (String entry : properties.get(JWT_SUBJECTS)) {
            List<String> parts = List.of(entry.strip().split("\\s+", -1));
            List<String> scopes = parts.subList(1, parts.size());
            try {
                ClaimedRights.requireAllMeaningful(scopes);
            } catch (IllegalArgumentException e) {
                throw JWT_SUBJECTS.refuse(entry, "must be a subject and its rights; " + e.getMessage());
            }
            if (subjects.put(parts.getFirst(), scopes) != null) {
                throw JWT_SUBJECTS.refuse(entry, "another entry has that subject");
            }
        }
        return Map.copyOf(subjects);
    }

    private static @Nullable String readResourceServer(PropertyValues properties) {
        String name = properties.find(JWT_RESOURCE_SERVER);
        if (name != null && !name.strip().matches("\\S+")) {
            throw JWT_RESOURCE_SERVER.refuse(name, "must be the identifier of one resource server, such as synod");
        }
        return name == null ? null : name.strip();
    }

    private static KeySource readKeySource(PropertyValues properties) {
        String address = properties.find(JWT_KEYS_URL);
        URI url = address == null ? null : url(address.strip());
        if (address != null && (url == null || !(isEncrypted(url) || isLoopback(url)))) {
            throw JWT_KEYS_URL.refuse(address.replaceFirst("//.*@", "//...@"),
                    "must be an https URL without a user, or an http URL of the loopback");
        }
        String tokenFile = properties.find(JWT_KEYS_TOKEN_FILE);
        if (tokenFile != null && url == null) {
            throw JWT_KEYS_TOKEN_FILE.refuse(tokenFile, "its token is sent only to " + JWT_KEYS_URL + ", so set that");
        }
        return new KeySource(url, file(properties, JWT_KEYS_TOKEN_FILE), file(properties, JWT_CA_FILE));
    }

    private static @Nullable Path file(PropertyValues properties, Property<String> property) {
        String name = properties.find(property);
        if (name != null && !new File(name.strip()).isFile()) {
            throw property.refuse(name, "must be the path of a file");
        }
        return name == null ? null : Path.of(name.strip());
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
