package io.synod.cluster.key;

import io.synod.protocol.stream.StreamLimits;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names that a token may use. A grant narrows what the token's {@link HttpRole} allows, and never widens it. It is
 * written as words of the form {@code ACCESS:KIND:PREFIX}, such as {@code write:stream:orders-}. Immutable.
 */
public final class Grant {

    /** The grant of a token that only its role limits. */
    public static final Grant ALL = new Grant(List.of());

    /** The number of words is bounded because each name in a request is compared with every word. */
    public static final int WORDS_MAX = 100;

    /** A prefix has the characters of an OAuth scope (RFC 6749, 3.3), without those that would end an entry. */
    private static final Pattern PREFIX = Pattern.compile("[!-~&&[^\"\\\\,#*]]*\\*?");
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final char UNDECODABLE = 0xFFFD;

    /** What a token may do with a name. Writing includes reading. */
    public enum Access {
        READ,
        WRITE;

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

    private Grant(List<Right> rights) {
        this.rights = rights;
    }

    /** Returns whether a word is meant as a right, even if it is malformed. A JWT's scope has other words too. */
    public static boolean isWord(String word) {
        return word.startsWith("read:") || word.startsWith("write:");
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
        return new Grant(words.stream().distinct().sorted().map(Grant::right).toList());
    }

    private static Right right(String word) {
        String[] parts = word.split(":", 3);
        if (!isWord(word) || parts.length < 3) {
            // The word is not quoted, because it may be a token that somebody has put here by mistake.
            throw new IllegalArgumentException(
                    "a right must be read:KIND:PREFIX or write:KIND:PREFIX, such as write:stream:orders-");
        }
        Kind kind = switch (parts[1]) {
            case "stream" -> Kind.STREAM;
            case "consumer" -> Kind.CONSUMER;
            case "object", "lock" -> Kind.OBJECT;
            default -> throw wrong(word, "its kind must be stream, consumer, object or lock");
        };
        return new Right(word, parts[0].equals("read") ? Access.READ : Access.WRITE, kind, prefix(word, parts[2]));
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

    /** Returns whether the grant covers a name. It then also covers every name that begins with that name. */
    public boolean allows(Access access, Kind kind, String name) {
        for (Right right : rights) {
            if (right.kind == kind && right.access.compareTo(access) >= 0 && name.startsWith(right.prefix)) {
                return true;
            }
        }
        return !isLimited();
    }

    /** Returns whether the grant lets its holder write under any name. */
    public boolean allowsWriting() {
        return !isLimited() || rights.stream().anyMatch(right -> right.access == Access.WRITE);
    }

    /** Returns the prefixes of the readable names of a kind. None of these prefixes begins with another one. */
    public List<String> prefixes(Kind kind) {
        List<String> all = !isLimited() ? List.of("")
                : rights.stream().filter(right -> right.kind == kind).map(Right::prefix).distinct().toList();
        return all.stream().filter(prefix -> all.stream().filter(prefix::startsWith).count() == 1).toList();
    }

    /** Returns the words in alphabetical order; none for {@link #ALL}. */
    public List<String> words() {
        return rights.stream().map(Right::word).toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Grant grant && rights.equals(grant.rights);
    }

    @Override
    public int hashCode() {
        return rights.hashCode();
    }

    @Override
    public String toString() {
        return isLimited() ? String.join(" ", words()) : "all names";
    }
}
