package io.synod.protocol.stream;

import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A learner's response about idempotency keys (rule U6).
 *
 * @param originals by the digests of their keys. Keys that the log's table is sure to know are left out
 */
public record KeyFindings(LogId log, State state, Map<Digest, KeyOriginal> originals) {

    public static final int QUESTION_KEYS_MAX = 4_096;
    public static final int QUESTION_BYTES_MAX = QUESTION_KEYS_MAX * 2 * Long.BYTES;
    /** A response, or the absence of a need for one, holds for so long. */
    public static final long FRESH_NANOS = 500_000_000;

    private static final int DIGEST_BYTES = 2 * Long.BYTES;
    private static final int ORIGINAL_BYTES = 2 * DIGEST_BYTES + Long.BYTES + Integer.BYTES;
    private static final List<State> CODES = List.of(State.NO_INDEX, State.NEEDLESS, State.BEHIND, State.SEARCHED);

    /** What the learner has done. */
    public enum State {
        /** The learner keeps no index of keys. Only learners before version 0.8.0 say so. */
        NO_INDEX,
        /** The log's table has all keys and will not forget any soon, or keys are kept for no longer than that. */
        NEEDLESS,
        /** The index is needed, and does not cover the log now. */
        BEHIND,
        SEARCHED
    }

    public static KeyFindings none(LogId log, State why) {
        return new KeyFindings(log, why, Collections.emptyMap());
    }

    public static byte[] question(List<Digest> keys) {
        ByteBuffer out = ByteBuffer.allocate(keys.size() * DIGEST_BYTES);
        keys.forEach(key -> put(key, out));
        return out.array();
    }

    /** @throws IllegalArgumentException if the bytes are no question */
    public static List<Digest> keysIn(byte[] question) {
        if (question.length % DIGEST_BYTES != 0 || question.length > QUESTION_BYTES_MAX) {
            throw new IllegalArgumentException("the question is not a list of up to 4,096 digests");
        }
        List<Digest> keys = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(question); in.hasRemaining();) {
            keys.add(digestIn(in));
        }
        return keys;
    }

    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + 1 + originals.size() * ORIGINAL_BYTES);
        out.putLong(log.value()).put((byte) CODES.indexOf(state));
        originals.forEach((key, original) -> {
            put(key, out);
            put(original.essence(), out.putLong(original.instance()).putInt(original.index()));
        });
        return out.array();
    }

    /** @throws IllegalArgumentException if the bytes are no answer */
    public static KeyFindings read(byte[] bytes) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            KeyFindings read = new KeyFindings(new LogId(in.getLong()), CODES.get(in.get()), new LinkedHashMap<>());
            while (in.hasRemaining()) {
                read.originals.put(digestIn(in), new KeyOriginal(in.getLong(), in.getInt(), digestIn(in)));
            }
            return read;
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the response about keys is malformed", e);
        }
    }

    private static void put(Digest digest, ByteBuffer out) {
        out.putLong(digest.high()).putLong(digest.low());
    }

    private static Digest digestIn(ByteBuffer in) {
        return new Digest(in.getLong(), in.getLong());
    }
}
