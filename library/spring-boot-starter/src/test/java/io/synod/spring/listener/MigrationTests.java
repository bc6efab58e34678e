package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The manual's steps for changes of tables and of events, under a running listener. */
@Tag("slow")
@SuppressWarnings("unused") // The container calls the methods.
class MigrationTests extends Shops {

    private static final String PLACED = "{\"type\":\"Placed\"}";
    private static final String SHIPPED = "{\"type\":\"Shipped\"}";

    sealed interface Former {
        record Placed() implements Former {}
    }

    sealed interface Next {
        record Placed() implements Next {}

        record Shipped() implements Next {}
    }

    class Typed<T> {
        @SynodListener(consumer = "c", lease = "1s", revision = "${revision:}")
        void on(T event, Position position) {
            jdbc.update("INSERT INTO shop.orders VALUES ('s', ?, ?)", position.instance(),
                    event.getClass().getSimpleName());
        }

        @SynodErasure
        void erase(String stream, Position before) {}

        @SynodReset
        void clear() {
            jdbc.update("DELETE FROM shop.orders");
        }
    }

    @Test
    void flywayTakesOverTheTableOfPositionsAndMigratesBesideTheListener(@TempDir Path scripts) throws IOException {
        SynodListeners listeners = start(manager, new Orders());
        reach(listeners, append("a"));
        String manual = Files.readString(Path.of("../../docs/build/projections.md"));
        Files.writeString(scripts.resolve("V1__positions.sql"), manual.replaceFirst("(?s).*?```sql(.*?)```.*", "$1"));
        Files.writeString(scripts.resolve("V2__rename.sql"),
                "ALTER TABLE shop.orders RENAME TO purchases; CREATE VIEW shop.orders AS SELECT * FROM shop.purchases");
        assertThat(Flyway.configure().dataSource(source).locations("filesystem:" + scripts).baselineOnMigrate(true)
                .baselineVersion("0").load().migrate().migrationsExecuted).isEqualTo(2);
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
        assertThat(health(listeners)).doesNotContain("warning", "lastError");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "statement"})
    void aTimeoutBehindAMigrationParksNothing(String kind) throws SQLException {
        properties.put("park", 1);
        var impatient = new DriverManagerDataSource(server().url() + "&options=-c%20" + kind + "_timeout=200");
        Orders orders = new Orders();
        orders.through = new JdbcTemplate(impatient);
        SynodListeners listeners = start(new DataSourceTransactionManager(impatient), orders);
        try (Connection migration = source.getConnection(); Statement statement = migration.createStatement()) {
            migration.setAutoCommit(false);
            statement.execute("CREATE INDEX ON shop.orders (text)");
            append("a");
            until(() -> String.valueOf(listeners.status("c").lastError()).contains(kind + " timeout"));
            migration.commit();
        }
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
    }

    @Test
    void aTypeThatIsDeclaredBeforeItIsWrittenSurvivesARollback() {
        SynodListeners former = start(manager, new Typed<Former>() {});
        reach(former, append(PLACED));
        SynodListeners reading = start(manager, new Typed<Next>() {});
        former.stop();
        SynodListeners writing = start(manager, new Typed<Next>() {});
        append(SHIPPED);
        writing.stop();
        reach(reading, append(PLACED));
        assertThat(rows()).containsExactly("Placed", "Shipped", "Placed");
        assertThat(health(reading)).doesNotContain("warning", "lastError");
    }

    @Test
    void aRollbackThatCannotDecodeAnEventKeepsTheTables() {
        properties.put("revision", 1);
        SynodListeners next = start(manager, new Typed<Next>() {});
        Position unknown = append(SHIPPED);
        reach(next, append(PLACED));
        next.stop();
        properties.clear();
        SynodListeners former = start(manager, new Typed<Former>() {});
        reach(former, append(PLACED));
        assertThat(rows()).containsExactly("Shipped", "Placed", "Placed");
        awaitHealth(former, "UP", "cannot decode the event at " + unknown);
    }

    @Test
    void aNewConsumerFillsANewTableWhileTheOldOneServes() {
        fill(new Clearing());
        jdbc.execute("CREATE TABLE shop.orders_2 (text TEXT)");
        SynodListeners both = start(manager, new Clearing(), new Object() {
            @SynodListener(consumer = "c-2")
            void on(String value) {
                jdbc.update("INSERT INTO shop.orders_2 VALUES (?)", value);
            }

            @SynodErasure
            void erase(String stream, Position before) {}
        });
        assertThat(both.await("c-2", append("b"), PATIENCE)).isTrue();
        assertThat(clearings).hasValue(0);
        both.stop("c");
        jdbc.execute("DROP TABLE shop.orders");
        log.consumer("c").delete();
        assertThat(both.await("c-2", append("c"), PATIENCE)).isTrue();
        assertThat(jdbc.queryForList("SELECT text FROM shop.orders_2", String.class)).containsExactly("a", "b", "c");
        assertThat(health(both)).startsWith("UP").doesNotContain("warning");
    }
}
