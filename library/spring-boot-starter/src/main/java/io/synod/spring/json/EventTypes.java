package io.synod.spring.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedClassResolver;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.module.SimpleModule;

/** The declared types of a family of events, and their names in JSON. It does not change after its construction. */
final class EventTypes {

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    private interface Unannotated {}

    private final MapperConfig<?> config;
    private final Class<?> base;
    private final JsonTypeInfo info;
    /** Has the abstract types too. A type is written with the first of its names. */
    private final Map<Class<?>, List<String>> names = new LinkedHashMap<>();
    private final Map<String, Class<?>> byName = new TreeMap<>();

    /** @throws IllegalArgumentException if names cannot tell the types apart */
    EventTypes(ObjectMapper mapper, Class<?> base, List<Class<?>> further) {
        this.config = mapper.deserializationConfig();
        this.base = base;
        this.info = Objects.requireNonNullElse(
                AnnotatedClassResolver.resolve(config, mapper.constructType(base), config)
                        .getAnnotation(JsonTypeInfo.class),
                Unannotated.class.getAnnotation(JsonTypeInfo.class));
        if (!Set.of(JsonTypeInfo.Id.NAME, JsonTypeInfo.Id.SIMPLE_NAME).contains(info.use())
                || !Set.of(JsonTypeInfo.As.PROPERTY, JsonTypeInfo.As.EXISTING_PROPERTY).contains(info.include())) {
            throw new IllegalArgumentException(base.getName() + " has @JsonTypeInfo with " + info.use() + " as "
                    + info.include() + "; events need NAME or SIMPLE_NAME as a property, or no such annotation");
        }
        declare(base);
        further.forEach(this::declare);
        Stream.ofNullable(fallback()).forEach(this::declare);
        // A part of a family must have the names that the whole family gives to its types.
        addNamesFromAbove(base);
        names.forEach(this::register);
        if (byName.isEmpty()) {
            throw new IllegalArgumentException(base.getName()
                    + " has no known subtypes; make it sealed, or list them in @JsonSubTypes or as further types");
        }
    }

    private void declare(Class<?> type) {
        if (!base.isAssignableFrom(type)) {
            throw new IllegalArgumentException(type.getName() + " is no subtype of " + base.getName());
        }
        if (type.isEnum()) {
            throw new IllegalArgumentException(type.getName() + " is an enum; an event must be a record or a class");
        }
        if (type == Object.class || names.putIfAbsent(type, new ArrayList<>()) != null) {
            return;
        }
        if (type.isSealed()) {
            List.of(type.getPermittedSubclasses()).forEach(this::declare);
        }
        addListedIn(type);
    }

    private void addNamesFromAbove(Class<?> type) {
        Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(above -> {
                    addListedIn(above);
                    addNamesFromAbove(above);
                });
    }

    private void addListedIn(Class<?> type) {
        JsonSubTypes listed = annotation(type, JsonSubTypes.class);
        if (listed == null) {
            return;
        }
        for (JsonSubTypes.Type one : listed.value()) {
            if (base.isAssignableFrom(one.value())) {
                declare(one.value());
                List<String> given = Objects.requireNonNull(names.get(one.value()));
                given.add(one.name());
                given.addAll(List.of(one.names()));
            }
        }
    }

    private void register(Class<?> type, List<String> given) {
        if (Modifier.isAbstract(type.getModifiers())) {
            return;
        }
        JsonTypeName own = annotation(type, JsonTypeName.class);
        if (own != null) {
            given.addFirst(own.value());
        }
        given.removeIf(String::isEmpty);
        if (given.isEmpty()) {
            given.add(info.use() == JsonTypeInfo.Id.SIMPLE_NAME ? type.getSimpleName()
                    : type.getName().substring(type.getName().lastIndexOf('.') + 1));
        }
        for (String name : given) {
            Class<?> other = byName.put(name, type);
            if (other != null && other != type) {
                throw new IllegalArgumentException("the events " + other.getName() + " and " + type.getName()
                        + " are both named '" + name + "'; give one of them another name with @JsonTypeName");
            }
        }
    }

    /** Asks Jackson, so that the mapper's mix-ins count. */
    private <A extends Annotation> @Nullable A annotation(Class<?> type, Class<A> kind) {
        return AnnotatedClassResolver.resolveWithoutSuperTypes(config, type).getAnnotation(kind);
    }

    /** Returns the JSON property that holds the name. */
    String property() {
        return info.property().isEmpty() ? info.use().getDefaultPropertyName() : info.property();
    }

    Map<String, Class<?>> byName() {
        return Collections.unmodifiableMap(byName);
    }

    /** Returns the type that the application has chosen for unknown and missing names, if any. */
    @Nullable
    Class<?> fallback() {
        return info.defaultImpl() != JsonTypeInfo.class && base.isAssignableFrom(info.defaultImpl())
                ? info.defaultImpl()
                : null;
    }

    /** Returns a copy of a mapper that writes and reads these names, also for an event inside another event. */
    @SuppressWarnings("serial") // the copy is never serialized
    ObjectMapper applyTo(ObjectMapper mapper) {
        var introspector = new NopAnnotationIntrospector() {
            @Override
            public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> unused, Annotated annotated) {
                return annotated instanceof AnnotatedClass && names.containsKey(annotated.getRawType())
                        ? JsonTypeInfo.Value.from(info)
                        : null;
            }

            @Override
            public @Nullable String findTypeName(MapperConfig<?> unused, AnnotatedClass type) {
                return names.getOrDefault(type.getRawType(), List.of()).stream().findFirst().orElse(null);
            }
        };
        return mapper.rebuild().addModule(new SimpleModule(EventTypes.class.getName()) {
            @Override
            public void setupModule(SetupContext context) {
                context.insertAnnotationIntrospector(introspector);
                names.forEach((type, given) -> given
                        .forEach(name -> context.registerSubtypes(new NamedType(type, name))));
            }
        }).build();
    }
}
