package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Position;
import io.synod.StreamEntry;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** Listeners that write to a database. The table has no key, so a value that is applied twice shows. */
@SuppressWarnings({"unused", "EffectivelyPrivate"}) // The container calls the methods.
class ProjectionTests extends Applications {

    /** A manager whose next commit of a handler's writes can lose its answer. */
    @SuppressWarnings("serial")
    final class Manager extends DataSourceTransactionManager {
        volatile boolean losesAnswer;

        Manager() {
            super(source);
        }

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            super.doCommit(status);
            if (losesAnswer) {
                losesAnswer = false;
                throw new TransactionSystemException("no answer");
            }
        }
    }

    class Projection {
        @SynodListener(consumer = "c", streams = "s", parkAfter = "${park:0}", lease = "1s")
        void on(List<StreamEntry<String>> entries) {
            for (StreamEntry<String> entry : entries) {
                jdbc.update("INSERT INTO seen VALUES (?, ?)", entry.value(), entry.position().instance());
                afterInsert.accept(entry.value());
            }
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    final class Clearing extends Projection {
        @SynodReset
        void clear() {
            jdbc.update("DELETE FROM seen");
        }
    }

    final DataSource source;
    final JdbcTemplate jdbc;
    final Manager manager;
    volatile Consumer<String> afterInsert = _ -> {};

    ProjectionTests() {
        source = new DriverManagerDataSource(newDatabase());
        jdbc = new JdbcTemplate(source);
        manager = new Manager();
        jdbc.execute("CREATE TABLE seen (text VARCHAR(20), instance BIGINT)");
    }

    String newDatabase() {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    }

    String table() {
        return String.join("", jdbc.queryForList("SELECT text FROM seen ORDER BY text", String.class));
    }

    void failAt(String bad, RuntimeException failure) {
        afterInsert = value -> {
            if (value.equals(bad)) {
                throw failure;
            }
        };
    }

    @Test
    void aFailedBatchIsNarrowedToTheValueThatAnOperatorThenSkips() {
        failAt("c", new IllegalStateException("bad"));
        Position bad = append("a", "b", "c", "d", "e").next().next();
        SynodListeners listeners = start(manager, new Projection());
        awaitProblem(listeners, bad + " in 's'", "bad");
        assertThat(table()).isEqualTo("ab");

        await().ignoreExceptions().untilAsserted(() -> operate("skip", bad));
        reach(listeners, bad);
        assertThat(table()).isEqualTo("abde");
    }

    @Test
    void aCommitWithoutAnAnswerIsNeitherRepeatedNorParked() {
        properties.put("park", 1);
        afterInsert = value -> manager.losesAnswer = value.equals("a");
        SynodListeners listeners = start(manager, new Projection());
        reach(listeners, append("a"));
        reach(listeners, append("b"));

        assertThat(table()).isEqualTo("ab");
        assertThat(listeners.status("c").lastError()).isNotNull();
        assertThat(listeners.status("c").parked()).isZero();
    }

    @Test
    void aParkedValueIsRetriedOnceThoughItsOwnerEndsBeforeUnparking() {
        properties.put("park", 2);
        failAt("b", new IllegalStateException("bad"));
        Position bad = append("a", "b", "c").next();
        SynodListeners first = start(manager, new Projection());
        reach(first, bad);
        assertThat(table()).isEqualTo("ac");
        assertThat(new ListenerHealthIndicator(first).health().toString()).contains("parked values: 1");

        afterInsert = _ -> {
            manager.losesAnswer = true;
            first.stop();
        };
        operate("retry", bad);
        until(() -> table().equals("abc"));
        afterInsert = _ -> {};
        SynodListeners second = start(manager, new Projection());
        reach(second, append("d"));
        assertThat(table()).isEqualTo("abcd");
        assertThat(second.status("c").parked()).isZero();
    }

    /** Has another process refuse a reset, and takes the reset back. */
    private SynodListeners afterARefusedReset(SynodListeners former) {
        former.stop();
        log.consumer("c").resetToEarliest();
        SynodListeners listeners = start(manager, new Projection());
        awaitProblem(listeners, "no @SynodReset");
        listeners.reset("c", log.append("elsewhere").join());
        reach(listeners, append(""));
        return listeners;
    }

    @Test
    @Tag("slow")
    void takingBackARefusedResetParksAgainJustWhatTheTablesLack() {
        properties.put("park", 1);
        afterInsert = value -> assertThat(value).isNotIn("a", "b");
        Position bad = append("a", "b", "c");
        SynodListeners first = start(manager, new Projection());
        reach(first, bad);
        afterInsert = _ -> {};
        operate("retry", bad);
        until(() -> table().equals("ac"));
        SynodListeners second = afterARefusedReset(first);
        assertThat(second.status("c").parked()).isEqualTo(1);
        operate("retry", bad.next());
        until(() -> table().equals("abc"));
    }

    @Test
    @Tag("slow")
    void aValueThatAnOwnerWithoutNotesMayHaveRetriedIsNamedAndNotParkedAgain() {
        properties.put("park", 1);
        failAt("a", new IllegalStateException("bad"));
        Position bad = append("a");
        SynodListeners first = start(manager, new Projection());
        reach(first, bad);
        first.stop();
        jdbc.update("UPDATE synod_consumers SET retried = ? WHERE consumer = 'c'", bad.toString());
        SynodListeners second = afterARefusedReset(first);
        assertThat(second.status("c").parked()).isZero();
        assertThat(new ListenerHealthIndicator(second).health().toString()).contains("may lack the values [" + bad);
    }

    @Test
    void aParkedValueThatIsErasedIsUnparkedByItsRetry() {
        properties.put("park", 1);
        failAt("a", new IllegalStateException("bad"));
        Position bad = append("a");
        SynodListeners listeners = start(manager, new Projection());
        reach(listeners, bad);
        var _ = log.erase("s");
        reach(listeners, append("b"));
        operate("retry", bad);

        until(() -> listeners.status("c").parked() == 0);
        assertThat(table()).isEqualTo("b");
    }

    @Test
    @Tag("long")
    void whatRetentionHasDroppedIsNeitherUnparkedNorCleared() {
        properties.put("park", 1);
        failAt("b", new IllegalStateException("bad"));
        Position bad = append("a", "b").next();
        SynodListeners listeners = start(manager, new Clearing());
        until(() -> {
            log.append("x".repeat(300_000)).join();
            reach(listeners, append(""));
            return !log.stream("s").readRetained().values().contains("b");
        });
        operate("retry", bad);
        until(() -> String.valueOf(listeners.status("c").lastError()).contains("LogGoneException"));
        assertThat(listeners.status("c").parked()).isEqualTo(1);

        listeners.reset("c");
        awaitProblem(listeners, "no longer retained", "Position parameter");
        assertThat(table()).isEqualTo("a");
    }

    @Test
    void aResetClearsATableThatWasFilledWithoutARow() {
        Position written = append("a");
        jdbc.update("INSERT INTO seen VALUES ('a', 0)");
        log.consumer("c").resetToEarliest();
        reach(start(manager, new Clearing()), written);
        assertThat(table()).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"57P01", "57014"})
    void anOutageParksNothing(String state) {
        properties.put("park", 1);
        AtomicInteger calls = new AtomicInteger();
        afterInsert = _ -> {
            if (calls.incrementAndGet() < 3) {
                throw new IllegalStateException(new SQLException("shutting down or cancelled", state));
            }
        };
        reach(start(manager, new Projection()), append("a"));
        assertThat(table()).isEqualTo("a");
    }

    @Test
    void aResetAndADeletionRebuild() {
        SynodListeners listeners = start(manager, new Clearing());
        Position written = append("a", "b");
        reach(listeners, written);
        jdbc.update("UPDATE seen SET text = 'x'");
        listeners.reset("c");
        reach(listeners, written);
        assertThat(table()).isEqualTo("ab");

        jdbc.update("UPDATE seen SET text = 'x'");
        log.consumer("c").delete();
        until(() -> table().equals("ab"));
    }

    @Test
    void aResetWaitsForAHookThatCanUndoIt() {
        append("a");
        Position middle = append("b");
        SynodListeners without = start(manager, new Projection());
        reach(without, middle);
        jdbc.update("UPDATE seen SET text = 'x'");
        without.reset("c", middle);
        awaitProblem(without, "no @SynodReset", "synod consumers set c");
        without.stop();
        SynodListeners clearing = start(manager, new Clearing());
        awaitProblem(clearing, "Position parameter");
        clearing.stop();
        assertThat(table()).isEqualTo("xx");

        reach(start(manager, new Projection() {
            @SynodReset
            void undo(Position from) {
                jdbc.update("DELETE FROM seen WHERE instance >= ?", from.instance());
            }
        }), append("c"));
        assertThat(table()).isEqualTo("bcx");
    }

    @Test
    void aRestoredOrEmptyDatabaseCatchesUp() {
        SynodListeners listeners = start(manager, new Projection());
        append("a");
        Position lost = append("b");
        reach(listeners, lost);
        jdbc.update("DELETE FROM seen WHERE text = 'b'");
        jdbc.update("UPDATE synod_consumers SET epoch = 1, next_instance = ?, next_index = 0", lost.instance());
        reach(listeners, append("c"));
        assertThat(table()).isEqualTo("abc");

        listeners.stop();
        jdbc.batchUpdate("DELETE FROM seen", "DROP TABLE synod_consumers");
        listeners = start(manager, new Clearing());
        reach(listeners, append("d"));
        assertThat(table()).isEqualTo("abcd");
    }

    @Test
    void aRestoredDatabaseGetsAValueThatWasParkedAndRetriedSince() {
        properties.put("park", 1);
        failAt("a", new IllegalStateException("bad"));
        Position bad = append("a");
        SynodListeners listeners = start(manager, new Projection());
        reach(listeners, bad);
        afterInsert = _ -> {};
        operate("retry", bad);
        until(() -> listeners.status("c").parked() == 0);

        jdbc.update("DELETE FROM seen");
        jdbc.update("UPDATE synod_consumers SET next_instance = 1, next_index = 0, retried = NULL");
        reach(listeners, append("b"));
        assertThat(table()).isEqualTo("ab");
    }

    @Test
    void aRowOfAHigherEpochStopsTheHandler() {
        SynodListeners listeners = start(manager, new Projection());
        reach(listeners, append("a"));
        jdbc.update("UPDATE synod_consumers SET epoch = ?", Long.MAX_VALUE);
        append("b");
        awaitProblem(listeners, "another owner or another cluster");
        assertThat(table()).isEqualTo("a");
    }

    @Test
    void anotherLogClearsNothingUntilItsConsumerIsReset() {
        SynodListeners former = start(manager, new Clearing());
        reach(former, append("a"));
        former.stop();
        try (Synod other = EmbeddedSynod.inMemory()) {
            Position written = other.log(Codec.TEXT).append(Append.of("z").to("s")).join();
            SynodListeners listeners = startAt(other, manager, new Clearing());
            awaitProblem(listeners, "set c earliest");
            assertThat(table()).isEqualTo("a");
            listeners.reset("c");
            reach(listeners, written);
            listeners.stop();
            assertThat(table()).isEqualTo("z");
        }
    }

    @Test
    @Tag("long")
    void theRowOfQuietStreamsKeepsUpWithTheLog() {
        Position first = append("a");
        reach(start(manager, new Projection()), first);
        for (int i = 0; i < 100; i++) {
            log.append("noise").join();
        }
        until(() -> !jdbc.queryForList("SELECT 1 FROM synod_consumers WHERE next_instance > ?", first.instance() + 60)
                .isEmpty());
    }
}
