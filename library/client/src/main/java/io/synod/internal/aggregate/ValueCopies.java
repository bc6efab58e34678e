package io.synod.internal.aggregate;

import io.synod.internal.state.DeepCopier;
import io.synod.internal.state.reflect.Declarations;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Copies states, so that an application's function cannot change what the library keeps. Thread-safe. */
public final class ValueCopies {

    private final DeepCopier copier = new DeepCopier(Declarations.NONE);

    /** Returns whether nothing can change a value, as far as its class tells. */
    public boolean isImmutable(@Nullable Object value) {
        return value == null || copier.isImmutable(value);
    }

    /**
     * Returns a deep copy, or the state itself if it is immutable.
     *
     * @throws IllegalArgumentException if the state cannot be copied
     */
    @SuppressWarnings("unchecked") // a copy has every public type of its original
    public <S> S copyOf(S state) {
        try {
            return (S) Objects.requireNonNull(copy(state));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("a state of " + state.getClass().getName() + " cannot be copied, so"
                    + " use Log.aggregateFrom, or give Aggregate.copiedBy a function: " + e.getMessage(), e);
        }
    }

    /** The copier knows the elements of a collection only from the type of a field, which the root lacks. */
    private @Nullable Object copy(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> optional.map(this::copy);
            case SortedMap<?, ?> map -> fill(map, new TreeMap<>(map.comparator()));
            case Map<?, ?> map -> fill(map, new LinkedHashMap<>());
            case EnumSet<?> set -> set.clone();
            case SortedSet<?> set -> fill(set, new TreeSet<>(set.comparator()));
            case Set<?> set -> fill(set, new LinkedHashSet<>());
            case Collection<?> list -> fill(list, new ArrayList<>(list.size()));
            default -> copier.copy(value);
        };
    }

    @SuppressWarnings("unchecked") // the target is empty, and has the order of the source
    private Object fill(Object source, Object target) {
        Class<?> type = source.getClass();
        // Only the hidden classes of the JDK cannot be the type of a state.
        if ((Modifier.isPublic(type.getModifiers()) || type.getClassLoader() != null) && !type.isInstance(target)) {
            throw new IllegalArgumentException("a " + type.getName() + " is copied only as a field");
        }
        if (source instanceof Map<?, ?> map) {
            map.forEach((key, held) -> ((Map<@Nullable Object, @Nullable Object>) target).put(copy(key), copy(held)));
        } else {
            ((Collection<?>) source).forEach(element -> ((Collection<@Nullable Object>) target).add(copy(element)));
        }
        return target;
    }
}
