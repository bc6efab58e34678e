package io.synod.protocol;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The first 128 bits of the SHA-256 of some bytes. A digest stands in for bytes that only need to be compared.
 *
 * @param high the first 64 bits
 * @param low the next 64 bits
 */
public record Digest(long high, long low) {

    /** The placeholder for no digest. */
    public static final Digest NONE = new Digest(0, 0);

    /** Returns the digest of some bytes. */
    public static Digest of(Bytes bytes) {
        MessageDigest sha = sha256();
        sha.update(bytes.buffer());
        ByteBuffer hash = ByteBuffer.wrap(sha.digest());
        return new Digest(hash.getLong(), hash.getLong());
    }

    /** Returns a new instance of the whole hash function. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public int hashCode() {
        return Long.hashCode(low);
    }
}
