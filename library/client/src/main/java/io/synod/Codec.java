package io.synod;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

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

    /**
     * The codec that stores strings as UTF-8. It throws an {@link IllegalArgumentException} for a string with half of a
     * surrogate pair, and for bytes that are not UTF-8.
     */
    Codec<String> TEXT = new Codec<>() {
        @Override
        public byte[] encode(String value) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            // The JDK encodes half of a surrogate pair as a question mark.
            if (!new String(bytes, StandardCharsets.UTF_8).equals(value)) {
                throw new IllegalArgumentException("the text has half of a surrogate pair, which UTF-8 cannot hold;"
                        + " cut a text only between code points");
            }
            return bytes;
        }

        @Override
        public String decode(byte[] bytes) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            // The JDK decodes malformed bytes as the replacement character, which a text may also really have.
            if (text.indexOf(0xFFFD) >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
                throw new IllegalArgumentException("the value is not text in UTF-8; read it with Codec.BYTES");
            }
            return text;
        }
    };

    /** Returns the bytes of a value. The returned array must not be changed afterwards. */
    byte[] encode(T value);

    /** Returns the value that the bytes encode. The codec owns the array from now on, and may keep or change it. */
    T decode(byte[] bytes);
}
