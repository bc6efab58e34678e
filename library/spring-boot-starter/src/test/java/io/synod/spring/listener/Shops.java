package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Position;
import io.synod.StreamEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Releases of a service that projects orders into PostgreSQL. The table has no key, so a repeated value shows. */
@SuppressWarnings("unused") // The container calls the methods.
abstract class Shops extends Applications {

    static final String ORDERS = "CREATE TABLE shop.orders (stream TEXT, instance BIGINT, text TEXT)";

    private static @Nullable Postgres postgres;

    final DataSource source = new DriverManagerDataSource(server().url());
    final JdbcTemplate jdbc = new JdbcTemplate(source);
    final DataSourceTransactionManager manager = new DataSourceTransactionManager(source);
    final AtomicInteger clearings = new AtomicInteger();

    /** Each row ends with the revision that has written it, if one is set. */
    class Orders {
        final String suffix = properties.getOrDefault("revision", "").toString();
        JdbcTemplate through = jdbc;
        volatile Consumer<String> afterWrite = _ -> {};

        @SynodListener(consumer = "${consumer:c}", streams = {"s*", "${added:s*}"}, lease = "1s",
                revision = "${revision:}", positionTable = "${table:}", startAt = "${start:}",
                parkAfter = "${park:}")
        void on(List<StreamEntry<String>> entries) {
            for (StreamEntry<String> entry : entries) {
                through.update("INSERT INTO shop.orders VALUES (?, ?, ?)", entry.streams().getFirst(),
                        entry.position().instance(), entry.value() + suffix);
                afterWrite.accept(entry.value());
            }
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    class Clearing extends Orders {
        @SynodReset
        void clear() {
            through.update("DELETE FROM shop.orders");
            clearings.incrementAndGet();
        }
    }

    class Erasing extends Clearing {
        @Override
        void erase(String stream, Position before) {
            through.update("DELETE FROM shop.orders WHERE stream = ? AND (instance, 0) < (?, ?)", stream,
                    before.instance(), before.index());
            afterWrite.accept("-" + stream);
        }
    }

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

    static Postgres server() {
        return Objects.requireNonNull(postgres);
    }

    @BeforeEach
    void emptyDatabase() {
        jdbc.execute("DROP TABLE IF EXISTS synod_consumers; DROP SCHEMA IF EXISTS shop CASCADE; CREATE SCHEMA shop;"
                + ORDERS);
    }

    List<String> rows() {
        return jdbc.query("SELECT text FROM shop.orders ORDER BY instance, text", (row, _) -> row.getString(1));
    }

    Position appendTo(String stream, String value) {
        return log.append(Append.of(value).to(stream)).join();
    }

    /** Has a listener handle the value "a", and stops it. */
    void fill(Object listener) {
        SynodListeners listeners = start(manager, listener);
        reach(listeners, append("a"));
        listeners.stop();
    }

    static String health(SynodListeners listeners) {
        return new ListenerHealthIndicator(listeners).health().toString();
    }

    static void awaitHealth(SynodListeners listeners, String status, String... parts) {
        await().pollInterval(Duration.ofMillis(10)).atMost(PATIENCE)
                .untilAsserted(() -> assertThat(health(listeners)).startsWith(status).contains(parts));
    }

    /** Runs the last command that a listener's problem names. */
    void takeLastAdvice(SynodListeners listeners) {
        String problem = String.valueOf(listeners.status("c").problem());
        String place = problem.replaceFirst(".*'synod consumers set c ([0-9:]+)'.*", "$1");
        listeners.reset("c", Position.parse(synod.position().join().log() + "/" + place));
    }
}
