package io.synod.boot.jwt;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the scopes of a JWT allow. Other applications may have scopes in the same claim, and those scopes are ignored.
 *
 * <p>A provider mixes the scopes of all groups of a person. A right and {@code synod:all:ROLE} each have a meaning of
 * their own, so they add up. Any other scope that begins with {@code synod:} is refused and never ignored, because it
 * may be meant as a limit: ignoring the first scope of {@code synod:reader write:stream:a} would let a reader write.
 */
record ClaimedRights(HttpRole role, Grant grant) {

    /** A bare scope such as {@code operator} may be meant for another application. */
    private static final String ROLE_PREFIX = "synod:";
    /** If a role alone allowed all names, misspelling or removing a token's last right would lift its limit. */
    private static final String ALL_NAMES = "synod:all:";
    private static final Pattern ROLE_FOR_ALL = Pattern.compile("synod:all:(reader|submitter|operator)");
    /** Does not match the permissions of other applications, such as {@code read:billing:invoices}. */
    private static final Pattern READ_OR_WRITE = Pattern.compile("(?s)(read|write):(stream|consumer|object|lock):.*");
    private static final Pattern ERASE_OR_SKIP = Pattern.compile("(?s)(erase:stream|skip:object|skip:lock):.*");

    /** @throws IllegalArgumentException if the scopes allow nothing, or a scope that is meant for Synod is wrong */
    static ClaimedRights of(List<String> scopes) {
        requireKnownRoles(scopes);
        HttpRole forAll = Stream.of(HttpRole.values()).filter(role -> scopes.contains(ALL_NAMES + role.label()))
                .max(Comparator.naturalOrder()).orElse(null);
        List<String> rights = scopes.stream().filter(ClaimedRights::isRight).distinct().toList();
        if (rights.isEmpty()) {
            if (forAll == null) {
                throw new IllegalArgumentException("it needs a right such as write:stream:orders-, or a role for all"
                        + " names such as synod:all:reader");
            }
            return new ClaimedRights(forAll, Grant.ALL);
        }
        Grant grant = Grant.parse(rights);
        return new ClaimedRights(grant.neededRole(), grant).withAllNamesFor(forAll);
    }

    private ClaimedRights withAllNamesFor(@Nullable HttpRole forAll) {
        if (forAll == null) {
            return this;
        }
        return forAll.includes(role) ? new ClaimedRights(forAll, Grant.ALL)
                : new ClaimedRights(role, grant.withAllNamesFor(forAll));
    }

    /** @throws IllegalArgumentException unless there are scopes, and each of them allows something by itself */
    static void requireAllMeaningful(List<String> scopes) {
        for (String scope : scopes) {
            if (!isRight(scope) && !ROLE_FOR_ALL.matcher(scope).matches()) {
                throw new IllegalArgumentException("'" + scope + "' is neither a right nor synod:all:ROLE");
            }
        }
        var _ = of(scopes);
    }

    private static void requireKnownRoles(List<String> scopes) {
        for (String scope : scopes) {
            if (scope.startsWith(ROLE_PREFIX) && !ROLE_FOR_ALL.matcher(scope).matches()) {
                throw new IllegalArgumentException("'" + scope + "' " + remedyFor(scope));
            }
        }
    }

    private static String remedyFor(String scope) {
        return switch (scope) {
            case "synod:all" -> "names no role; replace it by synod:all:reader, synod:all:submitter or"
                    + " synod:all:operator, or remove it if the token has rights";
            case "synod:reader" -> "names nothing to read; replace it by synod:all:reader for all names, or by"
                    + " read:KIND:PREFIX in place of each right to write";
            case "synod:submitter" -> "names nothing to write; replace it by synod:all:submitter for all names, or by"
                    + " write:KIND:PREFIX";
            case "synod:operator" -> "names nothing to operate on; replace it by synod:all:operator for all names, or"
                    + " by erase:stream:PREFIX, skip:object:PREFIX and skip:lock:PREFIX";
            default -> "is none of synod:all:reader, synod:all:submitter and synod:all:operator";
        };
    }

    private static boolean isRight(String scope) {
        return READ_OR_WRITE.matcher(scope).matches() || ERASE_OR_SKIP.matcher(scope).matches();
    }
}
