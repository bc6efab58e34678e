package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Position;
import io.synod.Synod;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What {@code docs/build/spring.md} says of transactions. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("unused") // The container calls the methods.
class TransactionTests extends Applications {

    private static final String WARNING = "appends in a transaction";

    private final DataSource source = newDatabase();
    private final JdbcTemplate jdbc = new JdbcTemplate(source);
    private final DataSourceTransactionManager manager = new DataSourceTransactionManager(source);
    private final TransactionTemplate transactions = new TransactionTemplate(manager);
    private final AtomicInteger calls = new AtomicInteger();

    private static DataSource newDatabase() {
        DataSource made = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        new JdbcTemplate(made).execute("CREATE TABLE seen (text VARCHAR(20))");
        return made;
    }

    private String table() {
        return String.join(" ", jdbc.queryForList("SELECT text FROM seen ORDER BY text", String.class));
    }

    private static void failTwice(AtomicInteger calls) {
        if (calls.incrementAndGet() < 3) {
            throw new IllegalStateException("busy");
        }
    }

    @Test
    void eachPlaceThatAppendsInATransactionIsWarnedOfOnce(CapturedOutput output) {
        start();
        for (int round = 0; round < 2; round++) {
            transactions.executeWithoutResult(_ -> {
                log.append("a").join();
                log.append("b", "key").join();
                log.append(Append.of("c").to("s")).join();
                var _ = log.stream("s").update(_ -> Append.of("d"));
                var _ = log.aggregate("", String::concat).update("s", _ -> Append.of("e"));
                var _ = log.aggregate("", String::concat).read("s");
            });
        }

        assertThat(output.getAll().lines().filter(line -> line.contains(WARNING))).hasSize(5)
                .allMatch(line -> line.contains("TransactionTests.java"));
    }

