package io.synod.node.part;

import static io.synod.cluster.property.PaxosProperties.HTTP_TOKEN_FILE;
import static io.synod.cluster.property.PaxosProperties.TOKENS;
import static io.synod.cluster.property.PaxosProperties.TOKENS_FILE;

import io.synod.cluster.http.ServiceCalls;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.cluster.property.Setting;
import io.synod.cluster.property.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@code paxos.security.tokens} and {@code paxos.security.tokens-file}. */
public final class HttpTokens {

    private static final int FILE_BYTES_MAX = 1 << 20;
    /** The number is limited because each request's token is compared with every entry. */
    private static final int ENTRIES_MAX = 1_000;

    private HttpTokens() {}

    /** Returns whether HTTP asks for tokens. A service that accepts JWTs always has listed tokens too. */
    public static boolean inForce(PropertyValues properties) {
        return !properties.get(TOKENS).isEmpty() || properties.find(TOKENS_FILE) != null;
    }

    /** Refuses the properties of an OpenID provider. Ignoring them could leave open a port that seems guarded. */
    static void refuseProvider(PropertyValues properties) {
        List<Setting> given = properties.named("paxos.security.jwt.");
        if (!given.isEmpty()) {
            throw new ConfigurationException(given.getFirst().name(), given.getFirst().value(),
                    "only services verify JWTs; an embedded member takes the tokens of " + TOKENS_FILE);
        }
    }

    /**
     * Reads all entries.
     *
     * @throws ConfigurationException if an entry or the file is wrong; the message names the fault
     */
    public static List<HttpToken> read(PropertyValues properties) {
        Path file = file(properties);
        return read(properties, file == null ? null : bytes(file));
    }

    /** The file of entries; null if none is configured. */
    public static @Nullable Path file(PropertyValues properties) {
        return NodeDescription.path(properties, TOKENS_FILE, "a file");
    }

    /**
     * The file with the token that this service shows to others; null if none is configured.
     *
     * @throws ConfigurationException if there is no such file, or no token in it
     */
    public static @Nullable Path ownFile(PropertyValues properties) {
        Path file = NodeDescription.path(properties, HTTP_TOKEN_FILE, "a file");
        try {
            if (file != null && ServiceCalls.readToken(file).length() < HttpToken.CHARS_MIN) {
                throw HTTP_TOKEN_FILE.refuse(file, "it holds no token; a token has " + HttpToken.CHARS_MIN
                        + " characters or more");
            }
        } catch (IOException e) {
            throw HTTP_TOKEN_FILE.refuse(file, "must be a file with one token: " + e.getMessage());
        }
        return file;
    }

    /**
     * Reads a file of entries.
     *
     * @throws ConfigurationException if the file cannot be read
     */
    public static byte[] bytes(Path file) {
        try {
            if (Files.size(file) <= FILE_BYTES_MAX) {
                return Files.readAllBytes(file);
            }
        } catch (IOException e) {
            throw TOKENS_FILE.refuse(file, "it cannot be read: " + e);
        }
        throw TOKENS_FILE.refuse(file, "must have at most " + FILE_BYTES_MAX + " bytes");
    }

    /**
     * Reads the entries of the properties and of the file. The file has one entry on each line, and a {@code #} begins
     * a comment.
     *
     * @param file the file's bytes; null if there is no file
     * @throws ConfigurationException if an entry or the file is wrong; the message names the fault
     */
    public static List<HttpToken> read(PropertyValues properties, byte @Nullable [] file) {
        List<HttpToken> tokens = new ArrayList<>();
        List<String> listed = properties.get(TOKENS);
        for (int i = 0; i < listed.size(); i++) {
            add(tokens, TOKENS + "[" + i + "]", listed.get(i));
        }
        if (file != null) {
            List<String> lines = text(properties, file).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i).replaceFirst("#.*", "").strip();
                if (!line.isEmpty()) {
                    String place = TOKENS_FILE + " (line " + (i + 1) + ")";
                    add(tokens, place, line);
                    // A prefix that a comment cuts short would grant more than its author meant.
                    if (tokens.getLast().grant().isLimited() && lines.get(i).strip().startsWith(line + "#")) {
                        throw new ConfigurationException(place, tokens.getLast().name() + ":...",
                                "a # follows a right; write %23 in a prefix, or a space before a comment");
                    }
                }
            }
        }
        if (tokens.isEmpty() && inForce(properties)) {
            throw TOKENS_FILE.refuse(properties.find(TOKENS_FILE),
                    "it holds no token, so every call would be refused; write lines of NAME:ROLE:HASH");
        }
        return List.copyOf(tokens);
    }

    private static String text(PropertyValues properties, byte[] file) {
        try {
            return TextFile.decode(file);
        } catch (IOException e) {
            throw TOKENS_FILE.refuse(properties.find(TOKENS_FILE), "it cannot be read: " + e.getMessage());
        }
    }

    private static void add(List<HttpToken> tokens, String property, String text) {
        HttpToken token = HttpToken.parse(property, text);
        for (HttpToken other : tokens) {
            if (other.name().equals(token.name()) || Arrays.equals(other.hash(), token.hash())) {
                throw new ConfigurationException(property, token.name() + ":...", other.name().equals(token.name())
                        ? "another entry has that name; a name may appear only once"
                        : "it is the token of " + other.name() + " too; a token may appear only once");
            }
        }
        if (tokens.size() == ENTRIES_MAX) {
            throw new ConfigurationException(property, token.name() + ":...",
                    "there must be at most " + ENTRIES_MAX + " tokens");
        }
        tokens.add(token);
    }
}
