package io.synod.spring.json;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Remembers which shapes of JSON have been checked, so that a costly check runs once for each and not for each value. A
 * shape is a hash of the fields' names, their nesting, and which are null or empty lists. Thread-safe.
 */
final class Shapes {

    private static final int KNOWN_MAX = 1_024;
    private static final int SAMPLED_ONE_IN = 64;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final Set<Long> known = ConcurrentHashMap.newKeySet();
    private final Set<Long> outermost = ConcurrentHashMap.newKeySet();
    private final AtomicInteger unknown = new AtomicInteger();

    boolean has(byte[] json) {
        return !known.isEmpty() && known.contains(shapeOf(json, Integer.MAX_VALUE));
    }

    /** The keys of a map can give each value its own shape. Then only new outermost fields and a sample are due. */
    boolean isDue(byte[] json) {
        return !has(json) && (known.size() < KNOWN_MAX || unknown.incrementAndGet() % SAMPLED_ONE_IN == 0
                || outermost.size() < KNOWN_MAX && !outermost.contains(shapeOf(json, 1)));
    }

    void add(byte[] json) {
        if (known.size() < KNOWN_MAX) {
            known.add(shapeOf(json, Integer.MAX_VALUE));
        } else if (outermost.size() < KNOWN_MAX) {
            outermost.add(shapeOf(json, 1));
        }
    }

    /** Looks at the bytes, because a second pass of the parser would cost almost as much as decoding. */
    private static long shapeOf(byte[] json, int depthMax) {
        long shape = 0;
        int depth = 0;
        int textStart = 0;
        int textEnd = 0;
        int at = 0;
        while (at < json.length) {
            byte next = json[at++];
            if (next == '"') {
                textStart = at;
                textEnd = endOfText(json, at);
                at = textEnd + 1;
            } else if (next == '{' || next == '}') {
                depth += next == '{' ? 1 : -1;
            } else if ((next == ':' || next == 'n' || next == '[' && at < json.length && json[at] == ']')
                    && depth <= depthMax) {
                long name = depth * 257L + next;
                while (textStart < textEnd) {
                    name = name * 257 + json[textStart++];
                }
                shape = Long.rotateLeft((shape + name) * MULTIPLIER, 29);
            } else if (next == ',') {
                textStart = textEnd;
            }
        }
        return shape;
    }

    private static int endOfText(byte[] json, int from) {
        for (int at = from; at < json.length; at++) {
            if (json[at] == '"' && !isEscaped(json, at)) {
                return at;
            }
        }
        return json.length;
    }

    private static boolean isEscaped(byte[] json, int quote) {
        int first = quote;
        while (json[first - 1] == '\\') {
            first--;
        }
        return (quote - first) % 2 == 1;
    }
}
