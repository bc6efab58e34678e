package io.synod.spring.listener;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Undoes the writes of a failed attempt of a method whose proxy retries it. All attempts run in the listener's one
 * transaction, which would otherwise commit the writes of each.
 */
record RetrySavepoints(BeanMethod method, TransactionManager manager, DataSource dataSource)
        implements MethodInterceptor {

    /** The names of the annotations of Spring, Spring Retry and Resilience4j. */
    private static final Set<String> RETRYING = Set.of("Retryable", "Retry");

    /** Becomes the innermost advice of the method, if that is retried. */
    void install() {
        if (Stream.of(method.declared(), method.type())
                .flatMap(one -> MergedAnnotations.from(one, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream())
                .noneMatch(annotation -> RETRYING.contains(annotation.getType().getSimpleName()))) {
            return;
        }
        Object proxy = method.bean();
        while (AopProxyUtils.getSingletonTarget(proxy) instanceof Advised inner) {
            proxy = inner;
        }
        if (proxy instanceof Advised advised && !advised.isFrozen()) {
            advised.addAdvice(this);
        } else {
            throw new IllegalStateException(method + " is marked for retries, but has no proxy that could undo a failed"
                    + " attempt. Remove the annotation, since the listener tries again by itself");
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (!ListenerTransactions.isCurrent()
                || !AopUtils.getMostSpecificMethod(call.getMethod(), method.type()).equals(method.declared())) {
            return call.proceed();
        }
        tellEntityManager("flush");
        Connection connection = DataSourceUtils.getConnection(dataSource);
        try {
            Savepoint before = connection.setSavepoint();
            try {
                return call.proceed();
            } catch (Throwable failure) {
                undo(connection, before);
                throw failure;
            }
        } finally {
            DataSourceUtils.releaseConnection(connection, dataSource);
        }
    }

    private void undo(Connection connection, Savepoint before) {
        try {
            connection.rollback(before);
            tellEntityManager("clear");
        } catch (SQLException | RuntimeException e) {
            // The proxy would swallow an exception here, and try again.
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean isReadOnly) {
                    throw new IllegalStateException("a failed attempt of " + method + " was not undone", e);
                }
            });
        }
    }

    /** JPA holds writes back in memory, where no savepoint reaches. The starter is compiled without its types. */
    private void tellEntityManager(String action) {
        Object holder = manager instanceof ResourceTransactionManager bound
                ? TransactionSynchronizationManager.getResource(bound.getResourceFactory())
                : null;
        Method getter = holder == null ? null : ClassUtils.getMethodIfAvailable(holder.getClass(), "getEntityManager");
        if (getter != null) {
            ReflectionUtils.invokeMethod(ClassUtils.getMethod(getter.getReturnType(), action),
                    ReflectionUtils.invokeMethod(getter, holder));
        }
    }
}
