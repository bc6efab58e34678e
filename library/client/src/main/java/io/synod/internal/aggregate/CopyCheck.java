package io.synod.internal.aggregate;

import io.synod.internal.state.format.ContainerForm;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the states of one aggregate with their copies. It refuses only contents that do differ. It warns of what
 * matters only to some applications, such as the identity of an object. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // identity is what a copy loses
public final class CopyCheck {

    /** A check costs about as much as a copy. So many copies are checked at first, and later one in so many. */
    private static final int SAMPLE = 64;
    private static final String REMEDY = "; use Log.aggregateFrom, which copies nothing";

    private record Pair(@Nullable Object original, @Nullable Object copy) {}

    private final ValueCopies copies;
    private final AtomicLong count = new AtomicLong();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    /** For each final field that has held a view, the final field with the container behind the view. */
    private final Map<Field, Field> views = new ConcurrentHashMap<>();
    private volatile @Nullable String difference;

    public CopyCheck(ValueCopies copies) {
        this.copies = copies;
    }

    /** @throws IllegalArgumentException if the state cannot be copied, or any copy has differed */
    public <S> S copyOf(S state) {
        S copy = copies.copyOf(state);
        if (copy != state && (count.incrementAndGet() < SAMPLE || count.get() % SAMPLE == 0 || !views.isEmpty())) {
            try {
                compare(state, copy);
            } catch (ReflectiveOperationException | IOException | RuntimeException e) {
                warn("it cannot be examined: " + e);
            }
        }
        if (difference != null) {
            throw new IllegalArgumentException(
                    "the copy of a state of " + state.getClass().getName() + " differs in " + difference + REMEDY);
        }
        return copy;
    }

    private void compare(Object state, Object copy) throws ReflectiveOperationException, IOException {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Queue<Pair> open = new ArrayDeque<>(List.of(new Pair(state, copy)));
        for (Pair pair = open.poll(); pair != null; pair = open.poll()) {
            Object one = pair.original;
            Object other = pair.copy;
            if (one == null || other == null) {
                require(one == other, "a null");
            } else if (copies.isImmutable(one)) {
                require(!isOfJdk(one.getClass()) || one.equals(other), "a " + one.getClass().getName());
            } else if (!seen.add(one)) {
                if (!(one instanceof Optional) && !one.getClass().getName().contains("ImmutableCollections")) {
                    warn("it holds one " + one.getClass().getName() + " in two places");
                }
            } else if (one instanceof Collection || one instanceof Map || isOfJdk(one.getClass())) {
                compareParts(one, other, open);
            } else {
                compareFields(one, other, open);
            }
        }
    }

    private void compareParts(Object one, Object other, Queue<Pair> open) {
        if ((one instanceof Collection || one instanceof Map)
                && (isWrapper(one) || ContainerForm.hasUnstoredParts(one))) {
            warn("a " + one.getClass().getName() + " may be a view, or have more than its elements");
        }
        List<?> parts = partsOf(one);
        List<?> others = partsOf(other);
        require(parts.size() == others.size(), "the size of a " + one.getClass().getName());
        // Elements without an order cannot be paired, so each of them is only examined.
        boolean isPaired = parts.size() == others.size() && hasOrder(one) && hasOrder(other);
        for (int i = 0; i < parts.size(); i++) {
            open.add(new Pair(parts.get(i), (isPaired ? others : parts).get(i)));
        }
    }

    private void compareFields(Object one, Object other, Queue<Pair> open)
            throws ReflectiveOperationException, IOException {
        if (one.getClass().getMethod("equals", Object.class).getDeclaringClass() == Object.class) {
            warn("a " + one.getClass().getName() + " equals only itself");
        }
        List<Field> fields = Stream.<Class<?>>iterate(one.getClass(), type -> !isOfJdk(type), Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())).toList();
        fields.forEach(field -> field.setAccessible(true));
        for (Field field : fields) {
            Object held = field.get(one);
            Field behind = views.get(field);
            if (Modifier.isTransient(field.getModifiers()) || field.isSynthetic()) {
                warn(field + " is not copied");
                continue;
            }
            if (behind != null) {
                require(hashOf(held) == hashOf(behind.get(one)), field + ", which is no longer a view");
            } else if (held != null && isWrapper(held)) {
                noteView(one, field, fields);
            }
            open.add(new Pair(held, field.get(other)));
        }
    }

    /** The JDK shows what one of its wrappers holds only to serialization. Nothing is ever deserialized. */
    private void noteView(Object owner, Field view, List<Field> fields) throws IllegalAccessException, IOException {
        Set<Object> wrapped = Collections.newSetFromMap(new IdentityHashMap<>());
        try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream()) {
            {
                enableReplaceObject(true);
            }

            @Override
            protected Object replaceObject(Object part) {
                return isWrapper(part) ? part : Boolean.valueOf(wrapped.add(part));
            }
        }) {
            out.writeObject(view.get(owner));
        }
        for (Field field : fields) {
            if (Modifier.isFinal(field.getModifiers() & view.getModifiers()) && wrapped.contains(field.get(owner))) {
                views.put(view, field);
            }
        }
    }

    /** Copying may change the order of the elements and the hashes of mutable ones, so neither counts. */
    private long hashOf(@Nullable Object container) {
        List<?> parts = partsOf(container);
        return parts.size() + parts.stream().filter(copies::isImmutable).mapToLong(Objects::hashCode).sum();
    }

    private static List<?> partsOf(@Nullable Object container) {
        return switch (container) {
            case Map<?, ?> map -> Stream.<Object>concat(map.keySet().stream(), map.values().stream()).toList();
            case Collection<?> elements -> new ArrayList<>(elements);
            case Optional<?> optional -> optional.stream().toList();
            case Object[] array -> Arrays.asList(array);
            case null, default -> List.of();
        };
    }

    private static boolean hasOrder(Object container) {
        return container instanceof SequencedCollection || container instanceof SequencedMap
                || container instanceof Optional || container instanceof Object[];
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.isArray() || type.getName().startsWith("java.");
    }

    private static boolean isWrapper(Object value) {
        String name = value.getClass().getName();
        return name.startsWith("java.util.Collections$Unmodifiable")
                || name.startsWith("java.util.Collections$Synchronized");
    }

    private void require(boolean isSame, String what) {
        if (!isSame) {
            difference = what;
        }
    }

    private void warn(String why) {
        if (!hasWarned.getAndSet(true)) {
            System.getLogger("io.synod.Aggregate").log(System.Logger.Level.WARNING,
                    "The copy of an aggregate's state may behave otherwise than the state, since " + why + REMEDY);
        }
    }
}
