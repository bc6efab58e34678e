package io.synod.cluster.key;

import io.synod.cluster.property.ConfigurationException;
import io.synod.protocol.Digest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One entry of {@code paxos.security.tokens}. The entry has the form {@code NAME:ROLE:HASH}, and grants a role to the
 * holder of an HTTP bearer token. A configuration never contains the token itself, but only its SHA-256, in hexadecimal
 * or Base64. The words of a {@link Grant} may follow, separated by spaces. Those words have colons, so a release that
 * knows no grants refuses the entry, and does not take it for an unlimited one.
 *
 * <p>A fast hash is the right choice here. A slow hash (bcrypt, Argon2) makes guessing expensive, which matters for
 * passwords because people choose them from a small set. A token is 32 random bytes, so even the fastest guessing
 * cannot find it among 2^256 possibilities. A slow hash would only let unauthenticated callers keep this service busy.
 * Tokens need no salt either: no two tokens are alike, and no precomputed table of hashes contains a token.
 *
 * @param name the owner of the token, as the audit log shows it
 * @param role what the token allows
 * @param hash the SHA-256 of the token's characters
 * @param grant the names that the token may use
 */
public record HttpToken(String name, HttpRole role, byte[] hash, Grant grant) {

    /**
     * The minimum length of a token, in characters. This is the length of 32 bytes in URL-safe Base64 without padding.
     */
    public static final int CHARS_MIN = 43;
    /** A token that is longer than this is refused without being checked. */
    public static final int CHARS_MAX = 512;

    private static final int HASH_BYTES = 32;
    private static final Pattern BEFORE_RIGHTS = Pattern.compile("^([^:]*:[^:]*:\\S+)\\s+");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** Makes the entry of a token that may use all names. */
    public HttpToken(String name, HttpRole role, byte[] hash) {
        this(name, role, hash, Grant.ALL);
    }

    /** @throws IllegalArgumentException if the grant has a right that the role could never use */
    public HttpToken {
        if (!role.includes(grant.neededRole())) {
            throw new IllegalArgumentException(grant.neededRole() == HttpRole.OPERATOR
                    ? "a right to erase or skip takes the role operator"
                    : "a right to write takes the role submitter or operator");
        }
    }

    /** Returns a warning if the entry allows more than its rights say; otherwise null. */
    public @Nullable String warning() {
        if (role != HttpRole.OPERATOR || grant.neededRole() != HttpRole.SUBMITTER) {
            return null;
        }
        return "the token of " + name + " may erase every stream, and skip commands of every object, that it may write;"
                + " name those by erase:stream:PREFIX and skip:object:PREFIX, or give it the role submitter";
    }

    /**
     * Reads an entry.
     *
     * @param property the property that holds the entry, for the error message
     * @throws ConfigurationException if the entry is malformed. The message does not quote the hash, because a user may
     *     have put the token there by mistake
     */
    public static HttpToken parse(String property, String text) {
        String[] entryAndRights = BEFORE_RIGHTS.matcher(text.strip()).replaceFirst("$1\n").split("\n", 2);
        String[] parts = entryAndRights[0].split(":", -1);
        if (parts.length != 3) {
            throw new ConfigurationException(property, "(" + parts.length + " parts)", "must be NAME:ROLE:HASH");
        }
        if (!NAME.matcher(parts[0]).matches()) {
            throw new ConfigurationException(property, "(another name)",
                    "the name must be 1 to 64 letters, digits, dots, dashes and underscores");
        }
        HttpRole role = role(parts[1]);
        if (role == null) {
            throw new ConfigurationException(property, parts[0] + ":...",
                    "the role, the second part, must be reader, submitter or operator");
        }
        byte[] hash = hash(parts[2]);
        if (hash == null) {
            throw new ConfigurationException(property, parts[0] + ":" + parts[1] + ":...",
                    "the hash, the third part, must be a SHA-256, 64 digits in hexadecimal or 44 characters of"
                            + " Base64 ('synod token NAME ROLE' makes a token and its entry)");
        }
        try {
            return new HttpToken(parts[0], role, hash, entryAndRights.length == 1 ? Grant.ALL
                    : Grant.parse(List.of(entryAndRights[1].split("\\s+", -1))));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(property, parts[0] + ":" + parts[1] + ":...",
                    String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable HttpRole role(String text) {
        return Arrays.stream(HttpRole.values()).filter(role -> role.label().equals(text)).findFirst().orElse(null);
    }

    private static byte @Nullable [] hash(String text) {
        try {
            byte[] hash = text.length() == 2 * HASH_BYTES
                    ? HexFormat.of().parseHex(text)
                    : Base64.getDecoder().decode(text);
            return hash.length == HASH_BYTES ? hash : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the SHA-256 of a token's characters. */
    public static byte[] hashOf(String token) {
        return Digest.sha256().digest(token.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the entry as it is written in a configuration, with the hash in hexadecimal. */
    public String entry() {
        return name + ":" + role.label() + ":" + HexFormat.of().formatHex(hash)
                + (grant.isLimited() ? " " + grant : "");
    }
}
