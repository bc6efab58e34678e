package io.synod.spring.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.synod.Codec;
import io.synod.LogReader;
import io.synod.LogStream;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.SynodException;
import io.synod.spring.container.Positions;
import io.synod.spring.container.Projection;
import java.time.Duration;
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
 * those types, and then must not get the others. Or it may be a view of what all of them have in common. It is one of
 * the types if {@code @JsonTypeName} says so, or if a value has its name. One thread at a time uses the decoder.
 */
public final class LoneTypeDecoder implements Function<byte[], @Nullable Object> {

    private static final String PROPERTY = "type";
    private static final String VIEW = "view";
    private static final String PASSES = "passes";
    private static final int SEARCHED_MAX = 100_000;
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(30);

    private final ObjectMapper mapper;
    private final Codec<?> codec;
    private final Projection projection;
    private final LogStream<byte[]> stream;
    private final String ownName;
    private final boolean isDeclared;
    private boolean isOneOfTheTypes;
    private boolean hasTakenOthers;
    private boolean needsNoSearch;

    private LoneTypeDecoder(ObjectMapper mapper, Codec<?> codec, AnnotatedClass type, Projection projection) {
        this.mapper = mapper;
        this.codec = codec;
        this.projection = projection;
        this.stream = projection.hook().stream();
        JsonTypeName name = type.getAnnotation(JsonTypeName.class);
        this.ownName = name == null || name.value().isEmpty() ? type.getRawType().getSimpleName() : name.value();
        this.isDeclared = name != null;
        this.isOneOfTheTypes = isDeclared;
    }

    /** Returns a function that gives null for a value that is to be passed. */
    public static Function<byte[], @Nullable Object> of(ObjectMapper mapper, Codec<?> codec, Class<?> event,
            Projection projection) {
        JavaType type = mapper.constructType(event);
        if (type.isContainerType() || type.isAbstract() || event.getName().matches("(java|tools\\.jackson)\\..*")) {
            return codec::decode;
        }
        DeserializationConfig config = mapper.deserializationConfig();
        AnnotatedClass annotated = AnnotatedClassResolver.resolve(config, type, config);
        if (knowsOfNames(config.classIntrospectorInstance().introspectForDeserialization(type, annotated))) {
            return codec::decode;
        }
        return new LoneTypeDecoder(mapper, codec, annotated, projection);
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
        if (ownName.equals(name)) {
            if (hasTakenOthers && !isOneOfTheTypes) {
                projection.warnings().set("misread", "has read values of other types as " + ownName + " before it met"
                        + " that type itself, and passes them from then on. Check what it has done");
                projection.warnings().set(VIEW, null);
            }
            isOneOfTheTypes = true;
            if (isDeclared) {
                needsNoSearch = true;
                projection.warnings().set(PASSES, null);
            }
        } else if (name != null && !takes(name)) {
            projection.warnings().countPassed(CodecWarnings.shown(name));
            return null;
        }
        return codec.decode(json);
    }

    private boolean takes(String otherName) {
        isOneOfTheTypes = isOneOfTheTypes || !hasTakenOthers && streamHasOwnName();
        if (!isOneOfTheTypes && !hasTakenOthers) {
            hasTakenOthers = true;
            projection.warnings().set(VIEW, "reads as " + ownName + withRemedy(otherName));
        } else if (isOneOfTheTypes && !isDeclared) {
            projection.warnings().set(PASSES, "passes" + withRemedy(otherName));
        } else if (isDeclared && !needsNoSearch) {
            projection.warnings().set(PASSES, streamHasOwnName() ? null : "has found no value of the type '" + ownName
                    + "', and passes all others. If \"type\" is ordinary data, give the class a field of that name");
            needsNoSearch = true;
        }
        return !isOneOfTheTypes;
    }

    private String withRemedy(String otherName) {
        return " the values of the type " + CodecWarnings.shown(otherName) + ". Give the class " + ownName
                + " @JsonTypeName to take only its own type, or @JsonIgnoreProperties(\"type\") to take all";
    }

    private boolean streamHasOwnName() {
        List<StreamEntry<byte[]>> last = stream.readLast(1);
        if (last.isEmpty()) {
            return false;
        }
        Position end = last.getFirst().position().next();
        try (LogReader<byte[]> reader = stream.followAll()) {
            for (int searched = 0; searched < SEARCHED_MAX; searched++) {
                StreamEntry<byte[]> entry = Positions.first(reader, end, SEARCH_TIMEOUT);
                if (entry == null || !Positions.isBefore(entry.position(), end)) {
                    return false;
                }
                if (!entry.isErased() && ownName.equals(nameIn(entry.value()))) {
                    return true;
                }
            }
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException("interrupted while searching for a value of the type " + ownName, e);
        }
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
