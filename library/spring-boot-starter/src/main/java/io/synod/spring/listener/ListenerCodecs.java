package io.synod.spring.listener;

import io.synod.Codec;
import io.synod.Log;
import io.synod.spring.JacksonCodec;
import io.synod.spring.container.Projection;
import io.synod.spring.json.EventCodec;
import io.synod.spring.json.LoneTypeDecoder;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Chooses the codec of a consumer's methods. */
final class ListenerCodecs {

    private static final boolean HAS_JACKSON =
            ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", ListenerCodecs.class.getClassLoader());

    private ListenerCodecs() {}

    /**
     * Returns what decodes a listener's values, and gives null for a value of a type that the listener does not take.
     *
     * @param name that of a bean, or empty
     */
    static Function<byte[], @Nullable Object> decoder(ConfigurableListableBeanFactory beans, String name,
            List<ListenerMethod> methods, Projection projection) {
        Codec<?> codec = choose(beans, name, methods);
        return HAS_JACKSON ? Json.decoder(beans, codec, methods, projection) : ofEveryValue(codec);
    }

    private static Function<byte[], @Nullable Object> ofEveryValue(Codec<?> codec) {
        return bytes -> Objects.requireNonNull(codec.decode(bytes), "the codec has returned null");
    }

    private static Codec<?> choose(ConfigurableListableBeanFactory beans, String name, List<ListenerMethod> methods) {
        if (!name.isEmpty()) {
            Class<?> decoded = typeOf(beans, name, Codec.class).toClass();
            methods.forEach(one -> one.method.require(
                    decoded.isAssignableFrom(one.eventClass) || one.eventClass.isAssignableFrom(decoded),
                    "cannot take the " + decoded.getName() + " of the codec '" + name + "'"));
            return beans.getBean(name, Codec.class);
        }
        List<String> fitting = fitting(beans, Codec.class, methods);
        if (fitting.size() > 1) {
            throw new IllegalStateException("the codecs " + fitting + " all fit; name one in the attribute 'codec'");
        }
        if (!fitting.isEmpty()) {
            return beans.getBean(fitting.getFirst(), Codec.class);
        }
        List<String> logs = fitting(beans, Log.class, methods);
        List<Codec<?>> ofLogs =
                logs.stream().<Codec<?>>map(log -> ((Log<?>) beans.getBean(log)).codec()).distinct().toList();
        if (ofLogs.size() > 1) {
            throw new IllegalStateException("the codecs of the logs " + logs + " all fit; define a Codec bean");
        }
        return ofLogs.isEmpty() ? builtIn(beans, methods) : ofLogs.getFirst();
    }

    private static List<String> fitting(ConfigurableListableBeanFactory beans, Class<?> kind,
            List<ListenerMethod> methods) {
        return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, kind)).filter(bean -> {
            ResolvableType type = typeOf(beans, bean, kind);
            return type.toClass() != Object.class
                    && methods.stream().allMatch(one -> type.isAssignableFrom(one.eventType));
        }).toList();
    }

    private static ResolvableType typeOf(ConfigurableListableBeanFactory beans, String name, Class<?> kind) {
        ResolvableType ofClass = ResolvableType.forInstance(beans.getBean(name)).as(kind).getGeneric(0);
        return ofClass.resolve() != null || !beans.containsBeanDefinition(name) ? ofClass
                : beans.getMergedBeanDefinition(name).getResolvableType().as(kind).getGeneric(0);
    }

    private static Codec<?> builtIn(ConfigurableListableBeanFactory beans, List<ListenerMethod> methods) {
        List<Class<?>> families = methods.stream().flatMap(one -> familiesOf(one.eventClass)).distinct().toList();
        Class<?> family = families.getFirst();
        if (families.size() > 1 || family == Object.class) {
            throw new IllegalStateException("the events must be of one type or one sealed family, but are of "
                    + families.stream().map(Class::getName).toList() + "; or define a Codec bean for them");
        }
        if (family == String.class) {
            return Codec.TEXT;
        }
        if (family == byte[].class) {
            return Codec.BYTES;
        }
        if (!HAS_JACKSON) {
            throw new IllegalStateException(family.getName() + " needs a Codec bean, or spring-boot-starter-jackson");
        }
        return Json.codec(beans, family, methods.getFirst().eventType);
    }

    /** Returns the topmost sealed types above a type, or else the type. Decoding as a subtype would misread others. */
    private static Stream<Class<?>> familiesOf(Class<?> type) {
        List<Class<?>> above = Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()),
                Stream.of(type.getInterfaces())).flatMap(ListenerCodecs::familiesOf).filter(ListenerCodecs::isFamily)
                .toList();
        return above.isEmpty() ? Stream.of(type) : above.stream();
    }

    private static boolean isFamily(Class<?> type) {
        return type.isSealed() && !type.isEnum() && !type.getName().startsWith("java.");
    }

    /** This class is loaded only if the application has Jackson. */
    private static final class Json {

        static Function<byte[], @Nullable Object> decoder(ConfigurableListableBeanFactory beans, Codec<?> codec,
                List<ListenerMethod> methods, Projection projection) {
            if (codec instanceof EventCodec<?> events) {
                methods.forEach(one -> one.method.require(events.gives(one.eventClass), "can never be called, because"
                        + " its codec declares no " + one.eventClass.getName() + "; add that type to the codec"));
                projection.warnings().include(events::misreadings);
            }
            if (codec instanceof JacksonCodec<?> && methods.size() == 1) {
                return LoneTypeDecoder.of(beans.getBeanProvider(JsonMapper.class).getIfUnique(JsonMapper::shared),
                        codec, methods.getFirst().eventClass, projection.warnings());
            }
            return ofEveryValue(codec);
        }

        static Codec<?> codec(ConfigurableListableBeanFactory beans, Class<?> family, ResolvableType event) {
            JsonMapper mapper = beans.getBeanProvider(JsonMapper.class).getIfAvailable(JsonMapper::shared);
            if (isFamily(family)) {
                return JacksonCodec.events(mapper, family);
            }
            return !event.hasGenerics() ? JacksonCodec.of(mapper, family)
                    : JacksonCodec.of(mapper, new TypeReference<Object>() {
                        @Override
                        public Type getType() {
                            return event.getType();
                        }
                    });
        }
    }
}
