package io.synod.protocol.seal;

import io.synod.protocol.NodeType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives a sender's keys from a {@link SealKey} (HKDF-SHA256, RFC 5869). Each incarnation of the sender (each run of
 * its process) has one key per epoch. An epoch is a range of 2^23 sequence numbers. No nonce is used twice under one
 * key, because the nonce is the sequence number, which an incarnation never repeats. A restarted sender has a new
 * incarnation, and therefore new keys.
 *
 * <p>There are two families of keys. The keys for datagrams between the cluster's nodes can be derived only from a
 * cluster key. The keys for datagrams to and from clients can also be derived from the client key. Not thread-safe.
 */
public final class SenderKeys {

    private static final byte[] CLIENTS = "synod 1 clients".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] MEMBERS = "synod 1 members".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] DATAGRAMS = "synod 2 datagrams".getBytes(StandardCharsets.US_ASCII);

    private static final String HMAC = "HmacSHA256";

    private final ByteBuffer info = ByteBuffer.allocate(DATAGRAMS.length + 8 + 1 + 4 + 8 + 8);
    private final long clusterId;
    /** The HMAC is created at its first use, because loading it would slow the start of a node that has no key. */
    private @Nullable Mac hmac;

    /**
     * Creates the key derivation for one cluster.
     *
     * @param clusterId an input of the derivation, so that clusters with different ids get different keys from the same
     *     {@link SealKey}
     */
    public SenderKeys(long clusterId) {
        this.clusterId = clusterId;
    }

    /**
     * Returns the cipher for a sender's datagrams. The cipher is valid for the given incarnation of the sender, for the
     * given type of receiver, and for one epoch.
     *
     * @param id the sender's configured id; 0 for a client
     * @param sequence the sequence number of any datagram of the epoch
     * @return null if {@code key} is a client key and neither the sender nor the receiver is a client
     */
    public @Nullable DatagramCipher cipher(SealKey key, NodeType sender, int id, long incarnation, NodeType receiver,
            long sequence) {
        byte[] family = key.familySecret(sender == NodeType.CLIENT || receiver == NodeType.CLIENT);
        if (family == null) {
            return null;
        }
        if (hmac == null) {
            hmac = hmac();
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
     * Runs the expand step of HKDF. The extract step is not needed, because each secret is random or was expanded from
     * a random secret (RFC 5869, section 3.3). A key is as long as the hash, so the key is just the first block of the
     * expansion (section 2.3).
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
