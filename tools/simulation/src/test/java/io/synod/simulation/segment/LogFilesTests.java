package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.file.StoreFiles;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogReader;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.retention.Retention.Mark;
import io.synod.simulation.disk.SimulatedFileSystem.Operation;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.store.MarkedBatches;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What commits and remnants leave in the directory, and what a log holds open. */
class LogFilesTests {

    private final DamagedLog rig = new DamagedLog();
    private final ModelledLog log = rig.log;

    LogFilesTests() throws IOException {}

    /** A change of this sum means that stored logs can no longer be read, and so needs a new format. */
    @Test
    void theBytesOfTheFormatStayAsTheyAre() {
        CRC32C sum = new CRC32C();
        for (StoredFile file : rig.files) {
            sum.update(String.valueOf(file.path.getFileName()).getBytes(StandardCharsets.UTF_8));
            sum.update(file.bytes);
        }

        assertThat(sum.getValue()).isEqualTo(2_506_981_255L);
    }

    @Test
    void aSnapshotThatItsOwnCommitDropsOrReplacesLeavesNoFile() throws IOException, InterruptedException {
        log.changes().append(1).snapshot().and(new LogChange.SnapshotDropped(15)).append(1).snapshot().snapshot()
                .commit();

        assertThat(log.files(".snapshot")).hasSize(3);
        log.requireWhole();
        log.requirePurged();
    }

    @Test
    void aMarkNeedsNoSnapshot() throws IOException {
        log.table.commit(List.of(new LogChange.Marked(5, new Mark(50, 500))));
        log.open();

        assertThat(log.table.load().marks()).containsEntry(5L, new Mark(50, 500));
    }

    @Test
    void changesTellWhichSnapshotsAreLeft() {
        NavigableSet<Long> snapshots = new TreeSet<>(Set.of(3L, 8L, 9L));

        new LogChange.Truncated(8).applyTo(snapshots);
        assertThat(snapshots).containsExactly(3L, 8L);
        new LogChange.Replaced(log.freshSnapshot(20), new Mark(0, 0)).applyTo(snapshots);
        assertThat(snapshots).containsExactly(20L);
    }

    @Test
    void e3AStateThatShrinksKeepsNothingOfItsNotes() throws IOException, InterruptedException {
        log.changes().and(new LogChange.ErasureBegun(14, MarkedBatches.of(999, 9_000))).commit();
        assertThat(MarkedBatches.below(log.directory)).contains(999);

        log.changes().and(new LogChange.ErasuresDropped(14, 15)).commit();

        assertThat(log.directory.resolve("state-a")).hasSize(4_096);
        log.requirePurged();
        log.open();
        log.requireWhole();
    }

    @Test
    void aCheckOfSoundFilesAndASecondStopWriteNoState() throws IOException, InterruptedException {
        log.table.close();
        log.open();
        StoredFile state = new StoredFile(log.directory.resolve("state-a"));

        assertThat(log.table.checkOtherFiles().lostSnapshots()).isEmpty();
        log.table.close();

        assertThat(state.isChanged()).isFalse();
    }

    @Test
    void aCheckOfTheOtherFilesRemovesWhatWasCut() throws IOException, InterruptedException {
        log.changes().and(new LogChange.Cut(8)).commit();

        assertThat(log.table.checkOtherFiles().lostSnapshots()).isEmpty();

        log.requirePurged();
    }

    @Test
    void noFileStaysOpenOnceItIsReplacedCutOrChecked() throws IOException, InterruptedException {
        log.requireWhole();
        log.rewrite(2, 8, 14);
        log.rewriteSnapshot(3);
        log.requireWhole();
        log.changes().and(new LogChange.Cut(8)).commit();
        rig.segment(0).putBack();
        rig.segment(1).putBack();
        assertThat(log.table.checkOtherFiles().lostSnapshots()).isEmpty();
        log.changes().truncate(12).commit();

        log.table.close();

        assertThat(rig.disk.openChannels()).isZero();
    }

    @Test
    void aStartThatFailsLeavesNoFileOpen() throws IOException {
        log.table.close();
        for (int steps = 0;; steps++) {
            rig.disk.failAfter(steps);
            try {
                log.open();
                assertThat(steps).isPositive();
                return;
            } catch (IOException _) {
                assertThat(rig.disk.openChannels()).as("after %d steps", steps).isZero();
            }
        }
    }

    @Test
    void noCallKeepsOtherThreadsOut() throws Exception {
        log.requireWhole();
        log.table.close();

        FutureTask<LogReader.Loaded> load = new FutureTask<>(log.table::load);
        Thread.ofPlatform().daemon().start(load);

        assertThat(load.get(30, TimeUnit.SECONDS).last()).isEqualTo(14);
    }

    @Test
    void aRewriteBringsNoCutRecordBack() throws IOException, InterruptedException {
        log.changes().and(new LogChange.Cut(8)).commit();
        log.purge();

        log.table.rewrite(log.fresh(2, 8));

        log.requirePurged();
    }

    @Test
    void s2NoUpkeepFollowsAFailedState() throws IOException {
        Files.write(log.directory.resolve("state-a"), new byte[4_096]);
        rig.disk.fail(Operation.SYNC, 0, new SeededRandom(1));
        assertThatThrownBy(log.table::checkOtherFiles).isInstanceOf(IOException.class);

        assertThatThrownBy(log.table::purge).hasMessageContaining("takes no more changes");
    }

