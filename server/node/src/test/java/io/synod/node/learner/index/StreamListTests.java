package io.synod.node.learner.index;

import static io.synod.node.learner.record.ValuePlaces.ANYWHERE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ReadIndex;
import io.synod.node.access.Rights;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.learner.storage.LearnerStore;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.StreamPages;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.Labels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** A list has exactly the streams of the retained log, or it is refused. */
@Timeout(120)
class StreamListTests {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final LogId LOG = new LogId(7);

    /** The last two sort differently in UTF-8 and in UTF-16. */
    private static final List<String> PARTS = List.of("a", "b", "-", "é", "～", "😀");

    private final List<Delivered> stored = new ArrayList<>();
    private final TreeMap<Bytes, StreamEnd> written = new TreeMap<>(NameRange.ORDER);
    private final AtomicLong first = new AtomicLong(1);
    private final AtomicLong damaged = new AtomicLong();
    private final AtomicLong reads = new AtomicLong();

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @BeforeAll
    static void loadTheEngine() {
        RocksDB.loadLibrary();
    }

    /** Makes the next instance, with one value for each name. */
    private Delivered write(List<String> names) {
        long instance = stored.size() + 1L;
        long millis = instance % 5 == 0 ? 0 : 1_000 * instance;
        Bytes[] values = new Bytes[names.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = new Labels(List.of(names.get(i)), Map.of()).attachTo(Bytes.ofUtf8("v"));
            written.put(Bytes.ofUtf8(names.get(i)), new StreamEnd(Bytes.ofUtf8(names.get(i)), instance, i, millis));
        }
        Delivered plain = Deliveries.of(instance, Deliveries.run(Deliveries.SESSION, instance, 0, values));
        stored.add(millis == 0 ? plain : Deliveries.timed(plain, millis));
        return stored.getLast();
    }

    private Delivered writeAtRandom(Random random) {
        return write(IntStream.range(0, 4).mapToObj(_ -> String.join("",
                random.ints(1 + random.nextInt(4), 0, PARTS.size()).mapToObj(PARTS::get).toList())).toList());
    }

    /** Writes so many streams, in another order than that of their names. */
    private void writeMany(int streams) {
        for (int from = 0; from < streams; from += 1_000) {
            write(IntStream.range(from, from + 1_000).mapToObj(i -> "s-" + i * 7_919L % streams).toList());
        }
    }

    /** Returns a log that reads from its store what was written so far. */
    private DeliveredLog storedLog(LogId id) {
        LearnerStore store = mock(LearnerStore.class, withSettings().stubOnly());
        when(store.first()).thenAnswer(_ -> first.get());
        when(store.stored()).thenReturn((long) stored.size());
        when(store.read(anyLong())).thenAnswer(call -> {
            long instance = call.getArgument(0);
            reads.incrementAndGet();
            if (instance == damaged.get()) {
                throw new RecordDamagedException(instance, "a bit flipped", new IOException());
            }
            return stored.get((int) instance - 1);
        });
        DeliveredLog log = Logs.onStore(4, 1_000_000, store);
        log.nameLog(id);
        return log;
    }

    private DeliveredLog logInMemory(int instancesMax) {
        DeliveredLog log = Logs.inMemory(instancesMax, Long.MAX_VALUE);
        log.nameLog(LOG);
        stored.forEach(log::append);
        return log;
    }

    private interface Lister {
        StreamList list(NameRange range, int limit) throws Exception;
    }

    private static Lister of(StreamIndex index) {
        return (range, limit) -> Objects.requireNonNull(index.list(range, limit, SOON));
    }

