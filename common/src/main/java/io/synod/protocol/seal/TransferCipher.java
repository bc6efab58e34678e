package io.synod.protocol.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Seals (encrypts and authenticates) or opens (verifies and decrypts) a byte stream between two nodes of the cluster.
 * The stream is the answer to one request. Each answer has its own key. That key is derived from three inputs: the
 * cluster key, a random salt from each side, and a description of the request and the answer.
 *
 * <p>The stream is cut into chunks. Each chunk is sealed with AES-GCM, with the chunk's number as the nonce, and the
 * last chunk is marked as the last. So an attacker without the cluster key cannot read the stream, and any attempt to
 * change, truncate, replay or reorder it is detected. A cipher is used for one answer, by one thread.
 */
public final class TransferCipher {

    /** The size of the random salt that each side draws, in bytes. */
    public static final int SALT_BYTES = 16;

    public static final int HEADER_BYTES = Integer.BYTES;
    public static final int CHUNK_BYTES_MAX = 1 << 16;

    private static final byte[] TRANSFERS = "synod 1 transfers".getBytes(StandardCharsets.US_ASCII);
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int LAST = 1 << 31;

    private final SecretKey key;
    private final Cipher cipher;
    private long chunks;

    /**
     * Creates the cipher for one answer.
     *
     * @param sealKey a cluster key, not a client key
     * @param asked the salt of the requesting side
     * @param answered the salt of the answering side, drawn for this answer alone
     * @param about a description of the request. It also includes the answer's metadata that is sent outside the sealed
     *     stream, such as HTTP headers
     */
    public TransferCipher(SealKey sealKey, long clusterId, byte[] asked, byte[] answered, String about) {
        byte[] secret = sealKey.familySecret(false);
        if (secret == null) {
            throw new IllegalArgumentException(sealKey + " is for clients, who take no part in this");
        }
        byte[] what = about.getBytes(StandardCharsets.UTF_8);
        byte[] info = ByteBuffer.allocate(TRANSFERS.length + Long.BYTES + 2 * SALT_BYTES + what.length)
                .put(TRANSFERS).putLong(clusterId).put(asked, 0, SALT_BYTES).put(answered, 0, SALT_BYTES).put(what)
                .array();
        key = new SecretKeySpec(SenderKeys.expand(secret, info), "AES");
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES/GCM/NoPadding", e);
        }
    }

    /**
     * Seals the next chunk.
     *
     * @param length how many of the bytes to seal, at most {@link #CHUNK_BYTES_MAX}
     * @param last whether this is the last chunk
     * @return the chunk's header, followed by the sealed bytes
     */
    public byte[] seal(byte[] bytes, int length, boolean last) {
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .putInt(last ? (length + TAG_BYTES) | LAST : length + TAG_BYTES).array();
        try {
            byte[] sealed = chunk(Cipher.ENCRYPT_MODE, header, bytes, length);
            return ByteBuffer.allocate(HEADER_BYTES + sealed.length).put(header).put(sealed).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a chunk was not sealed", e);
        }
    }

    /** Returns how many bytes follow the header of a chunk, or -1 if the header is invalid. */
    public static int sealedBytes(byte[] header) {
        int length = ByteBuffer.wrap(header).getInt() & ~LAST;
        return length < TAG_BYTES || length > CHUNK_BYTES_MAX + TAG_BYTES ? -1 : length;
    }

    /** Returns whether a chunk is the last one. The result can be trusted only after the chunk's tag was verified. */
    public static boolean isLast(byte[] header) {
        return ByteBuffer.wrap(header).getInt() < 0;
    }

    /** Opens the next chunk. Returns null if the chunk fails authentication. */
    public byte @Nullable [] open(byte[] header, byte[] sealed) {
        try {
            return chunk(Cipher.DECRYPT_MODE, header, sealed, sealed.length);
        } catch (AEADBadTagException e) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a chunk was not opened", e);
        }
    }

    private byte[] chunk(int mode, byte[] header, byte[] bytes, int length) throws GeneralSecurityException {
        chunks++;
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putLong(NONCE_BYTES - Long.BYTES, chunks).array();
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
        cipher.updateAAD(header);
        return cipher.doFinal(bytes, 0, length);
    }
}
