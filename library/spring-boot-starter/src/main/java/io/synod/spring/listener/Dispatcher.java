package io.synod.spring.listener;

import io.synod.Position;
import io.synod.StreamEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotations;

/** Decodes values, and gives each to the method with the most specific type, in the order of the log. */
final class Dispatcher {

    private final List<ListenerMethod> methods;
    /** Gives null for a value that is passed. */
    private final Function<byte[], @Nullable Object> decoder;
    private final Map<Class<?>, Optional<ListenerMethod>> byClass = new ConcurrentHashMap<>();
    private final Map<Class<?>, Boolean> unknown = new ConcurrentHashMap<>();
    private final Consumer<Position> onUnknown;

    /** @param onUnknown is told of an event of its family's fallback type, unless a method takes exactly that type */
    Dispatcher(List<ListenerMethod> methods, Function<byte[], @Nullable Object> decoder, Consumer<Position> onUnknown) {
        this.onUnknown = onUnknown;
        this.methods = methods;
        this.decoder = decoder;
        Map<Class<?>, BeanMethod> taken = new HashMap<>();
        for (ListenerMethod one : methods) {
            BeanMethod other = taken.put(one.eventClass, one.method);
            one.method.require(other == null, "takes the same events as " + other + "; give each its own consumer");
        }
    }

    void handle(List<StreamEntry<byte[]>> values, long epoch) {
        List<StreamEntry<Object>> entries = decoded(values);
        List<StreamEntry<Object>> run = new ArrayList<>();
        ListenerMethod current = null;
        for (StreamEntry<Object> entry : entries) {
            if (unknown.computeIfAbsent(entry.value().getClass(), this::isUnknown)) {
                onUnknown.accept(entry.position());
            }
            ListenerMethod method = byClass.computeIfAbsent(entry.value().getClass(), this::methodFor).orElse(null);
            if (method == null) {
                continue;
            }
            if (current != null && !current.equals(method)) {
                current.handle(run, epoch);
                run.clear();
            }
            current = method;
            run.add(entry);
        }
        if (current != null) {
            current.handle(run, epoch);
        }
    }

    private List<StreamEntry<Object>> decoded(List<StreamEntry<byte[]>> values) {
        List<StreamEntry<Object>> entries = new ArrayList<>(values.size());
        for (StreamEntry<byte[]> entry : values) {
            Object event = decoder.apply(entry.value());
            if (event != null) {
                entries.add(new StreamEntry<>(entry.position(), entry.time(), entry.streams(), entry.headers(), event));
            }
        }
        return entries;
    }

    /** The annotation is found by its name, because the application may have no Jackson. */
    private boolean isUnknown(Class<?> event) {
        return methods.stream().noneMatch(one -> one.eventClass == event)
                && MergedAnnotations.from(event, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                        .stream("com.fasterxml.jackson.annotation.JsonTypeInfo")
                        .anyMatch(info -> info.getClass("defaultImpl") == event);
    }

    private Optional<ListenerMethod> methodFor(Class<?> event) {
        List<ListenerMethod> fitting = methods.stream().filter(one -> one.eventClass.isAssignableFrom(event)).toList();
        Optional<ListenerMethod> best = fitting.stream()
                .filter(one -> fitting.stream().allMatch(other -> other.eventClass.isAssignableFrom(one.eventClass)))
                .findFirst();
        if (best.isEmpty() && !fitting.isEmpty()) {
            throw new IllegalStateException(fitting.stream().map(one -> one.method).toList() + " all take a "
                    + event.getName() + "; add a method for exactly that type");
        }
        return best;
    }
}
