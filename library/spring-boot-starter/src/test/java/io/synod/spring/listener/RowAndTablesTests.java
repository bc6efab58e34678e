package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Position;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The ways in which a listener's row, its tables and its consumer can disagree. */
@Tag("slow")
@SuppressWarnings("unused") // The container calls the methods.
class RowAndTablesTests extends Shops {

    private static final List<String> MAILS = new CopyOnWriteArrayList<>();

    static class Mailer {
        @SynodListener(consumer = "c", startAt = "${start:}")
        void on(String value) {
            MAILS.add(value);
        }
    }

    record Repository(JdbcTemplate jdbc) {}

    record Service(Repository repository) {
        @SynodListener(consumer = "c")
        void on(String value) {
            repository.jdbc().update("INSERT INTO shop.orders (text) VALUES (?)", value);
        }
    }

    @BeforeEach
    void forgetMails() {
        MAILS.clear();
    }

    @Test
    void anIdleListenerWarnsOfATableThatIsGone() {
        SynodListeners listeners = start(manager, new Clearing());
        reach(listeners, append("a"));
        jdbc.execute("DROP TABLE shop.orders");

        awaitHealth(listeners, "UP", "shop.orders, which does not exist now");
    }

    @Test
    void aMailerThatGetsADatabaseRepeatsNothing() {
        SynodListeners first = start(Mailer.class);
        reach(first, append("a"));
        first.stop();
        SynodListeners second = start(manager, Mailer.class);
        awaitProblem(second, "transactionManager = \"none\"");
        takeLastAdvice(second);
        reach(second, append("b"));
        assertThat(MAILS).containsExactly("a", "b");
    }

    @Test
    void aProjectionWithoutAResetMethodFillsANewDatabaseAndWarns() {
        fill(new Orders());
        emptyDatabase();
        SynodListeners listeners = start(manager, jdbc, Repository.class, Service.class);
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
        awaitHealth(listeners, "UP", "only if its tables were empty");
    }

    @Test
    void aNewDatabaseDoesNotBeginWhereAnOperatorHasOnceSetTheConsumer() {
        fill(new Clearing());
        Position chosen = synod.position().join();
        log.consumer("c").reset(chosen);
        SynodListeners listeners = start(manager, new Clearing());
        until(() -> !chosen.equals(log.consumer("c").position()));
        listeners.stop();
        emptyDatabase();
        listeners.start();
        awaitProblem(listeners, "would lack", "set c earliest");
        listeners.reset("c");
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
    }

    @Test
    void aRowThatVanishesIsAwaitedAlsoByAProcessThatStartsDuringTheRestore() throws SQLException {
        SynodListeners listeners = start(manager, new Clearing());
        reach(listeners, append("a"));
        until(() -> log.consumer("c").position() != null);
        jdbc.execute("CREATE TABLE shop.dump AS SELECT * FROM synod_consumers; DELETE FROM synod_consumers");
        Position last = append("b");
        awaitProblem(listeners, "has vanished");
        listeners.stop();
        try (Connection _ = DriverManager.getConnection(server().url() + "&ApplicationName=pg_restore")) {
            listeners.start();
            awaitProblem(listeners, "while pg_restore runs");
            jdbc.execute("INSERT INTO synod_consumers SELECT * FROM shop.dump");
        }
        reach(listeners, last);
        assertThat(rows()).containsExactly("a", "b");
        assertThat(clearings).hasValue(0);
    }

    @Test
    void aCopiedTableIsAWarningAndADroppedOneStopsTheListener() {
        SynodListeners listeners = start(manager, new Clearing());
        reach(listeners, append("a"));
        jdbc.execute("CREATE TABLE shop.copy AS SELECT * FROM shop.orders; DROP TABLE shop.orders;"
                + " ALTER TABLE shop.copy RENAME TO orders");
        reach(listeners, append("b"));
        awaitHealth(listeners, "UP", "shop.orders was replaced");
        assertThat(listeners.status("c").lastError()).isNull();

        jdbc.execute("DROP TABLE shop.orders;" + ORDERS);
        Position last = append("c");
        awaitProblem(listeners, "shop.orders was dropped", "set c earliest");
        assertThat(rows()).isEmpty();
        takeLastAdvice(listeners);
        reach(listeners, last);
        assertThat(rows()).containsExactly("c");
        until(() -> !health(listeners).contains("warning"));
    }

