package io.synod.spring.json;

import io.synod.Codec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/** The codec of a family of events. A name from the log is only ever a key of a fixed table. Thread-safe. */
public final class EventCodec<T> implements Codec<T> {

    private final Class<T> base;
    private final EventTypes types;
    private final String property;
    private final ObjectMapper mapper;
    private final ObjectReader trees;
    private final Map<String, UnaryOperator<ObjectNode>> upcasters;
    private final Map<Class<?>, CheckedCodec<T>> codecs = new HashMap<>();

    public EventCodec(ObjectMapper given, Class<T> base, List<Class<?>> further,
            Map<String, UnaryOperator<ObjectNode>> upcasters) {
        this.base = base;
        this.types = new EventTypes(given, base, further);
        this.property = types.property();
        this.mapper = types.applyTo(ExactMappers.of(given));
        this.trees = ExactMappers.trees(mapper);
        this.upcasters = Map.copyOf(upcasters);
        Supplier<ObjectMapper> lenient = LenientModule.lazyCopyOf(mapper);
        types.byName().values().forEach(
                type -> codecs.put(type, new CheckedCodec<>(mapper, lenient, mapper.constructType(type), true)));
    }

    @Override
    public byte[] encode(T event) {
        CheckedCodec<T> codec = codecs.get(event.getClass());
        if (codec == null) {
            throw new IllegalArgumentException(event.getClass().getName() + " is no declared event of "
                    + base.getName() + ", so nobody could read it; the events are " + types.byName().keySet());
        }
        byte[] json = codec.encode(event);
        String name = nameIn(json);
        // The log keeps a value for ever, so one whose name does not lead back to its type must not enter it.
        if (typeOf(name) != event.getClass()) {
            throw refusal("a " + event.getClass().getName() + " is written with the name of another event");
        }
        if (name != null && upcasters.containsKey(name)
                && !trees.readTree(upcast(name, json)).equals(trees.readTree(json))) {
            throw new IllegalArgumentException("the event is not written, because the upcaster of '" + name
                    + "' would change it; an upcaster must leave an event of the present form as it is");
        }
        return json;
    }

    /** Returns whether this codec can give an event of a class, or of one of its subtypes. */
    public boolean gives(Class<?> event) {
        return codecs.keySet().stream().anyMatch(event::isAssignableFrom);
    }

    @Override
    public T decode(byte[] bytes) {
        byte[] json = bytes;
        String name = nameIn(json);
        String former = null;
        for (int steps = 0; name != null && !name.equals(former) && upcasters.containsKey(name); steps++) {
            if (steps == upcasters.size()) {
                throw refusal("the upcasters rename '" + name + "' in a circle");
            }
            json = upcast(name, json);
            former = name;
            name = nameIn(json);
        }
        return Objects.requireNonNull(codecs.get(typeOf(name))).decode(json);
    }

    /** Says for each type how this codec may last have misread one of its events. */
    public List<String> misreadings() {
        return codecs.values().stream().flatMap(codec -> codec.misreading().stream()).sorted().toList();
    }

    private byte[] upcast(String name, byte[] json) {
        try {
            ObjectNode result = Objects.requireNonNull(upcasters.get(name)).apply((ObjectNode) trees.readTree(json));
            return mapper.writeValueAsBytes(Objects.requireNonNull(result, "it has returned null"));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(message("the upcaster of '" + name + "' has failed: " + e), e);
        }
    }

    private Class<?> typeOf(@Nullable String name) {
        Class<?> named = name == null ? null : types.byName().get(name);
        Class<?> type = named == null ? types.fallback() : named;
        if (type == null) {
            throw refusal("its property '" + property + "' is "
                    + (name == null ? "missing" : CodecWarnings.shown(name))
                    + "; it must be one of " + types.byName().keySet());
        }
        return type;
    }

    private @Nullable String nameIn(byte[] json) {
        try (JsonParser parser = mapper.createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw refusal("it is no object");
            }
            String name = null;
            for (String member = parser.nextName(); member != null; member = parser.nextName()) {
                JsonToken token = parser.nextToken();
                if (!member.equals(property)) {
                    parser.skipChildren();
                } else if (name != null) {
                    throw refusal("it has the property '" + property + "' twice. That property names the event, so"
                            + " a field needs another name (@JsonProperty)");
                } else if (token != JsonToken.VALUE_STRING) {
                    throw refusal("its property '" + property + "' is no string");
                } else {
                    name = parser.getString();
                }
            }
            return name;
        } catch (JacksonException e) {
            throw new IllegalArgumentException(message(e.getOriginalMessage()), e);
        }
    }

    private IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(message(why));
    }

    private String message(String why) {
        return "the value is no " + base.getName() + " in JSON: " + why;
    }
}
