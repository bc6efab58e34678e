package io.synod.protocol.seal;

import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A master key, from which {@link SenderKeys} derives the keys of each sender. The master key itself never encrypts
 * anything.
 *
 * <p>The key's text is {@code ID SCOPE SECRET}. The id is a number from 1 to 255, by which datagrams name the key. The
 * scope is {@code cluster} or {@code client}. The secret is 32 random bytes in Base64.
 */
public final class SealKey {

    public static final int ID_MIN = 1;
    public static final int ID_MAX = 255;
    public static final int SECRET_BYTES = 32;

    private final int id;
    private final KeyScope scope;
    private final byte[] secret;
    /** The secret for deriving the keys that protect datagrams to and from clients. */
    private final byte[] clientSecret;
    /** The secret for deriving the keys that protect datagrams between the cluster's nodes; null in a client key. */
    private final byte @Nullable [] memberSecret;

    SealKey(int id, KeyScope scope, byte[] secret) {
        if (id < ID_MIN || id > ID_MAX || secret.length != SECRET_BYTES) {
            throw new IllegalArgumentException("key " + id + " of " + secret.length + " bytes; allowed are ids "
                    + ID_MIN + " to " + ID_MAX + " and " + SECRET_BYTES + " bytes");
        }
        this.id = id;
        this.scope = scope;
        this.secret = secret.clone();
        boolean cluster = scope == KeyScope.CLUSTER;
        this.clientSecret = cluster ? SenderKeys.clientSecret(secret) : this.secret;
        this.memberSecret = cluster ? SenderKeys.memberSecret(secret) : null;
    }

    /** Generates a new cluster key. The random generator must be cryptographically secure. */
    public static SealKey draw(int id, RandomGenerator random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new SealKey(id, KeyScope.CLUSTER, secret);
    }

    /**
     * Parses a key from its text, {@code ID SCOPE SECRET}.
     *
     * @throws IllegalArgumentException with a message that says what is wrong and what is allowed. The message never
     *     contains the secret
     */
    public static SealKey parse(String text) {
        String[] words = text.strip().split("\\s+");
        if (words.length != 3) {
            throw new IllegalArgumentException("a key has three words, ID SCOPE SECRET, and this has " + words.length
                    + "; ./synod keygen makes one");
        }
        KeyScope scope = KeyScope.of(words[1])
                .orElseThrow(() -> new IllegalArgumentException("the scope of a key, its second word, is "
                        + KeyScope.labels()));
        return new SealKey(parseId(words[0]), scope, parseSecret(words[2]));
    }

    private static int parseId(String word) {
        try {
            int id = Integer.parseInt(word);
            if (id >= ID_MIN && id <= ID_MAX) {
                return id;
            }
        } catch (NumberFormatException e) {
            // Fall through to the exception below.
        }
        throw new IllegalArgumentException(
                "the id of a key, its first word, is a number from " + ID_MIN + " to " + ID_MAX);
    }

    private static byte[] parseSecret(String word) {
        byte[] secret;
        try {
            secret = Base64.getDecoder().decode(word);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the secret of a key, its third word, is Base64", e);
        }
        if (secret.length != SECRET_BYTES) {
            throw new IllegalArgumentException(
                    "the secret of a key has " + SECRET_BYTES + " bytes, and this has " + secret.length);
        }
        return secret;
    }

    public int id() {
        return id;
    }

    public KeyScope scope() {
        return scope;
    }

    /** Returns the client key with the same id. Clients get that key instead of the cluster key. */
    public SealKey forClients() {
        return scope == KeyScope.CLIENT ? this : new SealKey(id, KeyScope.CLIENT, clientSecret);
    }

    /**
     * Returns the secret from which the keys of senders are derived.
     *
     * @param withClient whether the sender or the receiver is a client
     * @return null if this is a client key and {@code withClient} is false
     */
    byte @Nullable [] familySecret(boolean withClient) {
        return withClient ? clientSecret : memberSecret;
    }

    /** Returns the key with its secret, in the format that {@link #parse} reads. */
    public String text() {
        return id + " " + scope.label() + " " + Base64.getEncoder().encodeToString(secret);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SealKey key && id == key.id && scope == key.scope && Arrays.equals(secret, key.secret);
    }

    @Override
    public int hashCode() {
        return 31 * id + Arrays.hashCode(secret);
    }

    /** Names the key, without its secret. */
    @Override
    public String toString() {
        return scope.label() + " key " + id;
    }
}
