package io.synod.spring.listener;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcAccessor;

/**
 * Checks that a listener's transaction is in the database of its tables. A listener may read from a second database
 * beside that one, so such a database is no reason to refuse the start.
 */
final class ListenerDatabases {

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

    /** Throws an {@link IllegalStateException} if the manager may be that of another database than the tables'. */
    void requireRightManager(String manager, boolean isNamed) {
        String remedy = "Define a transaction manager for the database of its tables, and name it in the attribute"
                + " 'transactionManager', or " + ListenerTransactions.OPT_OUT;
        if (!usesOwn && !others.isEmpty()) {
            throw new IllegalStateException("its beans are wired to " + others + ", and not to the DataSource of '"
                    + manager + "', so a failed attempt would not be rolled back. " + remedy);
        }
        if (!isNamed && (!others.isEmpty() || hasOtherSource())) {
            throw new IllegalStateException("the application has several data sources, and only writes to that of '"
                    + manager + "' would happen once. " + remedy);
        }
    }

    private boolean hasOtherSource() {
        return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class))
                .map(this::sourceOf).filter(Objects::nonNull).anyMatch(source -> !unwrapped(source).equals(own));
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
