package io.synod.protocol.seal;

import io.synod.protocol.NodeType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives the keys of a sender's incarnation (HKDF-SHA256, RFC 5869) from a {@link SealKey}, one for each epoch of its
 * datagrams. Since the incarnation is part of what they are derived from, and numbers its datagrams, no nonce comes twice under one key, also after
 * a restart.
 *
 * <p>There are two families: what passes between nodes of the cluster is sealed with keys that only a cluster key gives,
 * what a client says or is told with keys that the client key gives too. Not thread-safe.
 */
public final class SenderKeys {

    private static final byte[] CLIENTS = "synod 1 clients".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] MEMBERS = "synod 1 members".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DATAGRAMS = "synod 2 datagrams".getBytes(StandardCharsets.US_ASCII);

    private static final String HMAC = "HmacSHA256";

    private final Mac hmac = hmac();
    private final ByteBuffer info = ByteBuffer.allocate(DATAGRAMS.length + 8 + 1 + 4 + 8 + 8);
    private final long clusterId;

    /** @param clusterId keys of clusters with different ids differ, also under the same {@link SealKey} */
    public SenderKeys(long clusterId) {
        this.clusterId = clusterId;
    }

    /**
     * Returns what seals, or opens, datagrams of a sender's incarnation to receivers of a type, those of one epoch.
     *
     * @param id the sender's configured id; 0 for a client
     * @param sequence that of any datagram of the epoch
     * @return null if the holder of {@code key} has no part in what passes between the two
     */
    public @Nullable DatagramCipher cipher(SealKey key, NodeType sender, int id, long incarnation, NodeType receiver,
            long sequence) {
        byte[] family = key.familySecret(sender == NodeType.CLIENT || receiver == NodeType.CLIENT);
        if (family == null) {
            return null;
        }
        long epoch = sequence >>> DatagramCipher.EPOCH_BITS;
        info.clear();
        info.put(DATAGRAMS)
                .putLong(clusterId)
                .put((byte) sender.code())
                .putInt(id)
                .putLong(incarnation)
                .putLong(epoch);
        return new DatagramCipher(key, epoch, new SecretKeySpec(expand(hmac, family, info.array()), "AES"));
    }

    static byte[] clientSecret(byte[] secret) {
        return expand(secret, CLIENTS);
    }

    static byte[] memberSecret(byte[] secret) {
        return expand(secret, MEMBERS);
    }

    static byte[] expand(byte[] secret, byte[] info) {
        return expand(hmac(), secret, info);
    }

    /**
     * A secret is drawn at random or expanded from one, so there is nothing to extract (RFC 5869, section 3.3). A key is as
     * long as the hash, so it is the first block of the expansion (section 2.3).
     */
    private static byte[] expand(Mac hmac, byte[] secret, byte[] info) {
        try {
            hmac.init(new SecretKeySpec(secret, HMAC));
            hmac.update(info);
            return hmac.doFinal(new byte[] {1});
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a secret of " + secret.length + " bytes cannot be expanded", e);
        }
    }

    private static Mac hmac() {
        try {
            return Mac.getInstance(HMAC);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }
}
