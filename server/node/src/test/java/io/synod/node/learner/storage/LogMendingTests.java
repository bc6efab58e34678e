package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.node.Logged;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.storage.ListedFile;
import io.synod.storage.MendableEngine;
import io.synod.storage.RocksEngine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage in the files of a learner's instances stays small, and can be healed. */
// A thread that waits inside RocksDB cannot be interrupted.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogMendingTests {

    @TempDir
    private Path store;

    private TableRig rig;

    @BeforeEach
    void open() throws IOException {
        rig = new TableRig(store);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void aFlippedBitCostsOneRecordAndRewritesOneFile() throws Exception {
        Path before = rig.appendFile(10);
        Path damaged = rig.appendFile(10);
        Path after = rig.appendFile(10);
        rig.append(3);
        rig.flip(rig.marker(15));

        LogTable.Checked checked = rig.table.upkeep().check(12);
        assertThat(checked.covered()).isEqualTo(new Range(11, 20));
        assertThat(checked.bytes()).isEqualTo(Files.size(damaged));
        assertThat(checked.what()).contains(damaged.toString());
        assertThat(rig.scrub(1)).hasToString("15");

        rig.table.upkeep().fill(rig.instances(15, 15));
        assertThat(rig.dropped).hasToString("15");
        assertThat(rig.scrub(1).ranges()).isEmpty();
        rig.requireRecords(1, 33);
        assertThat(damaged).doesNotExist();
        assertThat(List.of(before, after)).allMatch(Files::exists);
        rig.table.reviewDroppedFiles(rig.table.droppedFiles());
        assertThat(FileSearch.holding(store, rig.marker(14))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "short", "footer", "index", "data"})
    @Tag("slow")
    void theLogKeepsItsEndsThroughAnyDamageOfAFile(String damage) throws Exception {
        List<Path> files = List.of(rig.appendFile(10), rig.appendFile(10), rig.appendFile(10));
        for (int i = 0; i < files.size(); i++) {
            Path file = files.get(i);
            Range lost = new Range(10L * i + 1, 10L * i + 10);
            rig.close();
            switch (damage) {
                case "missing" -> Files.delete(file);
                case "short" -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 20_000));
                case "footer" -> TableRig.flip(file, Files.size(file) - 3, 0);
                case "index" -> TableRig.flip(file, 50L
                        + Files.readString(file, StandardCharsets.ISO_8859_1).lastIndexOf(rig.marker(lost.last())), 0);
                default -> {
                    for (long at = lost.first(); at <= lost.last(); at++) {
                        rig.flip(rig.marker(at));
                    }
                }
            }
            try (LogTable reading = RocksLogTable.openToRead(rig.engine, TableRig.IDENTITY)) {
                assertThat(reading.load().last()).isEqualTo(30);
                assertThat(reading.upkeep().check(lost.first()).unreadable().ranges()).containsExactly(lost);
                reading.requireReadable(1, lost.first() - 1);
            }
            assertThat(LogEngine.ROCKS.files(rig.engine, TableRig.IDENTITY)).extracting(ListedFile::path)
                    .contains(file);
            rig.restart();
            assertThat(rig.scrub(1).ranges()).containsExactly(lost);

            rig.table.upkeep().mend(lost);
            rig.table.copyTo(store.resolve("copy" + i));
            rig.restart();
            assertThat(List.of(rig.loaded.first(), rig.last)).containsExactly(1L, 30L);
            assertThat(rig.scrub(1).ranges()).containsExactly(lost);
            assertThatThrownBy(() -> rig.table.requireReadable(lost.last(), lost.last()))
                    .hasMessageContaining("missing");
            rig.table.upkeep().fill(rig.instances(lost.first(), lost.last()));
            rig.requireRecords(1, 30);
        }
        rig.close();
        LogEngine.ROCKS.requireWhole(rig.engine, TableRig.IDENTITY);
    }

    @Test
    @Tag("slow")
    void noFlipInTheTailOfAFileFailsAnOpeningOrACheck() throws Exception {
        Path file = rig.appendFile(3);
        rig.close();
        long bits = 8 * Files.size(file);
        // The footer has no checksum, so each of its bits is tried.
        for (long bit = bits - 1; bit > 8 * 3 * TableRig.BLOCK; bit -= bits - bit < 8 * 53 ? 1 : 97) {
            TableRig.flip(file, bit / 8, (int) (bit % 8));
            try (LogTable reading = RocksLogTable.openToRead(rig.engine, TableRig.IDENTITY)) {
                assertThat(reading.load().last()).isEqualTo(3);
                if (!reading.upkeep().check(1).unreadable().contains(3)) {
                    assertThat(LogRecords.read(3, reading.read(3))).isEqualTo(rig.instances(3, 3).getFirst());
                }
            }
            TableRig.flip(file, bit / 8, (int) (bit % 8));
        }
    }

    @Test
    @Tag("slow")
    void aStoreOfAnEarlierReleaseKeepsItsEndWithoutItsNewestFile() throws Exception {
        rig.appendFile(10);
        Path newest = rig.appendFile(10);
        rig.close();
        try (RocksEngine engine = openEngine()) {
            engine.db().delete(LogRecords.SORTED);
        }
        Files.delete(newest);
        rig.restart();
        assertThat(rig.last).isEqualTo(20);
    }

    @Test
    @Tag("slow")
    void aMissingFileAmongFewCostsNoRecordOfTheOlderFiles() throws Exception {
        rig.appendFile(20);
        rig.restartWithoutAFile();
        rig.requireRecords(1, 20);
        rig.flip(rig.marker(5));
        rig.table.upkeep().mend(new Range(1, 20));
        assertThat(rig.dropped).hasToString("5");
        assertThat(rig.scrub(1)).hasToString("5,21-30");
    }

    @Test
    void aScrubDeletesAFileThatComesBackAfterItsInstancesWereHealed() throws Exception {
        Path file = rig.appendFile(10);
        Path away = Files.move(file, store.resolve("away"));
        rig.restart();
        rig.table.upkeep().fill(rig.instances(1, 10));
        rig.table.reviewDroppedFiles(rig.table.droppedFiles());
        Files.move(away, file);

        rig.table.upkeep().mendOtherFiles();

        assertThat(file).doesNotExist();
        rig.requireRecords(1, 10);
    }

    private RocksEngine openEngine() throws IOException {
        return RocksEngine.open(rig.engine, TableRig.IDENTITY,
                "log".getBytes(StandardCharsets.US_ASCII), "snapshots".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void theLossOfANewerRecordDoesNotUncoverTheOlderOne() throws Exception {
        rig.appendFile(10);
        rig.close();
        // An erasure that was killed before its merge leaves such a file.
        try (RocksEngine engine = openEngine()) {
            engine.db().put(engine.family(1), LogRecords.number(5), FileSearch.filled("<erased>", 10));
            engine.flush();
        }
        Files.delete(rig.fileWith("<erased>"));
        rig.restart();
        rig.table.upkeep().mend(new Range(5, 5));

        assertThat(rig.scrub(1)).hasToString("5");
        rig.table.upkeep().purge();
        assertThat(FileSearch.holding(store, rig.marker(5))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aTruncationOutlivesTheLossOfAFileAboveOrBelowIt(boolean isAbove) throws Exception {
        Path below = rig.appendFile(20);
        rig.truncate(10);
        rig.word = "anew";
        Path above = rig.appendFile(3);
        Files.delete(isAbove ? above : below);
        rig.restart();
        assertThat(rig.last).isEqualTo(13);
        rig.append(500);
        assertThat(rig.scrub(1)).hasToString(isAbove ? "11-13" : "1-10");

        rig.table.upkeep().mend(new Range(1, 13));
        rig.restart();
        assertThat(rig.scrub(1)).isEqualTo(rig.dropped).hasToString(isAbove ? "11-13" : "1-10");
        rig.requireRecords(14, 513);
        rig.table.reviewDroppedFiles(rig.table.droppedFiles());
        assertThat(FileSearch.holding(store, "<value 12>")).isEmpty();
    }

    @Test
    @Tag("slow")
    void whatAPeersSnapshotReplacedStaysGoneWithTheFileThatSaidSo() throws Exception {
        long far = 1_000_000_000;
        rig.appendFile(10);
        rig.skipTo(far);
        rig.table.settle();
        rig.close();
        Files.delete(LogEngine.ROCKS.files(rig.engine, TableRig.IDENTITY).getFirst().path());
        rig.restart();
        assertThat(rig.last).isEqualTo(far);

        rig.commit(new LogChange.Prepended(1, far + 1, TableRig.MARK));
        rig.table.upkeep().fill(rig.instances(20, 30));
        rig.restart();
        assertThat(rig.scrub(1)).hasToString("1-19,31-" + far);
        rig.table.upkeep().purge();
        assertThat(FileSearch.holding(store, rig.marker(5))).isEmpty();
    }

    @Test
    @Tag("slow")
    void aLogIsTruncatedIntoAHoleAndEmptied() throws Exception {
        rig.appendFile(10);
        rig.restartWithoutAFile();
        rig.table.upkeep().mend(new Range(16, 20));
        rig.truncate(15);
        rig.restart();
        assertThat(rig.scrub(1)).hasToString("11-15");

        rig.skipTo(40);
        rig.commit(new LogChange.Prepended(1, 41, TableRig.MARK), new LogChange.Truncated(0));
        rig.restart();
        assertThat(List.of(rig.loaded.first(), rig.last)).containsExactly(1L, 0L);
        assertThat(rig.loaded.snapshots()).isEmpty();
        assertThat(rig.loaded.fault()).isEmpty();
        rig.word = "anew";
        rig.append(3);
        rig.restart();
        assertThat(rig.last).isEqualTo(3);
        rig.requireRecords(1, 3);
    }

    @Test
    @Tag("slow")
    void aBeginningIsFilledBackwardsWithoutRewritingWhatIsThere() throws Exception {
        rig.skipTo(1_000);
        rig.append(10);
        rig.table.upkeep().fill(rig.instances(991, 1_000));
        List<Path> files = new ArrayList<>(List.of(rig.fileWith(rig.marker(1_005))));
        for (long first = 981; first > 0; first -= 10) {
            rig.table.upkeep().fill(rig.instances(first, first + 9));
            files.add(rig.fileWith(rig.marker(first)));
            rig.commit(new LogChange.Prepended(first, first + 10, TableRig.MARK));
            rig.appendFile(1);
        }
        rig.restart();
        assertThat(files).allMatch(Files::exists);
        assertThat(rig.loaded.first()).isEqualTo(1);
        assertThat(rig.loaded.marks()).containsEntry(0L, TableRig.MARK);
        rig.requireRecords(1, rig.last);
    }

    @Test
    @Tag("slow")
    void filledRecordsThatAreNotKeptYetOutliveAMending() throws Exception {
        rig.appendFile(20);
        rig.commit(new LogChange.Cut(10));
        rig.table.upkeep().fill(rig.instances(6, 10));
        rig.flip(rig.marker(2));
        assertThat(rig.table.upkeep().check(11).what()).isNotEmpty();
        assertThat(rig.table.upkeep().check(11).what()).isEmpty();
        rig.commit(new LogChange.Prepended(6, 11, TableRig.MARK));
        rig.requireRecords(6, 20);
    }

    @Test
    @Tag("slow")
    void theExtentOfALargeMissingFileIsFoundQuickly() throws Exception {
        rig.bytes = 1;
        Files.delete(rig.appendFile(100_000));
        rig.restart();
        long begunNanos = System.nanoTime();
        assertThat(rig.scrub(1)).hasToString("1-100000");
        assertThat(Duration.ofNanos(System.nanoTime() - begunNanos)).isLessThan(Duration.ofMillis(500));
    }

    @Test
    @Tag("slow")
    void deletedFilesAreSavedFromTheirDescriptorsWhileOthersReadAndCommit() throws Exception {
        rig.appendFile(10);
        rig.appendFile(10);
        AtomicBoolean isDone = new AtomicBoolean();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            var users = Stream.of(true, false).map(reads -> threads.submit(() -> {
                while (!isDone.get()) {
                    if (reads) {
                        rig.requireRecords(1, 20);
                    } else {
                        rig.append(1);
                    }
                }
                return true;
            })).toList();
            try {
                for (int round = 0; round < 10; round++) {
                    rig.requireRecords(1, 20);
                    Files.delete(rig.fileWith(rig.marker(1)));
                    Files.delete(rig.fileWith(rig.marker(11)));
                    assertThat(rig.table.upkeep().check(1).what()).contains("is missing");
                }
            } finally {
                isDone.set(true);
            }
            for (var user : users) {
                assertThat(user.get()).isTrue();
            }
        }
        long last = rig.last;
        rig.restart();
        rig.requireRecords(1, last);
        assertThat(rig.dropped.ranges()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aCompactionThatMeetsDamageNeitherFailsNorStallsTheCommits() throws Exception {
        rig.appendFile(20);
        Path damaged = rig.flip(rig.marker(5));
        // All later files overlap the file with this deletion, so RocksDB wants to merge them.
        rig.truncate(10);
        try (Logged logged = new Logged(MendableEngine.class.getName())) {
            for (int i = 0; i < 45; i++) {
                rig.append(i == 20 ? 500 : 1);
                rig.table.settle();
            }
            assertThat(logged.text()).contains("A compaction has met a damaged file", damaged.toString());
        }
        rig.table.upkeep().check(rig.last);
        assertThat(rig.dropped).hasToString("5");
        rig.restart();
        assertThat(rig.scrub(1)).hasToString("5");
        rig.requireRecords(6, 554);
    }

    @Test
    @Tag("slow")
    void aPurgeMendsTheFileThatItMustRewrite() throws Exception {
        rig.appendFile(20);
        rig.flip(rig.marker(15));
        rig.commit(new LogChange.Cut(10));
        rig.table.upkeep().purge();
        assertThat(rig.scrub(11)).isEqualTo(rig.dropped).hasToString("15");
        assertThat(FileSearch.holding(store, rig.marker(3))).isEmpty();
    }

    @Test
    @Tag("slow")
    void aMendingWithoutRoomChangesNothing() throws Exception {
        rig.appendFile(10);
        Path file = rig.flip(rig.marker(5));
        rig.table.measureRoomBy(() -> 0);
        assertThatThrownBy(() -> rig.table.upkeep().mend(new Range(5, 5))).hasMessageContaining("0 bytes free");
        assertThat(FileSearch.holding(store, rig.marker(6))).containsExactly(file);
        rig.append(1);
    }

    @Test
    void aDeletedFileThatIsStillOpenIsSavedBeforeAMendingClosesTheEngine() throws Exception {
        Path deleted = rig.appendFile(3);
        rig.appendFile(3);
        rig.requireRecords(1, 3);
        Files.delete(deleted);
        rig.flip(rig.marker(5));

        rig.table.upkeep().mend(new Range(5, 5));

        rig.restart();
        rig.requireRecords(1, 4);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aDamagedRecordAtEitherEndOfItsFileLeavesTheEngine(long instance) throws Exception {
        rig.appendFile(3);
        rig.flip(rig.marker(instance));

        rig.table.upkeep().mend(new Range(instance, instance));

        assertThat(FileSearch.holding(rig.engine, rig.marker(instance))).isEmpty();
    }
}
