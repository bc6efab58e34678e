package io.synod.protocol.codec;

import io.synod.protocol.Digest;
import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;

/**
 * Computes the hash that identifies a large message: the first 64 bits of the SHA-256 of the encoded message. Not
 * thread-safe.
 */
final class ContentHash {

    private final MessageDigest digest = Digest.sha256();
    private final byte[] result = new byte[32];

    long of(byte[] array, int length) {
        digest.update(array, 0, length);
        try {
            digest.digest(result, 0, result.length);
        } catch (DigestException e) {
            throw new IllegalStateException("32 bytes hold a SHA-256", e);
        }
        return ByteBuffer.wrap(result).getLong();
    }
}
