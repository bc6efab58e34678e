package io.synod.node.learner.index;

import static io.synod.node.InProcessCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.Delivered;
import io.synod.learner.session.SessionTable;
import io.synod.learner.setup.LearnerRules;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.protocol.stream.Labels;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** The index has what a table of keys without a limit has. */
class KeyIndexTests {

    private static final LogId LOG = new LogId(7);
    private static final SessionId SESSION = new SessionId(1, 0);
    /** By these limits, every key before the last few instances is in danger. */
    private static final SessionLimits TINY = new SessionLimits(1, 1, 2, 2);

    private final DeliveredLog log = Logs.inMemory(1 << 12, Long.MAX_VALUE);
    private final SessionTable sessions = SessionTable.ofLog(SessionLimits.DEFAULT, new LearnerRules());

    @TempDir
    private Path directory;

    KeyIndexTests() {
        RocksDB.loadLibrary();
        log.nameLog(LOG);
        deliver(new EntryWriter(64).open(new LogEntry.OpenSession(0, 1, 1_000)));
    }

    private Delivered deliver(EntryWriter batch) {
        Bytes bytes = batch.take();
        Delivered delivered = new Delivered(log.last() + 1, bytes, sessions.apply(log.last() + 1, bytes));
        log.append(delivered);
        return delivered;
    }

    private static EntryWriter addKeyed(EntryWriter batch, int number) {
        batch.keyedValue(SESSION, number, Bytes.ofUtf8("k" + number % 250), Bytes.ofUtf8("v" + number));
        return batch;
    }

    private static Digest key(int number) {
        return Digest.of(Bytes.ofUtf8("k" + number));
    }

    private Map<Digest, KeyOriginal> findAll(SessionLimits limits) {
        try (KeyIndex index = new KeyIndex(log, IndexRig.index(log, null), directory, IndexEngine.Opener.ROCKS,
                Duration.ofDays(1), Scheduler.SYSTEM)) {
            List<Digest> keys = IntStream.range(0, 300).mapToObj(KeyIndexTests::key).toList();
            assertThat(index.find(keys, log.last(), limits)).as("before the index has begun").isNull();
            until(() -> index.await(log.last(), Duration.ofSeconds(1)));
            assertThat(index.find(keys, log.last() + 1, limits)).as("while the index lags").isNull();
            return Objects.requireNonNull(index.find(keys, log.last(), limits));
        }
    }

    @Test
    void keysAreFoundAmongGapsAndDuplicatesAndAfterRestartsAndDamage() throws IOException {
        Random random = new Random(1);
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, 800).mapToObj(at -> 1 + at / 2).toList());
        for (int at = 0; at < numbers.size(); at += 40) {
            Collections.shuffle(numbers.subList(at, at + 40), random);
        }
        for (int at = 0; at < numbers.size(); at += 4) {
            EntryWriter batch = new EntryWriter(64);
            numbers.subList(at, at + 4).forEach(number -> addKeyed(batch, number));
            deliver(batch);
            if (at == 92) {
                assertThat(sessions.bufferedValues()).isNotEmpty();
                assertThat(findAll(SessionLimits.DEFAULT)).as("keys that the table is sure to know").isEmpty();
            }
        }
        Map<Digest, KeyOriginal> expected = new HashMap<>();
        sessions.keys().all()
                .forEach(one -> expected.put(one.key, new KeyOriginal(one.instance, one.index, one.value)));

        assertThat(findAll(TINY)).hasSize(250).isEqualTo(expected);
        Files.writeString(directory.resolve(KeyIndex.DIRECTORY).resolve("CURRENT"), "damaged");
        assertThat(findAll(TINY)).isEqualTo(expected);
    }

    @Test
    void aKeyStaysForItsWindowAndGoesSoonAfterOrWithItsInstance() throws IOException {
        int window = 24;
        try (IndexEngine engine = IndexEngine.Opener.ROCKS.open(directory)) {
            KeyTable table = new KeyTable(engine, LOG, 2, false);
            for (int hour = 1; hour <= 100; hour++) {
                table.turnOver(hour, window, 1);
                table.add(deliver(addKeyed(new EntryWriter(64), hour)));
                table.commit(log.last() + 1);

                assertThat(table.find(key(Math.max(1, hour - window)))).isNotNull();
                assertThat(table.find(key(hour - window * 3 / 2))).isNull();
            }
            table.turnOver(100, window, log.last() + 1);
            assertThat(table.find(key(100))).isNull();
        }
    }

    /** The wall clock is years ahead of these timestamps. */
    @Test
    void c3KeysAgeByTheLogsTimeAlone() {
        long hour = Duration.ofHours(1).toMillis();
        for (int number = 1; number <= 9; number++) {
            deliver(addKeyed(new EntryWriter(64), number).timestamp(number * hour));
        }
        assertThat(findAll(TINY)).containsKey(key(1));

        for (int number = 10; number <= 11; number++) {
            deliver(addKeyed(new EntryWriter(64), number).timestamp(hour * 25 * (number - 9)));
            assertThat(findAll(TINY).containsKey(key(1))).isEqualTo(number == 10);
        }
    }

    @Test
    void c3SegmentsThatAWrongWallClockHasDatedNeitherGoEarlyNorStayForEver() throws IOException {
        try (IndexEngine engine = IndexEngine.Opener.ROCKS.open(directory)) {
            KeyTable table = new KeyTable(engine, LOG, 2, false);
            int number = 0;
            for (long wall : new long[] {1, 20, 1_000_000}) {
                table.turnOver(wall, wall < 100 ? 24 : 2_000_000, 1);
                table.add(deliver(addKeyed(new EntryWriter(64), ++number)));
                table.commit(log.last() + 1);
            }

            table.date(first -> first == 3 ? LogEntry.Timestamp.NONE : 500);
            table.turnOver(LogEntry.Timestamp.NONE, 24, 1);
            table.turnOver(510, 24, 1);
            assertThat(table.find(key(1))).isNotNull();
            table.turnOver(540, 24, 1);
            assertThat(table.find(key(3))).isNull();
        }
    }

    @Test
    void anAppendWithoutAKeyIsNoOriginalWhateverStandsInForItsKey() {
        var value = new AtomicAppend.Value(new Labels(List.of("books"), Map.of()), Bytes.ofUtf8("value"));
        Bytes append = AtomicAppend.of(false, List.of(value), List.of(), List.of()).toBytes();
        deliver(new EntryWriter(64).keyedValue(SESSION, 1, Bytes.ofUtf8("k1"), append));
        for (int number = 2; number <= 10; number++) {
            deliver(addKeyed(new EntryWriter(64), number));
        }

        assertThat(findAll(TINY)).containsKey(key(2)).doesNotContainKey(key(1));
    }

    @Test
    void aKeyThatWaitsForItsTurnIsFoundAndCountedTwiceAlsoAfterARestart() throws IOException {
        try (IndexEngine engine = IndexEngine.Opener.ROCKS.open(directory)) {
            KeyTable table = new KeyTable(engine, LOG, 2, true);
            table.turnOver(1, 24, 1);
            table.add(deliver(addKeyed(new EntryWriter(64), 2)));
            table.add(deliver(addKeyed(new EntryWriter(64), 1)));
            table.commit(4);

            KeyTable again = new KeyTable(engine, LOG, 9, false);
            assertThat(List.of(again.cutAt, again.uses(), again.next())).containsExactly(2L, 3L, 4L);
            assertThat(again.find(key(2))).isEqualTo(new KeyTable.Place(3, 1, 2, 0, 1));
        }
    }
}