    @ParameterizedTest
    @CsvSource({"true,8", "false,15"})
    void k13ADamagedFileSaysWhichInstancesItHadAndWhichErasuresItLacks(boolean hasNote, long firstLacked)
            throws IOException, InterruptedException {
        if (!hasNote) {
            log.changes().and(new LogChange.ErasuresDropped(0, 9)).commit();
        }
        rig.segment(1).cutTo(rig.segment(1).records.get(3).start() + 1);

        log.table.rewriteDamaged(new Range(7, 7));

        try (SegmentedCopy remnant = SegmentedCopy.open(log.remnants.getFirst())) {
            LogReader.Loaded loaded = remnant.load();
            assertThat(new Range(loaded.first(), loaded.last())).isEqualTo(new Range(7, 12));
            assertThat(loaded.erasures()).containsOnlyKeys(firstLacked);
            assertThat(loaded.logId()).isEqualTo(log.model.log());
        }
        assertThat(SegmentedLog.identityIn(log.remnants.getFirst())).isEqualTo(ModelledLog.IDENTITY);
    }

    @Test
    void aFileWithoutASoundRecordLacksEveryErasure() throws IOException, InterruptedException {
        rig.segment(1).cutTo(StoredFile.HEADER_BYTES + 1);

        log.table.rewriteDamaged(new Range(7, 7));

        try (SegmentedCopy remnant = SegmentedCopy.open(log.remnants.getFirst())) {
            assertThat(remnant.load().erasures()).containsOnlyKeys(7L);
        }
        assertThat(log.table.check(7).what()).startsWith("no file in ");
    }

    @Test
    void filesWithoutAStateTellTheirRangeAndTheirLog() throws IOException, InterruptedException {
        log.changes().and(new LogChange.Cut(8)).commit();
        log.purge();
        log.table.close();
        Files.delete(log.directory.resolve("state-a"));
        Files.delete(log.directory.resolve("state-b"));

        Content withSegments = ModelledLog.contentOf(log.directory);
        for (Path segment : log.segments()) {
            Files.delete(segment);
        }
        Content withSnapshots = ModelledLog.contentOf(log.directory);

        assertThat(List.of(withSegments.first(), withSegments.last())).containsExactly(9L, 14L);
        assertThat(List.of(withSnapshots.first(), withSnapshots.last())).containsExactly(9L, 8L);
        assertThat(withSnapshots.log()).isEqualTo(log.model.log());
    }

    @Test
    void filesWithoutAStateAreOfTheLogOfTheirNewestSegment() throws IOException {
        LogId earlier = log.model.log();
        log.changes().inLog(8).append(1).commit();
        log.table.close();
        Files.delete(log.directory.resolve("state-a"));
        Files.delete(log.directory.resolve("state-b"));

        assertThat(ModelledLog.contentOf(log.directory).log()).isEqualTo(log.model.log()).isNotEqualTo(earlier);
    }

    @Test
    void aNewLogIsDurableAndKnowsWhoseItIs() throws IOException {
        for (int seed = 0; seed < 4; seed++) {
            Path volume = StoreFiles.createDirectories(rig.disk.getPath("/new-" + seed));
            SegmentedLog.create(volume.resolve("log"), ModelledLog.IDENTITY);
            StoreFiles.syncDirectory(volume);

            rig.disk.cutPower(volume, new SeededRandom(seed));

            assertThat(SegmentedLog.identityIn(volume.resolve("log"))).isEqualTo(ModelledLog.IDENTITY);
        }
    }

    @Test
    void aStrayThatWasDeletedStaysAwayAfterAPowerCut() throws IOException, InterruptedException {
        log.rewrite(2);
        for (int seed = 0; seed < 6; seed++) {
            rig.segment(0).putBack();
            StoreFiles.syncTree(log.directory);
            log.table.sortOutStrays();

            rig.disk.cutPower(log.directory, new SeededRandom(seed));

            log.requirePurged();
            log.open();
        }
    }

    @Test
    void aCopyIsWholeAlthoughTheTableOfItsLastSegmentFailedOnce() throws IOException, InterruptedException {
        rig.disk.fail(Operation.WRITE, 0, new SeededRandom(1));

        assertThat(ModelledLog.contentOf(log.copy(1))).isEqualTo(log.model);

        log.append(1);
        log.open();
        log.requireWhole();
    }

    @Test
    void aCopyAndItsCheckReachALastSegmentOfOneInstance() throws IOException {
        log.changes().inLog(8).append(1).commit();
        assertThat(ModelledLog.contentOf(log.copy(1))).isEqualTo(log.model);
        log.table.close();
        new StoredFile(log.segments().getLast()).flip(100);

        try (SegmentedCopy copy = SegmentedCopy.open(log.directory)) {
            assertThatThrownBy(() -> copy.requireWhole(InstanceRanges.NONE, _ -> true))
                    .hasMessageContaining(log.segments().getLast() + " is damaged");
        }
    }

    @Test
    void aCheckFindsThatAnOpenFileIsMissingAndAReadFindsItOnceItIsBack() throws IOException, InterruptedException {
        log.requireWhole();
        Files.delete(rig.segment(1).path);
        assertThat(log.table.check(7).what()).isEqualTo(rig.segment(1).path + " is missing");

        rig.segment(1).putBack();

        log.requireWhole();
    }

    @Test
    void aReplacedSnapshotThatComesBackIsDeleted() throws IOException, InterruptedException {
        log.rewriteSnapshot(3);
        for (StoredFile file : rig.files.stream().filter(StoredFile::isSnapshot).toList()) {
            file.putBack();
        }

        log.purge();

        assertThat(log.remnants).isEmpty();
    }
}
