package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Position;
import io.synod.spring.listener.ListenerStatus.State;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The tests of projections on a real PostgreSQL, and those that need its locks, its crashes or JPA. */
@Tag("slow")
class PostgresProjectionTests extends ProjectionTests {

    private static @Nullable Postgres postgres;

    @BeforeAll
    static void startServer(@TempDir Path directory) throws IOException {
        postgres = new Postgres(directory);
        postgres.start();
    }

    @AfterAll
    static void stopServer() {
        if (postgres != null) {
            postgres.crash();
        }
    }

    private static Postgres server() {
        return Objects.requireNonNull(postgres);
    }

    @Override
    String newDatabase() {
        new JdbcTemplate(new DriverManagerDataSource(server().url()))
                .execute("DROP TABLE IF EXISTS seen, synod_consumers");
        return server().url();
    }

    @Test
    void aSlowOwnerKeepsItsTransactionUntilItHasLostItsLease() {
        Semaphore resume = new Semaphore(0);
        afterInsert = _ -> resume.acquireUninterruptibly();
        Position written = append("a");
        SynodListeners paused = start(manager, new Clearing());
        until(resume::hasQueuedThreads);
        afterInsert = _ -> {};
        SynodListeners standby = start(manager, new Clearing());
        assertThat(standby.await("c", written, Duration.ofSeconds(2))).isFalse();

        // The owner's renewals fail from now on, and its transaction keeps the row's lock.
        standby.reset("c");
        reach(standby, written);
        resume.release();
        until(() -> paused.status("c").lastError() != null && paused.status("c").state() == State.STANDBY);
        assertThat(table()).isEqualTo("a");
    }

    @Test
    void aListenerStartsWithoutTheDatabaseAndParksNothingInACrash() {
        properties.put("park", 1);
        server().crash();
        Position written = append("a");
        SynodListeners listeners = start(manager, new Projection());
        awaitProblem(listeners, "does not answer");
        afterInsert = _ -> {
            afterInsert = _ -> {};
            server().crash();
            server().start();
        };
        server().start();
        reach(listeners, written);
        assertThat(table()).isEqualTo("a");
    }

    @Test
    void aValueWhoseHandlerSwallowsAFailedStatementIsNotLost() {
        append("a");
        Position bad = append("bad", "b");
        SynodListeners listeners = start(manager, new Object() {
            @SynodListener(consumer = "c")
            @SuppressWarnings("unused") // The container calls it.
            void on(String value) {
                if (value.equals("bad")) {
                    assertThatThrownBy(() -> jdbc.execute("SELECT 1/0")).hasMessageContaining("zero");
                }
            }

            @SynodErasure
            @SuppressWarnings("unused") // The container calls it.
            void erase(String stream, Position before) {}
        });
        awaitProblem(listeners, bad + " in 's'", "aborted");
    }

    @Entity(name = "seen")
    static class Seen {
        @Id
        String text = "";
    }

    @EnableTransactionManagement
    static class Entities {
        private final EntityManager entities;

        Entities(EntityManagerFactory factory) {
            entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        }

        @SynodListener(consumer = "c", parkAfter = "1")
        @Transactional
        void on(List<String> values) {
            for (String value : values) {
                Seen seen = new Seen();
                seen.text = value;
                entities.persist(seen);
            }
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    @Test
    void aProxiedListenerWithJpaParksTheValueThatFailsAtTheFlush() {
        LocalContainerEntityManagerFactoryBean builder = new LocalContainerEntityManagerFactoryBean();
        builder.setDataSource(source);
        builder.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        builder.setManagedTypes(PersistenceManagedTypes.of(Seen.class.getName()));
        builder.afterPropertiesSet();
        try (EntityManagerFactory factory = Objects.requireNonNull(builder.getObject())) {
            SynodListeners listeners = start(factory, new JpaTransactionManager(factory), Entities.class);
            reach(listeners, append("a", "too long".repeat(5), "c"));
            assertThat(table()).isEqualTo("ac");
            assertThat(listeners.status("c").parked()).isEqualTo(1);
            listeners.stop();
        }
    }
}
