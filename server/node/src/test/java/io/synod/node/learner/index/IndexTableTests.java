package io.synod.node.learner.index;

import static io.synod.node.learner.record.ValuePlaces.ANYWHERE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;

class IndexTableTests {

    private static final long END = 2_000;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    @BeforeAll
    static void loadTheEngine() {
        RocksDB.loadLibrary();
    }

    /**
     * One name has more entries than one lookup gathers, one is the prefix of another, and the damaged instances must
     * stop every reader.
     */
    @ParameterizedTest
    @ValueSource(strings = {"a", "ab", "rare", "none", "a*", "rare,ab"})
    void aReaderMeetsExactlyTheInstancesOfItsStreamsAndTheDamagedOnesAlsoAfterARestart(String names)
            throws IOException {
        Random random = new Random(1);
        List<Long> expected = new ArrayList<>();
        try (IndexEngine engine = RocksIndexEngine.open(directory)) {
            IndexTable table = new IndexTable(engine);
            for (long instance = 1; instance < END; instance++) {
                if (instance % 300 == 1) {
                    table.beginSegment(instance);
                }
                String stream = random.nextInt(200) == 0 ? "rare" : List.of("a", "ab", "b").get(random.nextInt(3));
                if (instance % 777 == 0) {
                    table.addDamaged(instance);
                    expected.add(instance);
                    continue;
                }
                table.add(new StreamEnd(Bytes.ofUtf8(stream), instance, 0, 0), ANYWHERE);
                if (names.equals("a*") ? stream.startsWith("a") : List.of(names.split(",", -1)).contains(stream)) {
                    expected.add(instance);
                }
            }
            table.commit(new IndexTable.Progress(new LogId(7), 1, new IndexTable.Totals(END, 0, 0), 0, 1));
        }

        StreamFilter filter = StreamFilter.of(List.of(names.split(",", -1)));
        try (IndexEngine engine = RocksIndexEngine.open(directory)) {
            IndexTable table = new IndexTable(engine);
            assertThat(forwards(table, filter)).isEqualTo(expected);
            assertThat(backwards(table, filter)).isEqualTo(expected.reversed());
        }
    }

    private static List<Long> backwards(IndexTable table, StreamFilter filter) throws IOException {
        List<Long> met = new ArrayList<>();
        for (long last = END; last > 0;) {
            IndexTable.Candidates candidates = table.candidatesUpTo(filter, 1, last);
            for (last = candidates.lastUpTo(last); candidates.covers(last); last = candidates.lastUpTo(last - 1)) {
                met.add(last);
            }
        }
        return met;
    }

    private static List<Long> forwards(IndexTable table, StreamFilter filter) throws IOException {
        List<Long> met = new ArrayList<>();
        for (long from = 1; from < END;) {
            IndexTable.Candidates candidates = table.candidates(filter, from, END);
            for (long found = candidates.firstFrom(from); found < candidates.end(); found =
                    candidates.firstFrom(found + 1)) {
                met.add(found);
            }
            from = candidates.end();
        }
        return met;
    }

    @Test
    void entriesAndCopiesAreFoundInEachSegmentUntilItIsDropped() throws IOException {
        Bytes ann = Bytes.ofUtf8("ann");
        try (IndexEngine engine = RocksIndexEngine.open(directory)) {
            IndexTable table = new IndexTable(engine);
            for (long first = 10; first <= 30; first += 10) {
                table.beginSegment(first);
                table.add(new StreamEnd(first == 30 ? Bytes.ofUtf8("bob") : ann, first, 0, 0), ANYWHERE);
                table.addUndelivered(ann, first + 5);
            }
            table.addDamaged(37);
            var progress = new IndexTable.Progress(new LogId(7), 10, new IndexTable.Totals(40, 1, 2), 3, 11);
            table.commit(progress);
            assertThat(table.progress()).isEqualTo(progress);
            assertThat(List.of(39L, 36L, 34L, 24L, 19L)).map(at -> table.lastCopyUpTo(ann, at))
                    .containsExactly(37L, 35L, 25L, 20L, 15L);

            table.dropBefore(29);

            for (IndexTable cut : List.of(table, new IndexTable(engine))) {
                assertThat(List.of(19L, 20L)).filteredOn(cut::beginsAfter).containsExactly(19L);
                assertThat(cut.coveredFrom(10)).isEqualTo(20);
                List<String> entries = new ArrayList<>();
                assertThat(cut.forEachEntryIn(20, 30, (name, at) -> entries.add(name.utf8() + at))).isTrue();
                assertThat(entries).containsExactly("ann20", "bob30");
                assertThat(cut.forEachEntryIn(19, 30, (_, _) -> {})).isFalse();
                assertThat(cut.forEachEntryIn(37, 39, (_, _) -> {})).isFalse();
            }
            assertThat(table.forEachEntryIn(20, 30,
                    (_, _) -> assertThatCode(() -> table.dropBefore(30)).doesNotThrowAnyException())).isFalse();
        }
    }

    @Test
    void aPrefixWithTooManyEntriesRulesOutNoInstanceOfItsSegment() throws IOException {
        StreamFilter filter = StreamFilter.of(List.of("s*"));
        try (IndexEngine engine = RocksIndexEngine.open(directory)) {
            IndexTable table = new IndexTable(engine);
            table.beginSegment(1);
            for (int stream = 0; stream <= 20_000; stream++) {
                table.add(new StreamEnd(Bytes.ofUtf8("s" + stream), 5, 0, 0), ANYWHERE);
            }
            table.beginSegment(10);
            engine.commit();

            assertThat(table.candidatesUpTo(filter, 1, 12).lastUpTo(12)).isEqualTo(9);
            assertThat(table.candidates(filter, 2, 12))
                    .isEqualTo(new IndexTable.Candidates(2, 3, new TreeMap<>(Map.of(2L, ANYWHERE))));
        }
    }
}
