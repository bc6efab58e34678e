package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Position;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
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

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    record Repository(JdbcTemplate jdbc) {}

    record Service(Repository repository) {
        @SynodListener(consumer = "c")
        void on(String value) {
            repository.jdbc().update("INSERT INTO shop.orders (text) VALUES (?)", value);
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    @BeforeEach
    void forgetMails() {
        MAILS.clear();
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
    void aProjectionWithoutAResetMethodFillsANewDatabaseOnlyAfterAReset() {
        fill(new Orders());
        emptyDatabase();
        SynodListeners listeners = start(manager, jdbc, Repository.class, Service.class);
        awaitProblem(listeners, "is missing", "no @SynodReset");
        listeners.reset("c");
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
    }

    @Test
    void tablesThatHaveLostTheirRowGetNoEventTwice() {
        fill(new Orders());
        jdbc.execute("DROP TABLE synod_consumers");
        SynodListeners listeners = start(manager, new Orders());
        awaitProblem(listeners, "is missing");
        takeLastAdvice(listeners);
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
    }

    @Test
    void aListenerWithAResetMethodRebuildsIfItStartsWithoutItsRow() {
        fill(new Clearing());
        jdbc.execute("DROP TABLE synod_consumers");
        reach(start(manager, new Clearing()), append("b"));
        assertThat(rows()).containsExactly("a", "b");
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
        SynodListeners listeners = start(manager, new Orders());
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
    }

    @Test
    void noSignOfLifeIsAddedUntilARestoreHasMadeThePrimaryKey() throws SQLException {
        properties.put("revision", 1);
        reach(start(manager, new Clearing()), append("a"));
        String signs = " FROM synod_consumers WHERE consumer LIKE '%/running/1'";
        until(() -> !jdbc.queryForList("SELECT 1" + signs).isEmpty());
        try (Connection _ = DriverManager.getConnection(server().url() + "&ApplicationName=pg_restore")) {
            jdbc.execute("ALTER TABLE synod_consumers DROP CONSTRAINT synod_consumers_pkey; DELETE" + signs);
            await().during(Duration.ofSeconds(2)).until(() -> jdbc.queryForList("SELECT 1" + signs).isEmpty());
            jdbc.execute("ALTER TABLE synod_consumers ADD PRIMARY KEY (consumer)");
            until(() -> !jdbc.queryForList("SELECT 1" + signs).isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE synod_consumers, shop.orders", "DROP TABLE synod_consumers"})
    void aRunningListenerThatLosesItsRowRebuildsOnlyAfterAReset(String loss) {
        SynodListeners listeners = start(manager, new Clearing());
        reach(listeners, append("a"));
        jdbc.execute(loss);
        Position last = append("b");
        awaitProblem(listeners, "has vanished");
        listeners.reset("c");
        reach(listeners, last);
        assertThat(rows()).containsExactly("a", "b");
    }

    @Test
    void aSecondConsumerMayFillTheSameTable() {
        fill(new Clearing());
        properties.put("consumer", "d");
        SynodListeners second = start(manager, new Clearing());
        assertThat(second.await("d", append("b"), PATIENCE)).isTrue();
        assertThat(rows()).containsExactly("a", "a", "b");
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
    void aPositionThatOutlivesCreateDropNeedsAReset() {
        properties.put("spring.jpa.hibernate.ddl-auto", "create-drop");
        fill(new Clearing());
        SynodListeners listeners = start(manager, new Clearing());
        awaitProblem(listeners, "ddl-auto");
        listeners.reset("c");
        reach(listeners, append("b"));
        assertThat(rows()).containsExactly("a", "b");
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
    void aPositionInTheDefaultTableIsNotLeftBehind() {
        fill(new Orders());
        jdbc.execute("CREATE TABLE shop.synod_consumers (LIKE synod_consumers)");
        properties.put("table", "shop.synod_consumers");
        SynodListeners after = start(manager, new Orders());
        awaitProblem(after, "synod_consumers has one");
        jdbc.execute("INSERT INTO shop.synod_consumers SELECT * FROM synod_consumers");
        reach(after, append("b"));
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
