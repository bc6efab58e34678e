package io.synod.cluster.key;

import io.synod.protocol.stream.StreamLimits;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names that a token may use. A grant narrows what the token's {@link HttpRole} allows, and never widens it. It is
 * written as words of the form {@code ACCESS:KIND:PREFIX}, such as {@code write:stream:orders-}. Immutable.
 */
public final class Grant {

    /** The grant of a token that only its role limits. */
    public static final Grant ALL = new Grant(List.of(), HttpRole.OPERATOR);

    /** The number of words is bounded because each name in a request is compared with every word. */
    public static final int WORDS_MAX = 100;

    /** A prefix has the characters of an OAuth scope (RFC 6749, 3.3), without those that would end an entry. */
    private static final Pattern PREFIX = Pattern.compile("[!-~&&[^\"\\\\,#*]]*\\*?");
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final char UNDECODABLE = 0xFFFD;

    /** What a token may do with a name. Each access includes those before it. */
    public enum Access {
        READ(HttpRole.READER),
        WRITE(HttpRole.SUBMITTER),
        /** Erasing a stream, or skipping an object's commands. Its words begin with erase and skip. */
        OPERATE(HttpRole.OPERATOR);

        private final HttpRole role;

        Access(HttpRole role) {
            this.role = role;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What a name stands for. A set of locks is an object, so the kind {@code lock} means {@link #OBJECT}. */
    public enum Kind {
        STREAM,
        CONSUMER,
        OBJECT;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Right(String word, Access access, Kind kind, String prefix) {}

    private final List<Right> rights;
    /** The highest role that this grant does not narrow; null if it narrows every role. */
    private final @Nullable HttpRole forAllNames;

    private Grant(List<Right> rights, @Nullable HttpRole forAllNames) {
        this.rights = rights;
        this.forAllNames = forAllNames;
    }

    /** Returns a grant that also allows all that a role allows, for all names. */
    public Grant withAllNamesFor(HttpRole role) {
        return coversAllNamesFor(role) ? this : new Grant(rights, role);
    }

    /**
     * Reads a limited grant.
     *
     * @param words 1 to {@value #WORDS_MAX} words, in any order
     * @throws IllegalArgumentException if a word is malformed, or the number of words is wrong
     */
    public static Grant parse(Collection<String> words) {
        if (words.isEmpty() || words.size() > WORDS_MAX) {
            throw new IllegalArgumentException(
                    "a limited token has " + words.size() + " rights; must have 1 to " + WORDS_MAX);
        }
        return new Grant(words.stream().distinct().sorted().map(Grant::right).toList(), null);
    }

    private static Right right(String word) {
        String[] parts = word.split(":", 3);
        if (!parts[0].matches("read|write|erase|skip") || parts.length < 3) {
            // The word is not quoted, because it may be a token that somebody has put here by mistake.
            throw new IllegalArgumentException("a right must be read:KIND:PREFIX, write:KIND:PREFIX,"
                    + " erase:stream:PREFIX or skip:object:PREFIX, such as write:stream:orders-");
        }
        Kind kind = switch (parts[1]) {
            case "stream" -> Kind.STREAM;
            case "consumer" -> Kind.CONSUMER;
            case "object", "lock" -> Kind.OBJECT;
            default -> throw wrong(word, "its kind must be stream, consumer, object or lock");
        };
        Access access = switch (parts[0]) {
            case "read" -> Access.READ;
            case "write" -> Access.WRITE;
            default -> Access.OPERATE;
        };
        if (access == Access.OPERATE && kind != (parts[0].equals("erase") ? Kind.STREAM : Kind.OBJECT)) {
            throw wrong(word, "erase takes the kind stream, and skip takes the kind object or lock");
        }
        return new Right(word, access, kind, prefix(word, parts[2]));
    }

    private static String prefix(String word, String text) {
        if (text.isEmpty()) {
            // An unset variable in a script must not grant every name.
            throw wrong(word, "its prefix is empty; write * for all names");
        }
        if (!PREFIX.matcher(text).matches() || BROKEN_ESCAPE.matcher(text).find()) {
            throw wrong(word, "its prefix must have %XX for each byte of a space, of \" \\ , # % *, and of a character"
                    + " outside ASCII");
        }
        String prefix = URLDecoder.decode(text.replace("*", "").replace("+", "%2B"), StandardCharsets.UTF_8);
        if (prefix.indexOf(UNDECODABLE) >= 0) {
            throw wrong(word, "its prefix must be UTF-8");
        }
        return prefix.isEmpty() ? prefix : StreamLimits.name("prefix", prefix).utf8();
    }

    private static IllegalArgumentException wrong(String word, String why) {
        return new IllegalArgumentException("the right '" + word + "' is wrong: " + why);
    }

    /** Returns false for {@link #ALL}, and true for every other grant. */
    public boolean isLimited() {
        return !rights.isEmpty();
    }

    /** Returns whether the grant leaves its holder all that a role allows. */
    public boolean coversAllNamesFor(HttpRole role) {
        return forAllNames != null && forAllNames.includes(role);
    }

    /** Returns the lowest role that can use each of the words. */
    public HttpRole neededRole() {
        return rights.stream().map(right -> right.access.role).max(Comparator.naturalOrder()).orElse(HttpRole.READER);
    }

    /**
     * Returns whether the grant covers a name. It then also covers every name that begins with that name. Unless a word
     * says what may be erased or skipped, the role alone decides that for all writable names.
     */
    public boolean allows(Access access, Kind kind, String name) {
        Access needed = access == Access.OPERATE && neededRole() != HttpRole.OPERATOR ? Access.WRITE : access;
        for (Right right : rights) {
            if (right.kind == kind && right.access.compareTo(needed) >= 0 && name.startsWith(right.prefix)) {
                return true;
            }
        }
        return coversAllNamesFor(access.role);
    }

    /** Returns whether the grant lets its holder write under any name. */
    public boolean allowsWriting() {
        return coversAllNamesFor(HttpRole.SUBMITTER) || rights.stream().anyMatch(right -> right.access != Access.READ);
    }

    /** Returns the prefixes of the readable names of a kind. None of these prefixes begins with another one. */
    public List<String> prefixes(Kind kind) {
        List<String> all = coversAllNamesFor(HttpRole.READER) ? List.of("")
                : rights.stream().filter(right -> right.kind == kind).map(Right::prefix).distinct().toList();
        return all.stream().filter(prefix -> all.stream().filter(prefix::startsWith).count() == 1).toList();
    }

    /** Returns the words in alphabetical order; none for {@link #ALL}. */
    public List<String> words() {
        return rights.stream().map(Right::word).toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Grant grant && rights.equals(grant.rights) && forAllNames == grant.forAllNames;
    }

    @Override
    public int hashCode() {
        return Objects.hash(rights, forAllNames);
    }

    @Override
    public String toString() {
        String beyond = forAllNames == null ? "" : "synod:all:" + forAllNames.label() + " ";
        return isLimited() ? beyond + String.join(" ", words()) : "all names";
    }
}
