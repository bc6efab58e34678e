package io.synod.spring.listener;

import io.synod.spring.container.PositionStore;
import io.synod.spring.container.Projection;
import io.synod.spring.jdbc.RowStore;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the database of a listener. What could weaken the guarantee is refused. This class is loaded only if
 * the application has spring-tx.
 */
final class ListenerTransactions {

    static final String OPT_OUT = "set transactionManager = \"none\" to handle each value at least once";

    private static final String NAME = "synod-listener";
    private static final Set<Integer> JOINING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_MANDATORY,
            TransactionDefinition.PROPAGATION_NESTED);

    private ListenerTransactions() {}

    /** Returns whether the calling thread is in the transaction of a listener. */
    static boolean isCurrent() {
        return NAME.equals(TransactionSynchronizationManager.getCurrentTransactionName());
    }

    /** Returns the consumer's row; null if no manager is named, and the application has none. */
    static @Nullable PositionStore store(ConfigurableListableBeanFactory beans, Projection projection, String named,
            List<BeanMethod> methods) {
        List<String> all =
                List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, TransactionManager.class));
        if (named.isEmpty() && all.isEmpty()) {
            return null;
        }
        if (named.isEmpty() && all.size() > 1) {
            throw new IllegalStateException("there are the transaction managers " + all
                    + "; name one in the attribute 'transactionManager', or " + OPT_OUT);
        }
        String name = named.isEmpty() ? all.getFirst() : named;
        TransactionManager found = beans.getBean(name, TransactionManager.class);
        DataSource dataSource = dataSourceOf(found);
        if (!(found instanceof PlatformTransactionManager manager) || dataSource == null) {
            throw new IllegalStateException("the transaction manager '" + name + "' has no DataSource that could"
                    + " store the position; use one for JDBC or JPA, or " + OPT_OUT);
        }
        methods.forEach(method -> new RetrySavepoints(method, manager, dataSource).install());
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setName(NAME);
        methods.forEach(method -> adopt(beans, method, template));
        new ListenerDatabases(beans, dataSource, methods).requireRightManager(name, !named.isEmpty());
        return new RowStore(projection, dataSource, template, new ListenerCall(projection.consumer()));
    }

    private static @Nullable DataSource dataSourceOf(TransactionManager manager) {
        // The managers for JDBC, JPA and Hibernate have this method, but no common type that declares it.
        Method getter = ClassUtils.getMethodIfAvailable(manager.getClass(), "getDataSource");
        return getter != null && ReflectionUtils.invokeMethod(getter, manager) instanceof DataSource its ? its : null;
    }

    /** A method that joins a transaction cannot set its isolation and timeout, so the template takes them over. */
    private static void adopt(ConfigurableListableBeanFactory beans, BeanMethod method, TransactionTemplate template) {
        TransactionAttribute wanted = new AnnotationTransactionAttributeSource(false)
                .getTransactionAttribute(method.declared(), method.type());
        if (wanted == null) {
            return;
        }
        String qualifier = beans.resolveEmbeddedValue(Objects.requireNonNullElse(wanted.getQualifier(), ""));
        TransactionManager own = qualifier == null || qualifier.isEmpty() ? beans.getBean(TransactionManager.class)
                : BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        method.require(JOINING.contains(wanted.getPropagationBehavior())
                && own.equals(template.getTransactionManager()),
                "has a @Transactional that leaves the listener's transaction; remove it, or " + OPT_OUT);
        template.setIsolationLevel(Math.max(template.getIsolationLevel(), wanted.getIsolationLevel()));
        template.setTimeout(Math.max(template.getTimeout(), wanted.getTimeout()));
    }
}
