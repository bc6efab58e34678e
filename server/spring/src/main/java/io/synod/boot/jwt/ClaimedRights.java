package io.synod.boot.jwt;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a JWT's claim allows. Other applications may have words in the same claim, and those words are ignored. */
record ClaimedRights(HttpRole role, Grant grant) {

    /** A bare word such as {@code operator} may be meant for another application. */
    private static final String ROLE_PREFIX = "synod:";
    /** If a role alone allowed all names, misspelling or removing a token's last right would lift its limit. */
    private static final String ALL_NAMES = "synod:all";
    /** Does not match the permissions of other applications, such as {@code read:billing:invoices}. */
    private static final Pattern MEANT_AS_RIGHT = Pattern.compile("(?s)(read|write):(stream|consumer|object|lock):.*");

    /**
     * Reads a claim, which is a string of words with blanks between them, or an array of words.
     *
     * @throws IllegalArgumentException if the claim allows nothing, or a word that is meant for Synod is wrong
     */
    static ClaimedRights of(Map<String, Object> claims, String name) {
        List<String> words = words(find(claims, name));
        List<String> rights = words.stream().filter(MEANT_AS_RIGHT.asMatchPredicate()).toList();
        HttpRole named = words.stream().filter(word -> word.startsWith(ROLE_PREFIX) && !word.equals(ALL_NAMES))
                .map(ClaimedRights::roleOf).max(Comparator.naturalOrder()).orElse(null);
        if (words.contains(ALL_NAMES)) {
            if (!rights.isEmpty()) {
                throw new IllegalArgumentException("it has both " + ALL_NAMES + " and rights; give only one of them");
            }
            if (named == null) {
                throw new IllegalArgumentException(ALL_NAMES + " needs a role such as synod:reader beside it");
            }
            return new ClaimedRights(named, Grant.ALL);
        }
        if (rights.isEmpty()) {
            throw new IllegalArgumentException("it needs a right such as write:stream:orders-, or " + ALL_NAMES
                    + " for all names together with a role such as synod:reader");
        }
        Grant grant = Grant.parse(rights);
        HttpRole implied = grant.allowsWriting() ? HttpRole.SUBMITTER : HttpRole.READER;
        return new ClaimedRights(named == null ? implied : named, grant);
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

    private static List<String> words(@Nullable Object claim) {
        return switch (claim) {
            case null -> throw new IllegalArgumentException("the token has no such claim");
            case String text -> List.of(text.split("\\s+", -1));
            case List<?> list when list.stream().allMatch(String.class::isInstance) ->
                    list.stream().map(String.class::cast).toList();
            default -> throw new IllegalArgumentException("it must be a string or an array of strings");
        };
    }

    private static HttpRole roleOf(String word) {
        return Arrays.stream(HttpRole.values()).filter(role -> word.equals(ROLE_PREFIX + role.label())).findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + word + "' is none of synod:reader, synod:submitter, synod:operator and " + ALL_NAMES));
    }
}
