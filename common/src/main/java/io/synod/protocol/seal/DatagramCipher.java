package io.synod.protocol.seal;

import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Seals (encrypts and authenticates) or opens (verifies and decrypts) datagrams with AES-GCM. Each cipher belongs to
 * one incarnation of a sender (one run of its process), and is valid for one epoch. An epoch is a range of 2^23
 * sequence numbers that share a key. Everything after the header is encrypted. The tag covers the encrypted bytes, the
 * header and the identity of the receiver, so no other node can open the datagram. Not thread-safe.
 *
 * <p>The nonce is the datagram's sequence number. Random 96-bit nonces can collide, so they would limit a key to 2^32
 * datagrams (NIST SP 800-38D, section 8.3). At 100,000 datagrams a second, that limit is reached in half a day.
 */
public final class DatagramCipher {

    public static final int TAG_BYTES = 16;

    /** The longest header that a datagram may have. */
    public static final int HEADER_BYTES_MAX = 52;

    /**
     * The base-2 logarithm of the number of datagrams in an epoch. Each epoch has its own key, because RFC 9001
     * (section 6.6, appendix B) limits the use of one key to 2^23 datagrams of any size, or to 2^28 datagrams of at
     * most 2,048 bytes.
     */
    static final int EPOCH_BITS = 23;

    private static final int RECEIVER_BYTES = 8;
    private static final int NONCE_BYTES = 12;
    private static final int SEQUENCE_AT = 4;

    private final SealKey origin;
    private final long epoch;
    private final SecretKey key;
    private final Cipher cipher;
    private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_BYTES);
    private final byte[] covered = new byte[HEADER_BYTES_MAX + RECEIVER_BYTES];

    DatagramCipher(SealKey origin, long epoch, SecretKey key) {
        this.origin = origin;
        this.epoch = epoch;
        this.key = key;
        try {
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES/GCM/NoPadding", e);
        }
    }

    /** The id of the key that this cipher was derived from. */
    public int keyId() {
        return origin.id();
    }

    /**
     * Returns whether this cipher was derived from the given key object, for the epoch of the given sequence number.
     * Keys are compared by identity, so the result is false for an equal key that was read from its file again.
     */
    @SuppressWarnings("ReferenceEquality") // comparing identity is cheap; a reloaded key only costs one derivation
    public boolean isOf(SealKey sealKey, long sequence) {
        return origin == sealKey && isOf(sequence);
    }

    /** Returns the lowest sequence number of the epoch that {@code sequence} belongs to. */
    public static long firstOfEpoch(long sequence) {
        return sequence >>> EPOCH_BITS << EPOCH_BITS;
    }

    /** Returns whether a sequence number belongs to this cipher's epoch. */
    public boolean isOf(long sequence) {
        return sequence >>> EPOCH_BITS == epoch;
    }

    /**
     * Encrypts the bytes between the header and {@code end} in place, and writes the tag after them.
     *
     * @param datagram the datagram, starting at index 0, with room for {@link #TAG_BYTES} after {@code end}
     * @param headerBytes how many bytes are not encrypted, {@link #HEADER_BYTES_MAX} at most
     * @param sequence the sequence number, 1 or more; it must never have been used for sealing before
     * @param receiver see {@link #receiverBytes}
     */
    public void seal(byte[] datagram, int headerBytes, int end, long sequence, byte[] receiver) {
        try {
            begin(Cipher.ENCRYPT_MODE, datagram, headerBytes, sequence, receiver);
            cipher.doFinal(datagram, headerBytes, end - headerBytes, datagram, headerBytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("datagram " + sequence + " of " + end + " bytes was not sealed", e);
        }
    }

    /**
     * Decrypts the bytes between the header and {@code end}, and verifies the tag that follows them.
     *
     * @param opened receives the plain text at the same offsets; must be a different array from {@code datagram}
     * @param receiver see {@link #receiverBytes}
     * @return whether the tag is valid; if not, the contents of {@code opened} must not be used
     */
    public boolean open(byte[] datagram, int headerBytes, int end, long sequence, byte[] receiver, byte[] opened) {
        try {
            begin(Cipher.DECRYPT_MODE, datagram, headerBytes, sequence, receiver);
            cipher.doFinal(datagram, headerBytes, end + TAG_BYTES - headerBytes, opened, headerBytes);
            return true;
        } catch (AEADBadTagException e) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("datagram " + sequence + " of " + end + " bytes was not opened", e);
        }
    }

    private void begin(int mode, byte[] datagram, int headerBytes, long sequence, byte[] receiver)
            throws GeneralSecurityException {
        nonce.putLong(SEQUENCE_AT, sequence);
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce.array()));
        // The header and the receiver's 8 bytes are passed in one call, because together they fill whole AES blocks.
        // Each partial block would cost the cipher extra allocations and calls.
        System.arraycopy(datagram, 0, covered, 0, headerBytes);
        System.arraycopy(receiver, 0, covered, headerBytes, receiver.length);
        cipher.updateAAD(covered, 0, headerBytes + receiver.length);
    }

    /**
     * Returns the bytes that identify a receiver in the authenticated data: a configured node's type and id, or a
     * client's incarnation. A client's random incarnation may happen to give the same bytes as a configured node's type
     * and id. That is harmless, because datagrams to clients and datagrams to configured nodes are sealed with
     * different keys.
     */
    public static byte[] receiverBytes(NodeId receiver) {
        return ByteBuffer.allocate(RECEIVER_BYTES)
                .putLong(receiver.type() == NodeType.CLIENT
                        ? receiver.incarnation()
                        : (long) receiver.type().code() << Integer.SIZE | receiver.id())
                .array();
    }
}
