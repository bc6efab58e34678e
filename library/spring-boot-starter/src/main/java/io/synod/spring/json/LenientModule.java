package io.synod.spring.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.reflect.Array;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;

/** Makes a mapper read a missing primitive as zero, and write empty fields too. Its output is never stored. */
@SuppressWarnings("serial") // the mapper is never serialized
final class LenientModule extends SimpleModule {

    private LenientModule() {
        super(LenientModule.class.getName());
    }

    /** A copy of a mapper is costly, and most codecs never need this one. */
    static Supplier<ObjectMapper> lazyCopyOf(ObjectMapper mapper) {
        SingletonSupplier<ObjectMapper> copy =
                SingletonSupplier.of(() -> mapper.rebuild().addModule(new LenientModule()).build());
        return copy::obtain;
    }

    @Override
    public void setupModule(SetupContext context) {
        context.insertAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
                return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
            }
        });
        context.addDeserializerModifier(new ValueDeserializerModifier() {
            @Override
            public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
                    ValueDeserializer<?> given) {
                Class<?> type = bean.getBeanClass();
                return type.isPrimitive() ? new ZeroIfAbsent(given, Array.get(Array.newInstance(type, 1), 0)) : given;
            }
        });
    }

    /** Jackson's own switch would also turn a stored null into zero. */
    private static final class ZeroIfAbsent extends DelegatingDeserializer {

        private final Object zero;

        ZeroIfAbsent(ValueDeserializer<?> given, Object zero) {
            super(given);
            this.zero = zero;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> given) {
            return new ZeroIfAbsent(given, zero);
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) {
            return zero;
        }
    }
}
