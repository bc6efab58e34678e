package io.synod.spring.listener;

import io.synod.Entry;
import io.synod.Position;
import io.synod.StreamEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.util.ClassUtils;

/** A method with {@link SynodListener} whose signature is checked. */
final class ListenerMethod {

    private enum Extra {
        POSITION, HEADERS, EPOCH
    }

    private static final ResolvableType HEADERS_TYPE =
            ResolvableType.forClassWithGenerics(Map.class, String.class, String.class);

    final BeanMethod method;
    final SynodListener annotation;
    final ResolvableType eventType;
    final Class<?> eventClass;
    final boolean isBatch;
    private final boolean takesEntries;
    private final List<Extra> extras = new ArrayList<>();

    ListenerMethod(BeanMethod method, SynodListener annotation) {
        this.method = method;
        this.annotation = annotation;
        String rule = "must take first an event, a StreamEntry<Event>, or a List of either";
        method.require(method.declared().getParameterCount() > 0 && !isEpoch(method, 0), rule);
        ResolvableType first = method.parameter(0);
        isBatch = first.toClass() == List.class;
        ResolvableType element = isBatch ? first.getGeneric(0) : first;
        takesEntries = element.toClass() == StreamEntry.class;
        eventType = takesEntries ? element.getGeneric(0) : element;
        eventClass = ClassUtils.resolvePrimitiveIfNecessary(eventType.toClass());
        method.require(eventType.resolve() != null && eventClass != Position.class && eventClass != Entry.class
                && (isBatch || !Collection.class.isAssignableFrom(first.toClass())), rule + ", and not " + first);
        for (int index = 1; index < method.declared().getParameterCount(); index++) {
            Extra extra = extraAt(method, index);
            method.require(extra == Extra.EPOCH || !isBatch,
                    "takes a batch, whose positions and headers are in a List<StreamEntry<Event>>");
            extras.add(extra);
        }
    }

    private static boolean isEpoch(BeanMethod method, int index) {
        return new AnnotatedMethod(method.declared()).getMethodParameters()[index].hasParameterAnnotation(Epoch.class);
    }

    private static Extra extraAt(BeanMethod method, int index) {
        ResolvableType type = method.parameter(index);
        if (isEpoch(method, index)) {
            method.require(ClassUtils.resolvePrimitiveIfNecessary(type.toClass()) == Long.class,
                    "must take its @Epoch as a long");
            return Extra.EPOCH;
        }
        if (type.toClass() == Position.class) {
            return Extra.POSITION;
        }
        method.require(type.toClass() == Map.class && type.isAssignableFrom(HEADERS_TYPE), "cannot take a " + type
                + "; after the event it may take a Position, a Map<String, String> of headers, and an @Epoch long");
        return Extra.HEADERS;
    }

    void handle(List<StreamEntry<Object>> entries, long epoch) {
        if (isBatch) {
            List<Object> batch = new ArrayList<>(entries.size());
            entries.forEach(entry -> batch.add(takesEntries ? entry : entry.value()));
            call(batch, entries.getFirst(), epoch);
        } else {
            entries.forEach(entry -> call(takesEntries ? entry : entry.value(), entry, epoch));
        }
    }

    private void call(Object first, StreamEntry<Object> entry, long epoch) {
        Object[] arguments = new Object[1 + extras.size()];
        arguments[0] = first;
        for (int index = 0; index < extras.size(); index++) {
            arguments[index + 1] = switch (extras.get(index)) {
                case POSITION -> entry.position();
                case HEADERS -> entry.headers();
                case EPOCH -> epoch;
            };
        }
        method.invoke(arguments);
    }
}
