package io.synod.internal.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/** Writes and reads collections and maps. An existing container is filled again, so that it keeps its class and its comparator. */
final class ContainerCodec extends StateCodec {

    private static final int ORDERED = 1;
    private static final Map<Class<?>, Class<?>> USUAL = Map.ofEntries(
            Map.entry(Collection.class, ArrayList.class),
            Map.entry(SequencedCollection.class, ArrayList.class),
            Map.entry(List.class, ArrayList.class),
            Map.entry(Queue.class, ArrayDeque.class),
            Map.entry(Deque.class, ArrayDeque.class),
            Map.entry(SortedSet.class, TreeSet.class),
            Map.entry(NavigableSet.class, TreeSet.class),
            Map.entry(SortedMap.class, TreeMap.class),
            Map.entry(NavigableMap.class, TreeMap.class),
            Map.entry(SequencedMap.class, LinkedHashMap.class));

    private final Class<?> type;
    /** Holds the codecs of keys and values, or the one codec of the elements. */
    private final List<StateCodec> codecs;

    ContainerCodec(Class<?> type, List<StateCodec> codecs) {
        this.type = type;
        this.codecs = codecs;
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (!out.writePresence(value) || value == null) {
            return;
        }
        boolean ordered = isOrdered(value);
        out.writeByte(ordered ? ORDERED | out.noteSorting(value) : 0);
        out.enter();
        if (value instanceof Map<?, ?> map) {
            out.writeNumber(map.size());
            writeAll(map.entrySet(), ordered, out);
        } else if (value instanceof Collection<?> collection) {
            out.writeNumber(collection.size());
            writeAll(collection, ordered, out);
        }
        out.leave();
    }

    private void writeAll(Collection<?> elements, boolean ordered, StateWriter out) {
        if (ordered || !out.isCanonical()) {
            for (Object element : elements) {
                writeOne(element, out);
            }
            return;
        }
        List<byte[]> written = new ArrayList<>(elements.size());
        for (Object element : elements) {
            StateWriter one = StateWriter.canonical();
            writeOne(element, one);
            written.add(one.toByteArray());
        }
        written.sort(Arrays::compare);
        written.forEach(out::writeRaw);
    }

    private void writeOne(@Nullable Object element, StateWriter out) {
        if (codecs.size() == 2 && element instanceof Map.Entry<?, ?> entry) {
            codecs.get(0).write(entry.getKey(), out);
            codecs.get(1).write(entry.getValue(), out);
        } else {
            codecs.getFirst().write(element, out);
        }
    }

    private static boolean isOrdered(Object value) {
        return value instanceof SequencedMap || value instanceof EnumMap || value instanceof EnumSet
                || value instanceof CopyOnWriteArraySet || value instanceof StoredOrder
                || value instanceof Collection && (!(value instanceof Set) || value instanceof SequencedCollection);
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        if (!in.readPresence()) {
            return null;
        }
        int order = in.readByte();
        boolean ordered = order != 0;
        Comparator<?> own = (order & Sorting.OWN) == 0 ? null : in.nextComparator();
        int count = in.readCount();
        List<@Nullable Object[]> read = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            @Nullable Object[] element = new @Nullable Object[codecs.size()];
            for (int part = 0; part < element.length; part++) {
                element[part] = codecs.get(part).read(in, null);
            }
            read.add(element);
        }
        if (order > ORDERED) {
            return sorted(order - ORDERED, own, existing instanceof StoredOrder ? null : existing, read);
        }
        Object container = existing == null || isFixed(existing) ? make(ordered, count) : existing;
        if (!ordered) {
            in.order(read);
            List<@Nullable Object[]> former = new ArrayList<>();
            for (int i = in.formerElements(); i > 0; i--) {
                Object element = new Object();
                former.add(new Object[] {element, element});
            }
            fill(container, former);
        }
        return fill(container, read);
    }

    /** @param own the application's comparator, where a result is copied */
    private Object sorted(int sorting, @Nullable Comparator<?> own, @Nullable Object existing,
            List<@Nullable Object[]> elements) {
        if (own == null && existing != null && Sorting.of(existing) == sorting) {
            return fill(isFixed(existing) ? Sorting.make(type, sorting, Sorting.comparator(existing)) : existing,
                    elements);
        }
        if (sorting == Sorting.OWN
                && (type.isAssignableFrom(LinkedHashMap.class) || type.isAssignableFrom(LinkedHashSet.class))) {
            Object plain = fill(codecs.size() == 2 ? new LinkedHashMap<>() : new LinkedHashSet<>(), elements);
            // A copied result does not get the comparator, because a comparator may read the state.
            Object kept = own == null ? StoredOrder.of(plain) : plain;
            if (type.isInstance(kept)) {
                return kept;
            }
        }
        if ((sorting & Sorting.OWN) != 0 && own == null) {
            throw new IllegalArgumentException(
                    "the comparator of a " + this + " cannot be restored: " + StoredOrder.ADVICE);
        }
        return fill(Sorting.make(type, sorting, own), elements);
    }

    private static boolean isFixed(Object container) {
        String name = container.getClass().getName();
        return container instanceof StoredOrder || name.startsWith("java.util.ImmutableCollections")
                || name.startsWith("java.util.Collections$");
    }

    @SuppressWarnings("unchecked") // the elements are of the types that the codecs are made for
    private static Object fill(Object container, List<@Nullable Object[]> elements) {
        if (container instanceof Map<?, ?> map) {
            map.clear();
            elements.forEach(element -> ((Map<Object, Object>) map).put(element[0], element[1]));
        } else if (container instanceof Collection<?> collection) {
            collection.clear();
            elements.forEach(element -> ((Collection<Object>) collection).add(element[0]));
        }
        return container;
    }

    private Object make(boolean ordered, int count) {
        if (type == Map.class) {
            return ordered ? new LinkedHashMap<>() : HashMap.newHashMap(count);
        }
        if (type == Set.class) {
            return ordered ? new LinkedHashSet<>() : HashSet.newHashSet(count);
        }
        return Instances.make(USUAL.getOrDefault(type, type));
    }

    @Override
    public boolean isImmutable() {
        return false;
    }

    @Override
    public String description() {
        return type.getSimpleName() + "<" + String.join(", ", codecs.stream().map(StateCodec::description).toList())
                + ">";
    }
}