    private void assertLists(Lister lister, long firstInstance, String prefix, int limit) throws Exception {
        List<StreamEnd> all = new ArrayList<>();
        for (Bytes after = Bytes.EMPTY; after != null;) {
            StreamList list = lister.list(new NameRange(Bytes.ofUtf8(prefix), after), limit);
            after = list.next();
            assertThat(list.streams()).hasSizeBetween(after == null ? 0 : limit, limit);
            assertThat(list.lastInstance()).isEqualTo(stored.size());
            all.addAll(list.streams());
        }
        assertThat(all).isEqualTo(written.values().stream()
                .filter(end -> end.instance() >= firstInstance && end.name().utf8().startsWith(prefix)).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pagesShowEachWriteAtOnceAndNoStreamThatRetentionHasDropped(boolean hasDisk) throws Exception {
        Random random = new Random(1);
        DeliveredLog log = logInMemory(128);
        try (StreamIndex index = IndexRig.index(log, hasDisk ? directory : null)) {
            for (int round = 0; round < 12; round++) {
                for (String prefix : List.of("b", "", "a-", "😀", "none")) {
                    assertLists(of(index), log.first(), prefix, 1 + random.nextInt(20));
                }
                IntStream.range(0, 30).forEach(_ -> log.append(writeAtRandom(random)));
            }
        }
        assertThat(log.first()).isGreaterThan(100);
    }

    @Test
    void theLatestOfSeveralSegmentsCountsAndNoInstanceBeyondTheLog() throws Exception {
        Random random = new Random(2);
        IntStream.range(0, 1_000).forEach(_ -> writeAtRandom(random));
        DeliveredLog log = logInMemory(1_024);
        try (IndexEngine engine = RocksIndexEngine.open(directory)) {
            IndexTable table = new IndexTable(engine);
            for (Delivered delivered : stored) {
                if (delivered.instance() % 300 == 1) {
                    table.beginSegment(delivered.instance());
                }
                for (StreamEnd end : StreamEnd.allIn(delivered).values()) {
                    table.add(end, ANYWHERE);
                }
            }
            for (String beyond : List.of("a", "a-b-", "new")) {
                table.add(new StreamEnd(Bytes.ofUtf8(beyond), 1_001, 0, 0), ANYWHERE);
            }
            // These bytes are no names, and the second stands among the keys of the stream a.
            for (byte[] bytes : List.of(new byte[] {'a', -1}, new byte[] {'a', 0}, new byte[] {'a', '*'})) {
                table.add(new StreamEnd(Bytes.wrap(bytes), 1_000, 0, 0), ANYWHERE);
            }
            table.commit(new IndexTable.Progress(LOG, 1, new IndexTable.Totals(1_002, 0, 0), 0, 1_002));
            assertLists((range, limit) -> new IndexedNames(table, log, 1_000).list(range, limit), 1, "", 7);
        }
    }

    @Test
    void aPageOfAHundredThousandStreamsReadsNothingOfTheLogAndPassesABoundedNumberOfDroppedOnes() throws Exception {
        writeMany(IndexedNames.DROPPED_MAX);
        write(List.of("t"));
        DeliveredLog log = logInMemory(128);
        try (StreamIndex index = IndexRig.index(log, directory)) {
            assertLists(of(index), 1, "", 1_000);
        }
        try (StreamIndex index = IndexRig.index(storedLog(LOG), directory)) {
            assertLists(of(index), 1, "s-9999", 5);
            assertThat(reads).hasValue(0);
        }
        log = Logs.inMemory(2, Long.MAX_VALUE);
        log.nameLog(LOG);
        log.append(stored.getLast());
        try (StreamIndex index = IndexRig.index(log, directory)) {
            StreamList empty = of(index).list(new NameRange(Bytes.EMPTY, Bytes.EMPTY), 10);
            assertThat(empty.streams()).isEmpty();
            assertThat(of(index).list(new NameRange(Bytes.EMPTY, Objects.requireNonNull(empty.next())), 10).streams())
                    .containsExactly(written.lastEntry().getValue());
        }
    }

    @Test
    void aLearnerWithoutADiskSearchesItsLogOnceForManyPages() throws Exception {
        writeMany(100_000);
        NameWindow window = new NameWindow(logInMemory(128));
        assertLists(window::list, 1, "", 100);
        assertThat(window.searches()).isEqualTo(100_000 / NameWindow.NAMES_MAX + 1);
        assertLists(window::list, 1, "s-1", 1_000);
    }

    @Test
    void anIndexOfAnEarlierVersionIsCompletedFromTheLog() throws Exception {
        Random random = new Random(3);
        IntStream.range(0, 50).forEach(_ -> writeAtRandom(random));
        try (StreamIndex index = IndexRig.index(storedLog(LOG), directory)) {
            assertLists(of(index), 1, "", 100);
        }
        emptyTheEntries();
        IntStream.range(0, 50).forEach(_ -> writeAtRandom(random));
        try (StreamIndex index = IndexRig.index(storedLog(LOG), directory)) {
            assertLists(of(index), 1, "", 30);
            reads.set(0);
            assertLists(of(index), 1, "", 1_000);
            assertThat(reads).hasValueBetween(1, 50);
        }
    }

    /** Leaves the index as version 0.3.0 writes it. */
    private void emptyTheEntries() throws RocksDBException {
        try (RocksDB db = RocksDB.open(directory.toString()); RocksIterator entries = db.newIterator()) {
            for (entries.seekToFirst(); entries.key()[0] == 'e'; entries.next()) {
                db.put(entries.key(), new byte[0]);
            }
        }
    }

    @Test
    void anIndexIsRebuiltForALogThatReachesFurtherBackAndForAnotherLog() throws Exception {
        List.of("a", "b", "c").forEach(name -> write(List.of(name)));
        for (long from : new long[] {3, 1}) {
            first.set(from);
            try (StreamIndex index = IndexRig.index(storedLog(LOG), directory)) {
                assertLists(of(index), from, "", 10);
            }
        }
        stored.clear();
        written.clear();
        List.of("x", "y").forEach(name -> write(List.of(name)));
        try (StreamIndex index = IndexRig.index(storedLog(new LogId(8)), directory)) {
            assertLists(of(index), 1, "", 10);
        }
    }

    @Test
    void aDamagedInstanceRefusesTheListUntilItIsDroppedOrReadable() throws Exception {
        List.of("a", "b", "c").forEach(name -> write(List.of(name)));
        damaged.set(2);
        DeliveredLog log = storedLog(LOG);
        try (StreamIndex index = IndexRig.index(log, directory)) {
            assertThatThrownBy(() -> assertLists(of(index), 1, "c", 10)).isInstanceOf(RecordDamagedException.class);
            first.set(3);
            assertLists(of(index), 3, "", 10);
            damaged.set(0);
            first.set(1);
            assertLists(of(index), 1, "", 10);
        }
    }

    @Test
    void aPageIsRefusedWhileTheIndexCannotBeBuilt() throws IOException {
        write(List.of("a"));
        DeliveredLog log = logInMemory(2);
        try (StreamIndex index = IndexRig.index(log, Files.createFile(directory.resolve("file")).resolve("index"))) {
            assertThatThrownBy(() -> new StreamPages(log, index).page(Map.of(), Rights.ALL,
                    millis -> new ReadIndex(1, LOG, 1)))
                    .isInstanceOf(ProblemException.class)
                    .hasMessageContaining("is being built at this learner, and has reached instance 0 of 1");
        }
    }

    @Test
    void aPageSaysThatValuesAreDroppedAndThatItsLearnerIsCutOff() throws InterruptedException {
        List.of("a-1", "b", "a-2", "a-3", "a-4").forEach(name -> write(List.of(name)));
        DeliveredLog log = logInMemory(4);
        log.availability().cutOff("no acceptor answers");
        try (StreamIndex index = IndexRig.index(log, null)) {
            assertThat(new StreamPages(log, index)
                    .page(Map.of("prefix", new String[] {"a-*"}, "after", new String[] {"a-2"}, "linearizable",
                            new String[] {"true"}), Rights.ALL, millis -> new ReadIndex(1, LOG, 4)))
                    .isEqualTo(new StreamPages.Page(
                            List.of(new StreamPages.Summary("a-3", "4:0", "1970-01-01T00:00:04Z"),
                                    new StreamPages.Summary("a-4", "5:0", null)),
                            null, LOG.toString(), 5, false, 4L, null, "no acceptor answers"));
        }
    }
}
