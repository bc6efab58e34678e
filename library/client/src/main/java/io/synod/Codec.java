package io.synod;

import java.nio.charset.StandardCharsets;

/** How values of the application become bytes and back. Used by several threads at once. */
public interface Codec<T> {

    /** Bytes as they are. */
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

    /** Text in UTF-8. */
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

    /** Returns the bytes of a value, which nobody changes afterwards. */
    byte[] encode(T value);

    /** Returns the value of these bytes, which belong to the codec from now on. */
    T decode(byte[] bytes);
}
