package io.synod.spring.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.synod.Codec;
import io.synod.spring.container.Warnings;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedClassResolver;

/**
 * Decodes for a listener whose class belongs to no family, although values name their types. The class may be one of
 * those types, and then must not get the others. Or it may be a view of what all of them have in common. Only an
 * annotation or a field can say which, so without one the decoder refuses a value of another type. Thread-safe.
 */
public final class LoneTypeDecoder implements Function<byte[], @Nullable Object> {

    private static final String PROPERTY = "type";

    private final ObjectMapper mapper;
    private final Codec<?> codec;
    private final Warnings warnings;
    private final String ownName;
    private final boolean isDeclared;

    private LoneTypeDecoder(ObjectMapper mapper, Codec<?> codec, AnnotatedClass type, Warnings warnings) {
        this.mapper = mapper;
        this.codec = codec;
        this.warnings = warnings;
        JsonTypeName name = type.getAnnotation(JsonTypeName.class);
        this.ownName = name == null || name.value().isEmpty() ? type.getRawType().getSimpleName() : name.value();
        this.isDeclared = name != null;
    }

    /** Returns a function that gives null for a value that is to be passed. */
    public static Function<byte[], @Nullable Object> of(ObjectMapper mapper, Codec<?> codec, Class<?> event,
            Warnings warnings) {
        JavaType type = mapper.constructType(event);
        if (type.isContainerType() || type.isAbstract() || event.getName().matches("(java|tools\\.jackson)\\..*")) {
            return codec::decode;
        }
        DeserializationConfig config = mapper.deserializationConfig();
        AnnotatedClass annotated = AnnotatedClassResolver.resolve(config, type, config);
        if (knowsOfNames(config.classIntrospectorInstance().introspectForDeserialization(type, annotated))) {
            return codec::decode;
        }
        return new LoneTypeDecoder(mapper, codec, annotated, warnings);
    }

    private static boolean knowsOfNames(BeanDescription bean) {
        JsonIgnoreProperties ignored = bean.getClassInfo().getAnnotation(JsonIgnoreProperties.class);
        return bean.getClassInfo().hasAnnotation(JsonTypeInfo.class) || bean.findAnySetterAccessor() != null
                || ignored != null && List.of(ignored.value()).contains(PROPERTY)
                || bean.findProperties().stream().anyMatch(one -> one.getName().equals(PROPERTY)
                        && one.couldDeserialize());
    }

    @Override
    public @Nullable Object apply(byte[] json) {
        String name = nameIn(json);
        if (name == null || name.equals(ownName)) {
            return codec.decode(json);
        }
        if (!isDeclared) {
            throw new IllegalArgumentException("the value has the type " + CodecWarnings.shown(name) + ". Give the"
                    + " class " + ownName + " @JsonTypeName to take only its own type, or"
                    + " @JsonIgnoreProperties(\"type\") to take all");
        }
        warnings.countPassed(CodecWarnings.shown(name));
        return null;
    }

    /** Returns null also for malformed JSON, which the codec then reports. */
    private @Nullable String nameIn(byte[] json) {
        try (JsonParser parser = mapper.createParser(json)) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                for (String member = parser.nextName(); member != null; member = parser.nextName()) {
                    if (parser.nextToken() == JsonToken.VALUE_STRING && member.equals(PROPERTY)) {
                        return parser.getString();
                    }
                    parser.skipChildren();
                }
            }
            return null;
        } catch (JacksonException e) {
            return null;
        }
    }
}
