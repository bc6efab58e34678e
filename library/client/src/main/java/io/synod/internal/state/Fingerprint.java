package io.synod.internal.state;

import io.synod.protocol.Mixing;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Computes a hash of values that is the same in every process for equal values. It depends neither on the order of a
 * hash table, nor on which equal objects are one object. Each object of a plain class counts once for itself, and where
 * it is held only with its immutable fields, so cycles and much sharing cost nothing. So does each record that can be
 * part of a cycle. Not thread-safe.
 */
public final class Fingerprint {

    /** Values that are nested less deeply are not remembered, which spares most results a table. */
    private static final int REMEMBERED_FROM_DEPTH = 4;

    private final boolean ignoresOrder;
    private final Nesting nesting = new Nesting(Integer.MAX_VALUE);
    private @Nullable Object root;
    private @Nullable IdentityHashMap<Object, Long> remembered;
    private @Nullable Set<Object> visited;
    private @Nullable ArrayDeque<LongSupplier> unvisited;

    private Fingerprint(boolean ignoresOrder) {
        this.ignoresOrder = ignoresOrder;
    }

    /**
     * Returns the hash of a command's result, in which no order counts: a result may well list the keys of a hash
     * table.
     */
    public static long ofResult(StateCodec codec, @Nullable Object value) {
        Fingerprint print = new Fingerprint(true);
        return print.finish(codec.hash(value, print));
    }

    /** Returns the hash of a value in which the order of lists and queues counts. */
    public static long of(StateCodec codec, @Nullable Object value) {
        Fingerprint print = new Fingerprint(false);
        return print.finish(codec.hash(value, print));
    }

    /** Returns the hash of a replicated object's fields. */
    static long ofState(ObjectCodec codec, Object object) {
        Fingerprint print = new Fingerprint(false);
        print.root = object;
        return print.finish(codec.hashFields(object, print, true));
    }

    /** Returns the hash of a sequence with one more element. */
    public static long next(long hash, long element) {
        return Mixing.mix(Mixing.mix(hash) + element);
    }

    static long of(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return next(bytes.length, crc.getValue());
    }

    boolean ignoresOrder() {
        return ignoresOrder;
    }

    @SuppressWarnings("ReferenceEquality") // the very object is meant
    boolean isRoot(Object value) {
        return value == root;
    }

    /**
     * Returns the hash of a record, an array or a container. Every cycle is cut by {@link #visitLater} before it leads
     * back here.
     */
    long ofParts(Object value, LongSupplier parts) {
        if (nesting.depth() < REMEMBERED_FROM_DEPTH) {
            return nesting.deeper(parts::getAsLong);
        }
        if (remembered == null) {
            remembered = new IdentityHashMap<>();
        }
        IdentityHashMap<Object, Long> table = remembered;
        Long known = table.get(value);
        if (known == null) {
            known = nesting.deeper(parts::getAsLong);
            table.put(value, known);
        }
        return known;
    }

    /** Has the fields of an object counted later, unless that object was met before. */
    void visitLater(Object value, LongSupplier fields) {
        if (visited == null || unvisited == null) {
            visited = Collections.newSetFromMap(new IdentityHashMap<>());
            unvisited = new ArrayDeque<>();
        }
        if (visited.add(value)) {
            unvisited.add(fields);
        }
    }

    private long finish(long top) {
        ArrayDeque<LongSupplier> queue = unvisited;
        if (queue == null) {
            return top;
        }
        Set<Long> distinct = new HashSet<>();
        while (!queue.isEmpty()) {
            distinct.add(queue.remove().getAsLong());
        }
        return next(top, distinct.stream().mapToLong(Mixing::mix).sum());
    }
}
