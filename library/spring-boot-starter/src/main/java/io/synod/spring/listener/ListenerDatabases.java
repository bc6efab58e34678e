package io.synod.spring.listener;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.log.LogAccessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcAccessor;

/**
 * Finds the databases that a listener's beans are wired to. A listener may only read from a second database, or write
 * to it in a way that bears repeating, so such a database is no reason to refuse the start.
 */
final class ListenerDatabases {

    private static final LogAccessor logger = new LogAccessor(ListenerDatabases.class);

    private final ConfigurableListableBeanFactory beans;
    private final DataSource own;
    private final Set<String> visited = new HashSet<>();
    private final Set<String> others = new TreeSet<>();
    private boolean usesOwn;

    /** The database {@code own} is that of the listener's transaction. */
    ListenerDatabases(ConfigurableListableBeanFactory beans, DataSource own, List<BeanMethod> methods) {
        this.beans = beans;
        this.own = unwrapped(own);
        methods.forEach(method -> visit(method.beanName()));
    }

    /** Returns false if the beans have databases, and the transaction has none of these. */
    boolean mayBeInTransaction() {
        return usesOwn || others.isEmpty();
    }

    /** Returns the beans' one database if the transaction lacks it. A routing one is chosen only during the call. */
    @Nullable
    DataSource onlyOther() {
        List<DataSource> all = others.stream().map(name -> Objects.requireNonNull(sourceOf(name))).distinct().toList();
        return usesOwn || all.size() != 1 || all.getFirst() instanceof DelegatingDataSource
                || all.getFirst() instanceof AbstractRoutingDataSource ? null : all.getFirst();
    }

    void warnIfInDoubt(String consumer, String manager, boolean isNamed) {
        boolean hasSeveral = !others.isEmpty()
                || BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length > 1;
        if (!mayBeInTransaction() || hasSeveral && !isNamed) {
            logger.warn("the listener '" + consumer + "' writes exactly once only to the DataSource of '" + manager
                    + "', and may repeat a write to " + (others.isEmpty() ? "another one" : others) + "."
                    + " Name the manager of its tables in the attribute 'transactionManager', or "
                    + ListenerTransactions.OPT_OUT);
        }
    }

    private void visit(String name) {
        if (!visited.add(name)) {
            return;
        }
        DataSource source = sourceOf(name);
        if (source == null) {
            List.of(beans.getDependenciesForBean(name)).forEach(this::visit);
        } else if (unwrapped(source).equals(own)) {
            usesOwn = true;
        } else {
            others.add(name);
        }
    }

    private @Nullable DataSource sourceOf(String name) {
        if (beans.getSingleton(name) instanceof JdbcAccessor template) {
            return template.getDataSource();
        }
        return beans.containsBean(name) && beans.isTypeMatch(name, DataSource.class) && beans.isSingleton(name)
                ? beans.getBean(name, DataSource.class)
                : null;
    }

    private static DataSource unwrapped(DataSource source) {
        DataSource target = source instanceof DelegatingDataSource wrapper ? wrapper.getTargetDataSource() : null;
        return target == null ? source : unwrapped(target);
    }
}
