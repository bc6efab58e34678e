package io.synod.spring.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.springframework.util.ConcurrentReferenceHashMap;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Derives from the application's mapper one that writes the same bytes, and changes nothing that it reads. */
final class ExactMappers {

    /** A copy of a mapper is costly, and an application may make a codec for each request. */
    private static final Map<ObjectMapper, ObjectMapper> COPIES = new ConcurrentReferenceHashMap<>();

    private static final Map<ObjectMapper, ObjectMapper> WITHOUT_DERIVED = new ConcurrentReferenceHashMap<>();

    private ExactMappers() {}

    static ObjectMapper of(ObjectMapper given) {
        return COPIES.computeIfAbsent(given, ExactMappers::copy);
    }

    private static ObjectMapper copy(ObjectMapper given) {
        MapperBuilder<?, ?> copy = given.rebuild();
        // An application that has given its mapper a time zone has asked for times in that zone.
        if (!given.deserializationConfig().hasExplicitTimeZone()) {
            copy.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        }
        return copy.addModule(new ExactNumbers()).build();
    }

    /** Returns a mapper that leaves out the properties that are declared as read-only. Its output is never stored. */
    static ObjectMapper withoutDerived(ObjectMapper exact) {
        return WITHOUT_DERIVED.computeIfAbsent(exact, given -> given.rebuild()
                .addModule(new SimpleModule(Derived.class.getName()).setSerializerModifier(new Derived())).build());
    }

    @SuppressWarnings("serial") // the mapper is never serialized
    private static final class Derived extends ValueSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(SerializationConfig config, BeanDescription.Supplier bean,
                List<BeanPropertyWriter> properties) {
            properties.removeIf(property -> config.getAnnotationIntrospector().findPropertyAccess(config,
                    property.getMember()) == JsonProperty.Access.READ_ONLY);
            return properties;
        }
    }

    /** Returns a reader of trees in which an amount keeps all its digits. */
    static ObjectReader trees(ObjectMapper mapper) {
        return mapper.reader().with(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }
}
