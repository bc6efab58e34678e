package io.synod.spring.listener;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Refuses a bean whose listeners the scan at the start has not seen. Starting them late would make a projection depend
 * on whether anybody happens to use the bean. Thread-safe.
 */
final class DeafListenerCheck implements BeanPostProcessor {

    private final Map<Class<?>, Boolean> isAnnotated = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> madeEarly = new HashMap<>();
    /** The names of the beans that the scan has seen; null before the scan. */
    private @Nullable Set<String> scanned;

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
        if (isAnnotated.computeIfAbsent(type, ListenerScanner::hasAnnotatedMethods)) {
            onMade(ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name, type);
        }
        return bean;
    }

    synchronized void onScanned(Set<String> names) {
        scanned = Set.copyOf(names);
        madeEarly.forEach(this::onMade);
    }

    private synchronized void onMade(String name, Class<?> type) {
        if (scanned == null) {
            madeEarly.put(name, type);
        } else if (!scanned.contains(name)) {
            throw new IllegalStateException("the listener methods of " + type.getName() + " can never be called,"
                    + " because the class of the bean '" + name + "' was not known at the start. Make the bean a"
                    + " singleton whose @Bean method is declared to return that class, or has @Lazy(false)");
        }
    }
}
