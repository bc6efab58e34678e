package io.synod.spring.listener;

import io.synod.Log;
import io.synod.Synod;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Lazy;

/** Tells from a bean's dependencies whether it may use a database. In doubt, it may. */
final class DatabaseReach {

    private static final List<String> PACKAGES = List.of("java.sql.", "javax.sql.", "jakarta.persistence.",
            "org.springframework.jdbc.", "org.springframework.data.", "jakarta.inject.");
    /** A database, and the ways to other beans that Spring does not record as dependencies. */
    private static final List<Class<?>> WAYS =
            List.of(DataSource.class, BeanFactory.class, ObjectFactory.class, ApplicationEventPublisher.class);

    private final ConfigurableListableBeanFactory beans;
    private final Set<String> visited = new HashSet<>();

    DatabaseReach(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Returns false also for a bean that this object has searched before. */
    boolean leadsToDatabase(String name) {
        if (!visited.add(name)) {
            return false;
        }
        Object bean = beans.containsBeanDefinition(name) ? beans.getSingleton(name) : null;
        if (bean instanceof Synod || bean instanceof Log || name.equals("environment")) {
            return false;
        }
        return bean == null || hasWay(AopProxyUtils.ultimateTargetClass(bean))
                || Stream.of(beans.getDependenciesForBean(name)).anyMatch(this::leadsToDatabase);
    }

    private static boolean hasWay(Class<?> type) {
        try {
            return isWay(type)
                    || Stream.of(type.getDeclaredFields()).anyMatch(field -> isWay(field.getType()) || isLazy(field))
                    || Stream.of(type.getDeclaredConstructors()).anyMatch(
                            maker -> isLazy(maker) || Stream.of(maker.getParameters()).anyMatch(DatabaseReach::isLazy))
                    || type.getSuperclass() != null && hasWay(type.getSuperclass());
        } catch (LinkageError e) {
            return true;
        }
    }

    private static boolean isLazy(AnnotatedElement element) {
        return element.isAnnotationPresent(Lazy.class);
    }

    private static boolean isWay(Class<?> type) {
        return PACKAGES.stream().anyMatch(type.getName()::startsWith)
                || WAYS.stream().anyMatch(way -> way.isAssignableFrom(type));
    }
}
