package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.StreamFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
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
                table.add(new StreamEnd(Bytes.ofUtf8(stream), instance, 0, 0));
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
            List<Long> backwards = new ArrayList<>();
            for (long found = table.lastUpTo(filter, END); found > 0; found = table.lastUpTo(filter, found - 1)) {
                backwards.add(found);
            }
            assertThat(backwards).isEqualTo(expected.reversed());
        }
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
}