    @Test
    void anAppendAfterTheCommitOrBesideReadsIsNotWarnedOf(CapturedOutput output) {
        start();
        transactions.executeWithoutResult(
                _ -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        append("a");
                    }
                }));
        transactions.setReadOnly(true);
        transactions.executeWithoutResult(_ -> append("b"));

        assertThat(log.stream("s").read().values()).containsExactly("a", "b");
        assertThat(output).doesNotContain(WARNING);
    }

    @Test
    void theLogDecidesAndAListenerWritesTheTable(CapturedOutput output) {
        SynodListeners listeners = start(manager, new Object() {
            @SynodListener(consumer = "c", streams = "customer-*")
            void on(String name) {
                jdbc.update("INSERT INTO seen VALUES (?)", name);
                failTwice(calls);
            }

            @SynodErasure
            void erase(String stream, Position before) {}
        });
        for (String name : List.of("ann", "ann", "bob")) {
            log.stream("customer-" + name)
                    .update(history -> history.values().isEmpty() ? Append.of(name) : Append.empty())
                    .ifPresent(written -> reach(listeners, written));
        }

        assertThat(table()).isEqualTo("ann bob");
        assertThat(output).doesNotContain(WARNING);
    }

    static class Calling {
        private final BiConsumer<String, Position> method;

        Calling(BiConsumer<String, Position> method) {
            this.method = method;
        }

        @SynodListener(consumer = "c", streams = "s")
        void on(String value, Position at) {
            method.accept(value, at);
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    @Test
    void aListenerAppendsOnceUnderAKeyOrAfterItsCommit(CapturedOutput output) {
        SynodListeners listeners = start(manager, new Calling((order, at) -> {
            log.append(Append.of(order).to("charges").withKey("charge-" + at)).join();
            var _ = log.stream("stock").update("stock-" + at, _ -> Append.of(order));
            var _ = log.aggregate("", String::concat).update("bonus", "bonus-" + at, _ -> Append.of(order));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    log.append(Append.of(order).to("news")).join();
                }
            });
            failTwice(calls);
        }));
        reach(listeners, append("a"));
        listeners.stop();

        assertThat(List.of("charges", "stock", "bonus", "news"))
                .allSatisfy(stream -> assertThat(log.stream(stream).read().values()).containsExactly("a"));
        assertThat(output).doesNotContain(WARNING);
    }

    @Test
    void aListenerCannotAppendWithoutAKey() {
        transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        List<Callable<?>> ways = List.of(() -> transactions.execute(_ -> log.append("x").join()),
                () -> log.append("x").join(), () -> log.stream("charges").update(_ -> Append.of("x")),
                () -> log.aggregate("", String::concat).update("charges", _ -> Append.of("x")));
        SynodListeners listeners = start(manager, new Calling((_, _) -> {
            ways.forEach(way -> assertThatThrownBy(way::call).isInstanceOf(IllegalStateException.class));
            log.append(Append.of("x").to("charges")).join();
        }));
        append("a");

        awaitProblem(listeners, "the listener 'c' appends without an idempotency key");
        assertThat(log.stream().read().values()).containsExactly("a");
    }

    /** In H2, TRUNCATE commits the open transaction. */
    final class Truncating extends Calling {
        final AtomicBoolean fails = new AtomicBoolean(true);

        Truncating() {
            super((value, _) -> jdbc.update("INSERT INTO seen VALUES (?)", value));
            jdbc.execute("CREATE TABLE other (text VARCHAR(20))");
        }

        @SynodReset
        void clear() {
            jdbc.execute("TRUNCATE TABLE other");
            assertThat(fails).as("the second table").isFalse();
            jdbc.execute("TRUNCATE TABLE seen");
        }
    }

    @Test
    void aResetThatFailsAfterATruncateIsNeitherDoneNorTakenBack() {
        Truncating listener = new Truncating();
        SynodListeners listeners = start(manager, listener);
        reach(listeners, append("a"));
        listeners.reset("c");
        until(() -> listeners.status("c").lastError() != null);
        listeners.reset("c", synod.position().join());
        awaitProblem(listeners, "cannot be taken back");
        assertThat(table()).isEqualTo("a");

        listener.fails.set(false);
        listeners.reset("c");
        reach(listeners, append("b"));
        assertThat(table()).isEqualTo("a b");
    }

    @Test
    void anEventThatFailsAfterATruncateDoesNotCountAsHandled() {
        SynodListeners listeners = start(manager, new Calling((value, _) -> {
            jdbc.execute("TRUNCATE TABLE seen");
            assertThat(value).isNotEqualTo("bad");
            jdbc.update("INSERT INTO seen VALUES (?)", value);
        }));
        reach(listeners, append("a"));
        Position bad = append("bad");
        awaitProblem(listeners, "a statement that commits by itself");

        listeners.reset("c", bad.next());
        reach(listeners, append("b"));
        assertThat(table()).isEqualTo("b");
    }

    @EnableTransactionManagement
    record Announcing(Synod synod, ApplicationEventPublisher events, AtomicInteger calls) {
        @SynodListener(consumer = "c", streams = "s")
        void on(String name) {
            events.publishEvent(name);
            failTwice(calls);
        }

        @SynodErasure
        void erase(String stream, Position before) {}

        @TransactionalEventListener
        void announce(String name) {
            synod.log(Codec.TEXT).append(Append.of(name).to("news")).join();
        }
    }

    @Test
    void aTransactionalEventListenerAppendsOnlyWhatIsCommitted(CapturedOutput output) {
        SynodListeners listeners = start(manager, calls, Announcing.class);
        reach(listeners, append("a"));
        listeners.stop();

        assertThat(log.stream("news").read().values()).containsExactly("a");
        assertThat(output).doesNotContain(WARNING);
    }

    @EnableResilientMethods
    static class Retrying {
        private final Consumer<String> write;
        private final AtomicInteger calls = new AtomicInteger();

        Retrying(Consumer<String> write) {
            this.write = write;
        }

        @Retryable(delay = 1)
        @SynodListener(consumer = "c")
        public void on(String value) {
            write.accept(value + calls.get());
            failTwice(calls);
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    @Test
    void onlyTheLastAttemptOfARetryableListenerIsCommitted() {
        Consumer<String> write = text -> jdbc.update("INSERT INTO seen VALUES (?)", text);
        SynodListeners listeners = start(manager, write, Retrying.class);
        reach(listeners, append("a"));

        assertThat(table()).isEqualTo("a2");
        assertThat(listeners.status("c").lastError()).isNull();
    }

    @Test
    void aRetryableListenerWithoutAProxyDoesNotStart() {
        assertThatThrownBy(() -> start(manager, new Retrying(_ -> {}))).hasMessageContaining("marked for retries");
    }

    @Entity(name = "seen")
    static class Seen {
        @Id
        String text = "";
    }

    @Test
    void aFailedAttemptLeavesNoEntityWhetherFlushedOrNot() {
        LocalContainerEntityManagerFactoryBean builder = new LocalContainerEntityManagerFactoryBean();
        builder.setDataSource(source);
        builder.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        builder.setManagedTypes(PersistenceManagedTypes.of(Seen.class.getName()));
        builder.afterPropertiesSet();
        try (EntityManagerFactory factory = Objects.requireNonNull(builder.getObject())) {
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
            Consumer<String> write = text -> {
                Seen seen = new Seen();
                seen.text = text;
                entities.persist(seen);
                if (text.equals("a0")) {
                    entities.flush();
                }
            };
            SynodListeners listeners = start(new JpaTransactionManager(factory), write, Retrying.class);
            reach(listeners, append("a"));
            listeners.stop();

            assertThat(table()).isEqualTo("a2");
            assertThat(listeners.status("c").lastError()).isNull();
        }
    }

    record Repository(List<JdbcTemplate> databases) {}

    record Reports(Repository repository) {
        @SynodListener(consumer = "c", transactionManager = "${manager:}")
        void on(String value) {}

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    @Test
    void aListenerWithOnlyAnotherDatabaseStartsOnlyWithoutATransaction() {
        Object[] beans = {manager, new JdbcTemplate(newDatabase()), Repository.class, Reports.class};
        for (String named : List.of("", "bean0")) {
            properties.put("manager", named);
            assertThatThrownBy(() -> start(beans)).hasMessageContaining("wired to [bean1]");
        }
        properties.put("manager", "none");
        assertThat(start(beans).status("c").isTransactional()).isFalse();
    }

    @Test
    void withSeveralDataSourcesAListenerNamesItsManager() {
        for (Object second : List.of(newDatabase(), new JdbcTemplate(newDatabase()))) {
            Object[] beans = {manager, jdbc, second, Repository.class, Reports.class};
            properties.clear();
            assertThatThrownBy(() -> start(beans)).hasMessageContaining("several data sources");
            properties.put("manager", "bean0");
            assertThat(start(beans).status("c").isTransactional()).isTrue();
        }
    }

    @Test
    void aProxyOfTheDataSourceIsNoSecondOne() {
        var proxy = new LazyConnectionDataSourceProxy(source);
        reach(start(manager, source, proxy, jdbc, Repository.class, Reports.class), append("a"));
    }
}
