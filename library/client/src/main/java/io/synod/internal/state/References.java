package io.synod.internal.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the values that one reader has made by their positions, so that later references find them. */
final class References {

    private static final class Known {
        final Object value;

        /** Is false while the value is read, and stays false if the value is part of a cycle. */
        boolean isWhole;

        Known(Object value) {
            this.value = value;
        }
    }

    private final Map<Integer, Known> known = new HashMap<>();

    /** Holds the existing values that are being used. Two stored values must not be read into one of them. */
    private final Set<Object> taken = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<Runnable> refills = new ArrayList<>();
    private long unfinished;

    Object read(SharedCodec codec, StateReader in, @Nullable Object existing) {
        int at = in.position();
        if (in.peek() == StateWriter.REFERENCE) {
            in.readByte();
            long target = in.readNumber();
            Known found = known.get((int) target);
            return found == null ? readPassedOver(codec, in, at, target) : use(found);
        }
        Known early = known.get(at);
        if (early != null) {
            SkippedCodec.skip(codec.stored(), in);
            return use(early);
        }
        long before = unfinished;
        Object value = codec.readNew(in, existing != null && taken.add(existing) ? existing : null);
        known.computeIfAbsent(at, position -> new Known(value)).isWhole = unfinished == before;
        return value;
    }

    /** Reads a value that was first stored within a field which this process does not have. */
    private Object readPassedOver(SharedCodec codec, StateReader in, int reference, long target) {
        if (target < 0 || target >= reference) {
            throw new IllegalArgumentException("a reference leads nowhere");
        }
        int resume = in.position();
        in.moveTo((int) target);
        Object value = read(codec, in, null);
        in.moveTo(resume);
        return value;
    }

    private Object use(Known found) {
        unfinished += found.isWhole ? 0 : 1;
        return found.value;
    }

    void made(int position, Object value) {
        known.put(position, new Known(value));
    }

    /** Returns how many references led to values that may not be complete yet. */
    long unfinished() {
        return unfinished;
    }

    /** Fills a container again at the end, because its elements could not be hashed or compared before. */
    void refillAtEnd(Runnable refill) {
        refills.add(refill);
    }

    void end() {
        refills.forEach(Runnable::run);
        refills.clear();
    }
}
