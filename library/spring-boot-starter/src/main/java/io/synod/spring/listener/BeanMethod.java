package io.synod.spring.listener;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/** An annotated method, which is called through its bean's proxy. */
record BeanMethod(String beanName, Object bean, Class<?> type, Method declared, Method invocable) {

    static BeanMethod of(ConfigurableListableBeanFactory beans, String name, Class<?> type, Method declared) {
        if (!beans.isSingleton(name)) {
            throw new IllegalStateException(declared + " must be a method of a singleton bean");
        }
        Object bean = beans.getBean(name);
        BeanMethod method =
                new BeanMethod(name, bean, type, declared, AopUtils.selectInvocableMethod(declared, bean.getClass()));
        method.require(declared.getReturnType() == void.class, "must return void");
        method.require(!AopUtils.isCglibProxy(bean) || !Modifier.isFinal(declared.getModifiers()),
                "must not be final, because its bean has a proxy");
        method.require(!AnnotatedElementUtils.hasAnnotation(declared, Async.class)
                && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
                "must not be @Async, because its work counts as done when it returns");
        ReflectionUtils.makeAccessible(method.invocable);
        return method;
    }

    void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalStateException(this + " " + rule);
        }
    }

    ResolvableType parameter(int index) {
        return ResolvableType.forMethodParameter(declared, index, type);
    }

    void invoke(Object... arguments) {
        ReflectionUtils.invokeMethod(invocable, bean, arguments);
    }

    @Override
    public String toString() {
        return type.getSimpleName() + "." + declared.getName();
    }
}
