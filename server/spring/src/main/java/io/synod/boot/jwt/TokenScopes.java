package io.synod.boot.jwt;

import static io.synod.cluster.property.PaxosProperties.JWT_SUBJECTS;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the scopes of a JWT that may give it rights at this cluster. */
record TokenScopes(JwtSettings settings) {

    /** Returns whether the provider has made a token for this cluster, and not for another application. */
    boolean isForThisCluster(JWTClaimsSet claims) {
        return claims.getAudience().isEmpty() ? !ofResourceServer(claimed(claims)).isEmpty()
                : claims.getAudience().contains(settings.audience());
    }

    /**
     * Returns the scopes of a token that {@link #isForThisCluster is for this cluster}, with those of its subject.
     *
     * @throws IllegalArgumentException if there are none because the claim is missing or malformed
     */
    List<String> of(JWTClaimsSet claims) {
        List<String> claimed = claimed(claims);
        List<String> scopes = new ArrayList<>(settings.subjects().getOrDefault(claims.getSubject(), List.of()));
        if (claimed == null && scopes.isEmpty()) {
            throw new IllegalArgumentException(find(claims.getClaims(), settings.claim()) == null
                    ? "the token has no such claim, and " + JWT_SUBJECTS + " does not list its subject"
                    : "it must be a string or an array of strings");
        }
        scopes.addAll(ofResourceServer(claimed));
        // Without an audience, only the resource server's name says whom a scope is meant for.
        if (claimed != null && !claims.getAudience().isEmpty()) {
            scopes.addAll(claimed);
        }
        return scopes;
    }

    private List<String> ofResourceServer(@Nullable List<String> scopes) {
        if (scopes == null || settings.resourceServer() == null) {
            return List.of();
        }
        // The name of a scope has no slash, so synod/test/x belongs to the resource server synod/test.
        String prefix = settings.resourceServer() + "/";
        return scopes.stream().filter(scope -> scope.startsWith(prefix) && scope.indexOf('/', prefix.length()) < 0)
                .map(scope -> scope.substring(prefix.length())).toList();
    }

    /** Returns null unless the claim is a string of scopes with blanks between them, or an array of scopes. */
    private @Nullable List<String> claimed(JWTClaimsSet claims) {
        Object claim = find(claims.getClaims(), settings.claim());
        if (claim instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
            return list.stream().map(String.class::cast).toList();
        }
        return claim instanceof String text ? List.of(text.split("\\s+", -1)) : null;
    }

    /** A dot leads into an object, as in Keycloak's claims, or is part of a name, as in the URLs that Auth0 uses. */
    private static @Nullable Object find(Map<?, ?> members, String path) {
        Object found = members.get(path);
        for (int dot = path.indexOf('.'); found == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (members.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                found = find(inner, path.substring(dot + 1));
            }
        }
        return found;
    }
}
