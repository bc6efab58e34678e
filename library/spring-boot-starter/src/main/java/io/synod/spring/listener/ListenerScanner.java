package io.synod.spring.listener;

import io.synod.Position;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.log.LogAccessor;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.util.ClassUtils;

/** Finds the annotated methods of all beans, and groups them by their consumers. */
final class ListenerScanner {

    private static final LogAccessor logger = new LogAccessor(ListenerScanner.class);
    private static final Pattern LIST_WITH_PREFIX = Pattern.compile("\\*\\s*,");
    private static final Pattern UNLIKELY_NAME = Pattern.compile(",|\\*.|^\\s|\\s$");

    private final ConfigurableListableBeanFactory beans;
    private final Map<String, List<ListenerMethod>> methods = new TreeMap<>();
    private final Map<String, BeanMethod> resets = new HashMap<>();
    private final Map<String, BeanMethod> erasures = new HashMap<>();
    private final Set<String> beanNames = new HashSet<>();

    private ListenerScanner(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Returns the listeners, and throws an {@link IllegalStateException} if one is declared wrongly. */
    static List<Listener> scan(ConfigurableListableBeanFactory beans) {
        ListenerScanner scanner = new ListenerScanner(beans);
        scanner.forEach(SynodListener.class, scanner::addListener);
        scanner.forEach(SynodReset.class, scanner::addReset);
        scanner.forEach(SynodErasure.class, scanner::addErasure);
        beans.getBean(DeafListenerCheck.class).onScanned(scanner.beanNames);
        return scanner.methods.entrySet().stream().map(one -> scanner.listener(one.getKey(), one.getValue())).toList();
    }

    static boolean hasAnnotatedMethods(Class<?> type) {
        return Stream.of(SynodListener.class, SynodReset.class, SynodErasure.class)
                .anyMatch(annotation -> !annotated(type, annotation).isEmpty());
    }

    private <A extends Annotation> void forEach(Class<A> annotation, BiConsumer<BeanMethod, A> action) {
        for (String name : beans.getBeanNamesForType(Object.class)) {
            Class<?> type = ScopedProxyUtils.isScopedTarget(name) ? null : typeOf(name);
            if (type != null) {
                annotated(type, annotation).forEach((method, found) -> {
                    beanNames.add(name);
                    action.accept(BeanMethod.of(beans, name, type, method), found);
                });
            }
        }
    }

    private @Nullable Class<?> typeOf(String name) {
        Object made = beans.getSingleton(name);
        Class<?> type = made != null && AopUtils.isAopProxy(made) ? AopProxyUtils.ultimateTargetClass(made)
                : AutoProxyUtils.determineTargetClass(beans, name);
        return type == null ? null : ClassUtils.getUserClass(type);
    }

    private static <A extends Annotation> Map<Method, A> annotated(Class<?> type, Class<A> annotation) {
        if (type.getName().startsWith("org.springframework.") || !AnnotationUtils.isCandidateClass(type, annotation)) {
            return Map.of();
        }
        try {
            return MethodIntrospector.selectMethods(type,
                    (MethodIntrospector.MetadataLookup<A>) method -> AnnotatedElementUtils.findMergedAnnotation(method,
                            annotation));
        } catch (IllegalStateException | LinkageError e) {
            // The bean of a library may have methods whose optional types are missing.
            if (hasInClassFile(type, annotation)) {
                throw new IllegalStateException("the listener methods of " + type.getName() + " can never be called,"
                        + " because its methods cannot be loaded. Add the missing class, or move them: "
                        + NestedExceptionUtils.getMostSpecificCause(e), e);
            }
            return Map.of();
        }
    }

    /** A class file shows the annotations of its methods without loading the types of their parameters. */
    private static boolean hasInClassFile(Class<?> type, Class<? extends Annotation> annotation) {
        try {
            if (MetadataReaderFactory.create(type.getClassLoader()).getMetadataReader(type.getName())
                    .getAnnotationMetadata().hasAnnotatedMethods(annotation.getName())) {
                return true;
            }
        } catch (IOException ignored) {
            // A generated class has no file, and gets its listeners from its supertypes.
        }
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .anyMatch(above -> AnnotationUtils.isCandidateClass(above, annotation)
                        && hasInClassFile(above, annotation));
    }

    private void addListener(BeanMethod method, SynodListener annotation) {
        for (String stream : annotation.streams()) {
            checkStream(method, ListenerFactory.resolve(beans, method, stream));
        }
        methods.computeIfAbsent(ListenerFactory.resolve(beans, method, annotation.consumer()),
                unused -> new ArrayList<>()).add(new ListenerMethod(method, annotation));
    }

    /** A list is not split, because a stream's name may have commas, and the consumer may have passed its values. */
    private static void checkStream(BeanMethod method, String name) {
        String finding = "takes '" + name + "' as one name, in which only an asterisk at the end is special. Write a"
                + " list as streams = {\"${first}\", \"${second}\"}, and reset a consumer that has missed values";
        method.require(!LIST_WITH_PREFIX.matcher(name).find(), finding);
        if (UNLIKELY_NAME.matcher(name).find()) {
            logger.warn(method + " " + finding);
        }
    }

    private void addReset(BeanMethod method, SynodReset annotation) {
        List<Class<?>> parameters = List.of(method.declared().getParameterTypes());
        method.require(parameters.isEmpty() || parameters.equals(List.of(Position.class)),
                "must take nothing, or a Position");
        BeanMethod other = resets.put(consumerOf(method, annotation.consumer(), "@SynodReset"), method);
        method.require(other == null, "resets the same consumer as " + other);
    }

    private void addErasure(BeanMethod method, SynodErasure annotation) {
        method.require(List.of(method.declared().getParameterTypes()).equals(List.of(String.class, Position.class)),
                "must take a String and a Position");
        BeanMethod other = erasures.put(consumerOf(method, annotation.consumer(), "@SynodErasure"), method);
        method.require(other == null, "takes the erasures of the same consumer as " + other);
    }

    private String consumerOf(BeanMethod method, String attribute, String annotation) {
        String named = ListenerFactory.resolve(beans, method, attribute);
        List<String> consumers = methods.entrySet().stream()
                .filter(one -> named.isEmpty()
                        ? one.getValue().stream().anyMatch(its -> its.method.beanName().equals(method.beanName()))
                        : one.getKey().equals(named))
                .map(Map.Entry::getKey).toList();
        method.require(consumers.size() == 1,
                "must name in " + annotation + " one of the consumers " + methods.keySet());
        return consumers.getFirst();
    }

    private Listener listener(String consumer, List<ListenerMethod> its) {
        try {
            return new ListenerFactory(beans, consumer, its, resets.get(consumer), erasures.get(consumer)).create();
        } catch (RuntimeException e) {
            throw new IllegalStateException("the listener '" + consumer + "' of " + its.getFirst().method
                    + " cannot start: " + e.getMessage(), e);
        }
    }
}
