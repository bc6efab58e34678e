package io.synod;

import java.nio.charset.StandardCharsets;

/** Converts the application's values to bytes and back. Several threads may call a codec at the same time. */
public interface Codec<T> {

    /** The codec that stores byte arrays unchanged. */
    Codec<byte[]> BYTES = new Codec<>() {
        @Override
        public byte[] encode(byte[] value) {
            return value.clone();
        }

        @Override
        public byte[] decode(byte[] bytes) {
            return bytes;
        }
    };

    /** The codec that stores strings as UTF-8. Half of a surrogate pair becomes a question mark. */
    Codec<String> TEXT = new Codec<>() {
        @Override
        public byte[] encode(String value) {
            return value.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    };

    /** Returns the bytes of a value. The returned array must not be changed afterwards. */
    byte[] encode(T value);

    /** Returns the value that the bytes encode. The codec owns the array from now on, and may keep or change it. */
    T decode(byte[] bytes);
}
