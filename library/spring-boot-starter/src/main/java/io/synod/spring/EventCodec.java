package io.synod.spring;

import io.synod.Codec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.ObjectMapper;

/** The codec of {@link JacksonCodec#events}. A name from the log is only ever a key of a fixed table. Thread-safe. */
final class EventCodec<T> implements Codec<T> {

    private static final int SHOWN_CHARS_MAX = 80;

    private final Class<T> base;
    private final EventTypes types;
    private final String property;
    private final ObjectMapper mapper;
    private final Codec<T> writer;
    private final Map<Class<?>, Codec<?>> readers = new HashMap<>();

    EventCodec(ObjectMapper given, Class<T> base, List<Class<?>> further) {
        this.base = base;
        this.types = new EventTypes(given, base, further);
        this.property = types.property();
        this.mapper = types.applyTo(given);
        this.writer = JacksonCodec.of(mapper, base);
        types.byName().values().forEach(type -> readers.put(type, JacksonCodec.of(mapper, type)));
    }

    @Override
    public byte[] encode(T event) {
        if (!readers.containsKey(event.getClass())) {
            throw new IllegalArgumentException(event.getClass().getName() + " is no declared event of "
                    + base.getName() + ", so nobody could read it; the events are " + types.byName().keySet());
        }
        byte[] json = writer.encode(event);
        // The log keeps a value for ever, so one whose name does not lead back to its type must not enter it.
        if (typeOf(json) != event.getClass()) {
            throw refusal("a " + event.getClass().getName() + " is written with the name of another event");
        }
        return json;
    }

    @Override
    public T decode(byte[] bytes) {
        return base.cast(Objects.requireNonNull(readers.get(typeOf(bytes))).decode(bytes));
    }

    private Class<?> typeOf(byte[] json) {
        String name = nameIn(json);
        Class<?> named = name == null ? null : types.byName().get(name);
        Class<?> type = named == null ? types.fallback() : named;
        if (type == null) {
            throw refusal("its property '" + property + "' is " + (name == null ? "missing" : shown(name))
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

    private static String shown(String name) {
        String start = name.length() > SHOWN_CHARS_MAX ? name.substring(0, SHOWN_CHARS_MAX) + "..." : name;
        return "'" + start.replaceAll("\\p{C}", "?") + "'";
    }

    private IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(message(why));
    }

    private String message(String why) {
        return "the value is no " + base.getName() + " in JSON: " + why;
    }
}
