package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;

/** A purge leaves no former record in a file, and begins no compaction that could fail and stop the engine. */
class FilePurgeTests {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("orders", RoleType.LEARNER, 0, new StorageId(1, 2), new CommitTag(3, 4));

    private RocksEngine engine;
    private ColumnFamilyHandle family;
    private FilePurge purge;

    @BeforeEach
    void open(@TempDir Path store) throws Exception {
        byte[] name = {'l'};
        RocksEngine.make(store.resolve("engine"), IDENTITY, name);
        engine = RocksEngine.open(store.resolve("engine"), IDENTITY, name);
        family = engine.family(1);
        purge = engine.purge();
        purge.add(family, new Range(1, 3), FilePurgeTests::record);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private static byte[] record(long instance) {
        return ("<value " + instance + ">").getBytes(StandardCharsets.US_ASCII);
    }

    private void requireRefusedWithoutRoomThenRun(Executable step) throws Throwable {
        List<FileSpan> before = FileSpan.of(engine.db(), family);
        // This much is left to commits, so files can be moved but not rewritten.
        purge.measureRoomBy(() -> 16 << 20);
        assertThatIOException().isThrownBy(step::execute).withMessageContaining("bytes free");
        assertThat(FileSpan.of(engine.db(), family)).isEqualTo(before);

        purge.measureRoomBy(() -> Long.MAX_VALUE);
        step.execute();
        assertThat(purge.finish()).isPositive();
    }

    private String files() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : EngineFiles.files(engine.directory(), ".sst")) {
            all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        return all.toString();
    }

    @Test
    void aReplacementNeedsRoomAndReportsTheKeptKeysThatItHasNotFound() throws Throwable {
        ReentrantLock commits = new ReentrantLock();
        requireRefusedWithoutRoomThenRun(() -> assertThat(
                purge.replace(family, new TreeSet<>(List.of(2L, 8L, 9L)), _ -> record(0), commits, at -> at != 8))
                .containsExactly(9L));

        assertThat(commits.isLocked()).isFalse();
        assertThat(files()).contains("<value 1>", "<value 0>", "<value 3>").doesNotContain("<value 2>");
    }

    @Test
    void aDeletionNeedsRoomAndSparesTheFirstKeptRecord() throws Throwable {
        requireRefusedWithoutRoomThenRun(() -> purge.deleteBelow(family, 2));

        assertThat(engine.db().get(family, FileSpan.key(1))).isNull();
        assertThat(files()).contains("<value 2>").doesNotContain("<value 1>");
    }

    @Test
    void aPatchThatACrashHasLeftIsMergedWhenThereIsRoom() throws Throwable {
        try (SortedFiles.Patch patch = engine.sortedFiles().patch()) {
            patch.put(FileSpan.key(2), record(0));
            patch.finish();
            patch.addTo(engine.db(), family);
        }
        requireRefusedWithoutRoomThenRun(() -> purge.merge(family));

        assertThat(files()).contains("<value 0>").doesNotContain("<value 2>");
    }

    @Test
    void smallFilesAreJoinedWhenThereIsRoom() throws Throwable {
        for (long at = 4; at <= 4 + FileSpan.SMALL_FILES_MIN; at++) {
            purge.add(family, new Range(at, at), FilePurgeTests::record);
        }
        requireRefusedWithoutRoomThenRun(() -> purge.merge(family));

        assertThat(FileSpan.of(engine.db(), family)).hasSize(1);
    }

    @Test
    void aDamagedFileGetsNoPatch() throws IOException {
        Path file = EngineFiles.files(engine.directory(), ".sst").getLast();
        Files.writeString(file, "damage", StandardOpenOption.WRITE);
        List<FileSpan> before = FileSpan.of(engine.db(), family);

        assertThatIOException().isThrownBy(() -> replace(2)).withMessageContaining("cannot read " + file);
        assertThat(FileSpan.of(engine.db(), family)).isEqualTo(before);
    }

    @Test
    void aRecordThatIsOnlyInTheMemtableIsReplacedToo() throws Exception {
        engine.db().put(family, FileSpan.key(4), record(4));

        assertThat(replace(4)).isEmpty();
        assertThat(engine.db().get(family, FileSpan.key(4))).isEqualTo(record(0));
    }

    @Test
    void twoFlushedFilesThatShareOnlyOneKeyAreMerged() throws Exception {
        engine.db().put(family, FileSpan.key(6), record(6));
        engine.db().put(family, FileSpan.key(7), record(7));
        engine.flush();
        engine.db().put(family, FileSpan.key(5), record(5));
        engine.db().put(family, FileSpan.key(6), record(0));
        engine.flush();

        purge.merge(family);
        var _ = purge.finish();

        assertThat(files()).contains("<value 0>").doesNotContain("<value 6>");
    }

    @Test
    void nothingIsAddedWithoutRoom() {
        purge.measureRoomBy(() -> 16 << 20);

        assertThatIOException().isThrownBy(() -> purge.add(family, new Range(4, 4), FilePurgeTests::record));
    }

    private List<Long> replace(long instance) throws Exception {
        return purge.replace(family, new TreeSet<>(List.of(instance)), _ -> record(0), new ReentrantLock(), _ -> true);
    }
}