    @Test
    void aTableThatIsDroppedWhileATransactionWaitsForItGetsNoValue() throws SQLException {
        SynodListeners listeners = start(manager, new Clearing());
        reach(listeners, append("a"));
        try (Connection migration = source.getConnection(); Statement statement = migration.createStatement()) {
            migration.setAutoCommit(false);
            statement.execute("DROP TABLE shop.orders;" + ORDERS);
            append("b");
            until(() -> !jdbc.queryForList("SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());
            migration.commit();
        }
        awaitProblem(listeners, "shop.orders was dropped");
        assertThat(rows()).isEmpty();
    }

    @Test
    void aTableThatIsNoLongerWrittenToMayBeDropped() {
        fill(new Clearing());
        SynodListeners listeners = start(manager, new Mailer());
        reach(listeners, append("b"));
        jdbc.execute("DROP TABLE shop.orders");
        reach(listeners, append("c"));
        assertThat(MAILS).containsExactly("b", "c");
    }

    @Test
    void aPositionThatOutlivesCreateDropIsAWarning() {
        properties.put("spring.jpa.hibernate.ddl-auto", "create-drop");
        fill(new Orders());
        awaitHealth(start(manager, new Orders()), "UP", "ddl-auto");
    }

    @Test
    void aSchemaThatIsRestoredWithoutThePositionStopsTheListener() {
        jdbc.execute("CREATE TABLE shop.synod_consumers (consumer TEXT)");
        restoreSchemaAfterAnotherValue();
        awaitHealth(start(manager, new Orders()), "DOWN", "restored or made again with its schema");
    }

    @Test
    void aSchemaThatIsRestoredWithItsOwnTableOfPositionsCatchesUp() {
        properties.put("table", "shop.positions");
        restoreSchemaAfterAnotherValue();
        SynodListeners listeners = start(manager, new Orders());
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "a", "b");
        assertThat(health(listeners)).doesNotContain("warning");
    }

    private void restoreSchemaAfterAnotherValue() {
        fill(new Orders());
        server().client("pg_dump", "-Fc", "-n", "shop", "-f", "dump");
        fill(new Orders());
        server().client("pg_restore", "--clean", "dump");
    }

    @Test
    void aPositionOutsideTheSchemaIsAWarningAndIsNotLeftBehind() {
        fill(new Orders());
        jdbc.execute("CREATE TABLE shop.synod_consumers (LIKE synod_consumers)");
        SynodListeners before = start(manager, new Orders());
        awaitHealth(before, "UP", "Move the rows to shop.synod_consumers");
        before.stop();
        properties.put("table", "shop.synod_consumers");
        SynodListeners after = start(manager, new Orders());
        awaitProblem(after, "synod_consumers has one");
        jdbc.execute("INSERT INTO shop.synod_consumers SELECT * FROM synod_consumers");
        reach(after, append("b"));
        assertThat(rows()).containsExactly("a", "b");
    }

    @Test
    void aRenamedConsumerAppliesNothingTwiceInEitherDirection() {
        fill(new Clearing());
        properties.putAll(Map.of("consumer", "d", "park", 1));
        SynodListeners renamed = start(manager, new Clearing());
        awaitHealth(renamed, "DOWN", "as the consumer 'c'", "set d earliest");
        assertThat(rows()).containsExactly("a");
        renamed.reset("d");
        assertThat(renamed.await("d", append("b"), PATIENCE)).isTrue();
        renamed.stop();

        properties.clear();
        awaitProblem(start(manager, new Clearing()), "another consumer's name");
        assertThat(rows()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyANewConsumerBeginsAtTheEnd(boolean hasDatabase) {
        append("old");
        properties.put("start", "latest");
        SynodListeners listeners = hasDatabase ? start(manager, Mailer.class) : start(Mailer.class);
        until(() -> log.consumer("c").position() != null);
        reach(listeners, append("a"));
        listeners.stop();
        Position missed = append("b");
        listeners.start();
        reach(listeners, missed);
        assertThat(MAILS).containsExactly("a", "b");
    }

    @Test
    void aWrongAttributeFailsTheStart() {
        Map.of("table", "positionTable is", "start", "startAt is", "revision", "needs a @SynodReset")
                .forEach((name, reason) -> {
                    properties.clear();
                    properties.put(name, "1");
                    assertThatThrownBy(() -> start(manager, new Orders())).hasMessageContaining(reason);
                });
        properties.clear();
        properties.put("revision", "1");
        assertThatThrownBy(() -> start(new Clearing())).hasMessageContaining("need a transaction manager");
    }
}
