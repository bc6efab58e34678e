package io.synod.boot.jwt;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the words of a JWT allow. Other applications may have words in the same claim, and those words are ignored.
 *
 * <p>A provider mixes the words of all groups of a person. A right and {@code synod:all:ROLE} each have a meaning of
 * their own, so they add up. The words {@code synod:all} and {@code synod:ROLE} of version 0.5.0 change the meaning of
 * other words, which may come from another group.
 *
 * @param ambiguity says how ambiguous words were read; null if there are none
 */
record ClaimedRights(HttpRole role, Grant grant, @Nullable String ambiguity) {

    /** A bare word such as {@code operator} may be meant for another application. */
    private static final String ROLE_PREFIX = "synod:";
    /** If a role alone allowed all names, misspelling or removing a token's last right would lift its limit. */
    private static final String ALL_NAMES = "synod:all";
    private static final Pattern ROLE_FOR_ALL = Pattern.compile("synod:all:(reader|submitter|operator)");
    private static final Pattern BARE_WORD = Pattern.compile("synod:(all|reader|submitter|operator)");
    /** Does not match the permissions of other applications, such as {@code read:billing:invoices}. */
    private static final Pattern READ_OR_WRITE = Pattern.compile("(?s)(read|write):(stream|consumer|object|lock):.*");
    private static final Pattern ERASE_OR_SKIP = Pattern.compile("(?s)(erase:stream|skip:object|skip:lock):.*");

    /** @throws IllegalArgumentException if the words allow nothing, or a word that is meant for Synod is wrong */
    static ClaimedRights of(List<String> words) {
        requireKnownRoles(words);
        HttpRole bare = highest(words, ROLE_PREFIX);
        HttpRole forAll = highest(words, ALL_NAMES + ":");
        boolean hasAll = words.contains(ALL_NAMES);
        boolean hasPrefixes = words.stream().anyMatch(READ_OR_WRITE.asMatchPredicate());
        if (hasAll && !hasPrefixes && bare != null && (forAll == null || bare.includes(forAll))) {
            forAll = bare;
        }
        String ambiguity = hasPrefixes ? ambiguityOf(hasAll, bare) : null;
        List<String> rights = words.stream().filter(ClaimedRights::isRight)
                .map(word -> bare == HttpRole.READER ? word.replaceFirst("^write:", "read:") : word).distinct()
                .toList();
        if (rights.isEmpty()) {
            if (forAll == null) {
                throw new IllegalArgumentException("it needs a right such as write:stream:orders-, or a role for all"
                        + " names such as synod:all:reader");
            }
            return new ClaimedRights(forAll, Grant.ALL, null);
        }
        Grant grant = Grant.parse(rights);
        HttpRole role = bare != null && !hasAll && bare.includes(grant.neededRole()) ? bare : grant.neededRole();
        return new ClaimedRights(role, grant, ambiguity).withAllNamesFor(forAll);
    }

    private ClaimedRights withAllNamesFor(@Nullable HttpRole forAll) {
        if (forAll == null) {
            return this;
        }
        return forAll.includes(role) ? new ClaimedRights(forAll, Grant.ALL, ambiguity)
                : new ClaimedRights(role, grant.withAllNamesFor(forAll), ambiguity);
    }

    /** @throws IllegalArgumentException unless there are words, and each of them allows something by itself */
    static void requireUnambiguous(List<String> words) {
        for (String word : words) {
            if (!isRight(word) && !ROLE_FOR_ALL.matcher(word).matches()) {
                throw new IllegalArgumentException("'" + word + "' is neither a right nor synod:all:ROLE");
            }
        }
        var _ = of(words);
    }

    private static void requireKnownRoles(List<String> words) {
        for (String word : words) {
            if (word.startsWith(ROLE_PREFIX) && !BARE_WORD.matcher(word).matches()
                    && !ROLE_FOR_ALL.matcher(word).matches()) {
                throw new IllegalArgumentException(
                        "'" + word + "' is none of synod:all:reader, synod:all:submitter and synod:all:operator");
            }
        }
    }

    private static boolean isRight(String word) {
        return READ_OR_WRITE.matcher(word).matches() || ERASE_OR_SKIP.matcher(word).matches();
    }

    private static @Nullable HttpRole highest(List<String> words, String prefix) {
        return Stream.of(HttpRole.values()).filter(role -> words.contains(prefix + role.label()))
                .max(Comparator.naturalOrder()).orElse(null);
    }

    private static @Nullable String ambiguityOf(boolean hasAll, @Nullable HttpRole bare) {
        if (hasAll) {
            return "synod:all is ignored beside rights; replace it and its role by synod:all:ROLE";
        }
        if (bare == HttpRole.OPERATOR) {
            return "synod:operator can allow erasing and skipping wherever any group may write; replace it by"
                    + " erase:stream:PREFIX and skip:object:PREFIX";
        }
        return bare == HttpRole.READER ? "synod:reader takes away the rights to write of all groups; remove it" : null;
    }
}
