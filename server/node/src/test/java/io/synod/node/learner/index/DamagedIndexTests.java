package io.synod.node.learner.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.file.StoreFiles;
import io.synod.node.BitFlips;
import io.synod.node.FileKind;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.LogSearch;
import io.synod.node.learner.log.Logs;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** A flipped bit in the files of an index never hides a value. */
@Timeout(120)
@Tag("slow")
class DamagedIndexTests {

    private static final int INSTANCES = 40_000;
    private static final int STREAMS = 100;
    private static final StreamFilter FILTER = StreamFilter.of(List.of("s-50"));
    private static final NameRange ALL_NAMES = new NameRange(Bytes.EMPTY, Bytes.EMPTY);
    private static final List<Long> OF_FILTER =
            LongStream.rangeClosed(1, INSTANCES).filter(instance -> instance % STREAMS == 50).boxed().toList();

    private final DeliveredLog log = Logs.inMemory(INSTANCES, Long.MAX_VALUE);

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private Path whole() {
        return directory.resolve("whole").resolve(StreamIndex.DIRECTORY);
    }

    @BeforeEach
    void indexALog() throws IOException {
        Files.createDirectory(directory.resolve("whole"));
        RocksDB.loadLibrary();
        log.nameLog(new LogId(7));
        for (long instance = 1; instance <= INSTANCES; instance++) {
            Bytes value = new Labels(List.of("s-" + instance % STREAMS), Map.of()).attachTo(Bytes.ofUtf8("v"));
            log.append(Deliveries.of(instance, Deliveries.run(Deliveries.SESSION, instance, 0, value)));
        }
        try (StreamIndex index = IndexRig.index(log, whole())) {
            awaitComplete(index);
        }
    }

    /** Waits until the index spares a reader the last instances, in which the filter has no value. */
    private static void awaitComplete(StreamIndex index) {
        await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(2))
                .until(() -> index.select(FILTER).lastUpTo(INSTANCES) < INSTANCES);
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> files = Files.list(whole())) {
            return files.filter(file -> file.getFileName().toString().matches(pattern)).sorted().toList();
        }
    }

    /** Returns a copy of the index in which one bit of a file is flipped. */
    private Path flipped(Path file, long offset) throws IOException {
        Path copy = directory.resolve("flipped");
        StoreFiles.deleteTree(copy);
        Files.createDirectory(copy);
        for (Path each : files(".*")) {
            byte[] bytes = Files.readAllBytes(each);
            if (each.equals(file)) {
                bytes[(int) offset] ^= 0x10;
            }
            Files.write(copy.resolve(each.getFileName()), bytes);
        }
        return copy;
    }

    @Test
    void aTableWithAFlippedBitThrowsOrIsEmptyOrGivesTheSameAnswers() throws IOException {
        List<Object> expected;
        try (IndexEngine engine = RocksIndexEngine.open(whole())) {
            IndexTable table = new IndexTable(engine);
            expected = answers(table);
        }
        int noticed = 0;
        for (Path file : files(".*\\.sst|MANIFEST.*|CURRENT")) {
            // The offsets crowd towards a file's end, where the small records and the file's own index are.
            for (long back = 1; back <= Files.size(file); back += 1 + back / 4) {
                try (IndexEngine engine = RocksIndexEngine.open(flipped(file, Files.size(file) - back))) {
                    IndexTable table = new IndexTable(engine);
                    if (table.progress() != null) {
                        assertThat(answers(table)).as("%s, %s bytes before its end", file, back).isEqualTo(expected);
                    }
                } catch (IOException e) {
                    noticed++;
                }
            }
        }
        assertThat(noticed).isGreaterThan(20);
    }

    private List<Object> answers(IndexTable table) throws IOException {
        List<Object> answers = new ArrayList<>();
        for (long instance = 1; instance < INSTANCES; instance += INSTANCES / 10) {
            answers.add(table.candidates(FILTER, instance, INSTANCES));
            answers.add(table.candidatesUpTo(FILTER, 1, instance).lastUpTo(instance));
            answers.add(String.valueOf(table.totalsFrom(instance)));
        }
        answers.add(new IndexedNames(table, log, INSTANCES).list(ALL_NAMES, STREAMS));
        return answers;
    }

    @Test
    void readersGetEveryValueAndTheIndexIsRebuiltAtOnce() throws IOException {
        Path file = files(".*\\.sst").getFirst();
        for (long back = 16; back <= Files.size(file); back *= 2) {
            try (StreamIndex index = IndexRig.index(log, flipped(file, Files.size(file) - back))) {
                // The first reads may meet the damage, and the last reads use whichever index is then complete.
                for (int round = 0; round < 2; round++) {
                    awaitComplete(index);
                    assertThat(forwards(index)).as("%s bytes before the end", back).isEqualTo(OF_FILTER);
                    assertThat(backwards(index)).as("%s bytes before the end", back).isEqualTo(OF_FILTER.reversed());
                }
            }
        }
    }

    @Test
    void aListHasEveryStreamWhereverTheIndexIsDamaged() throws IOException, InterruptedException {
        StreamList expected = new NameWindow(log).list(ALL_NAMES, STREAMS);
        assertThat(expected.streams()).hasSize(STREAMS);
        Path file = files(".*\\.sst").getFirst();
        for (long back = 16; back <= Files.size(file); back *= 16) {
            try (StreamIndex index = IndexRig.index(log, flipped(file, Files.size(file) - back))) {
                assertThat(index.list(ALL_NAMES, STREAMS, Duration.ofSeconds(20))).isEqualTo(expected);
            }
        }
    }

    /** F30 */
    @Test
    void aFlipInAnyKindOfFileHidesNoValue() throws IOException {
        BitFlips flips = new BitFlips(directory.resolve("whole"), flip -> {
            try (StreamIndex index = IndexRig.index(log, flip.directory().resolve(StreamIndex.DIRECTORY))) {
                awaitComplete(index);
                assertThat(forwards(index)).isEqualTo(OF_FILTER);
            }
        });
        flips.inEach(FileKind.OF_AN_INDEX);
        flips.inLastHeaders(files("MANIFEST.*").getLast(), 1);
    }

    private List<Long> forwards(StreamIndex index) {
        List<Long> found = new ArrayList<>();
        for (LogPosition next = LogPosition.atStartOf(1); next.instance() <= INSTANCES;) {
            next = log.read(next, INSTANCES, Long.MAX_VALUE, index.select(FILTER),
                    (instance, _, _, _, _) -> found.add(instance));
        }
        return found;
    }

    private List<Long> backwards(StreamIndex index) {
        List<Long> found = new ArrayList<>();
        for (LogPosition next = LogPosition.atStartOf(INSTANCES + 1); next.instance() > 1;) {
            next = LogSearch.readBackwards(log, next, INSTANCES, Long.MAX_VALUE, index.select(FILTER),
                    (instance, _, _, _, _) -> found.add(instance));
        }
        return found;
    }
}
