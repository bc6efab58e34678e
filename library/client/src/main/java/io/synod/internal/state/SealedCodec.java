package io.synod.internal.state;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Writes and reads values of a sealed type, each with the simple name of its class. */
final class SealedCodec extends StateCodec {

    /** This mark follows the name of a class that a reader of format 1 would misread, so that such a reader stops instead. */
    private static final String WITH_FINALS = "+";

    private final Class<?> type;
    private final Map<Class<?>, StateCodec> codecs = new LinkedHashMap<>();
    private final Map<Class<?>, String> names = new ConcurrentHashMap<>();
    private boolean asked;

    SealedCodec(Class<?> type) {
        this.type = type;
    }

    void resolve(Shape shape, StateCodecs known) {
        for (Class<?> permitted : type.getPermittedSubclasses()) {
            Shape one = new Shape(permitted,
                    permitted.getTypeParameters().length == shape.arguments().size() ? shape.arguments()
                            : java.util.List.of());
            codecs.put(permitted, known.of(one, permitted.getSimpleName()));
        }
    }

    @Override
    public void write(@Nullable Object value, StateWriter out) {
        if (!out.writePresence(value) || value == null) {
            return;
        }
        for (Map.Entry<Class<?>, StateCodec> codec : codecs.entrySet()) {
            if (codec.getKey().isInstance(value)) {
                out.writeText(names.computeIfAbsent(codec.getKey(), kind -> kind.getSimpleName()
                        + (codec.getValue().description().contains(ObjectCodec.FINAL) ? WITH_FINALS : "")));
                codec.getValue().write(value, out);
                return;
            }
        }
        throw new IllegalArgumentException("a " + value.getClass().getName() + " is no " + type.getSimpleName());
    }

    @Override
    public @Nullable Object read(StateReader in, @Nullable Object existing) {
        if (!in.readPresence()) {
            return null;
        }
        String name = in.readText().replace(WITH_FINALS, "");
        for (Map.Entry<Class<?>, StateCodec> codec : codecs.entrySet()) {
            if (codec.getKey().getSimpleName().equals(name)) {
                return codec.getValue().read(in, null);
            }
        }
        throw new IllegalArgumentException("there is no " + name + " among the kinds of " + type.getSimpleName());
    }

    @Override
    public synchronized boolean isImmutable() {
        if (asked) {
            return true;
        }
        asked = true;
        try {
            return codecs.values().stream().allMatch(StateCodec::isImmutable);
        } finally {
            asked = false;
        }
    }

    @Override
    public String description() {
        return type.getSimpleName();
    }
}
