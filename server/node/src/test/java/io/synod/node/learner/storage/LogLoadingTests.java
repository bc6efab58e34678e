package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.RecordWindow;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** K11: a start drops exactly what it cannot use, and keeps the instances among that elsewhere. */
class LogLoadingTests {

    @TempDir
    private Path data;
    private StoreDirectory opened;
    private TableRig rig;

    @BeforeEach
    void open() throws IOException {
        opened = StoreDirectory.open(data, TableRig.IDENTITY, RocksLogTable::make);
        rig = new TableRig(data.resolve("store"));
        rig.append(6);
    }

    @AfterEach
    void close() {
        rig.close();
        opened.close();
    }

    /** Returns the contents that a step says it has left, which the next start must find too. */
    private LogTable.Loaded durable(LogTable.Loaded left) throws IOException {
        rig.restart();
        assertThat(rig.loaded).isEqualTo(left);
        return left;
    }

    private void cutAtASnapshot(long instance) throws IOException {
        rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(instance), TableRig.MARK));
        rig.commit(new LogChange.Cut(instance));
        rig.table.settle();
    }

    @Test
    void onlyTheNotesOfErasuresAfterTheLastInstanceAreDropped() throws IOException {
        Bytes batch = Bytes.ofUtf8("erasures");
        rig.commit(new LogChange.ErasureBegun(6, batch), new LogChange.ErasureBegun(7, batch));
        rig.restart();

        assertThat(durable(LogLoading.withoutEarlyNotes(rig.table, rig.loaded)).erasures()).containsOnlyKeys(6L);
    }

    @Test
    void onlyDamageAfterTheSnapshotShortensTheLog() throws IOException {
        cutAtASnapshot(3);
        rig.flip(rig.marker(3));
        rig.restart();
        assertThat(LogLoading.rewound(data, opened, rig.table, rig.loaded)).isEqualTo(rig.loaded);

        rig.flip(rig.marker(6));
        rig.restart();
        assertThat(durable(LogLoading.rewound(data, opened, rig.table, rig.loaded)).last()).isEqualTo(5);
    }

    @Test
    void aCutLogWithoutASnapshotBeginsAgainAndItsRemnantHasItsInstances() throws IOException {
        cutAtASnapshot(3);
        rig.commit(new LogChange.SnapshotDropped(3));
        rig.restart();

        assertThat(durable(LogLoading.rewound(data, opened, rig.table, rig.loaded)).last()).isZero();
        try (CopyReader remnant =
                CopyReader.open(StoreCopies.remnantsIn(data).getFirst(), LogEngine.ROCKS, StoreRig.LOG, null)) {
            assertThat(remnant.read(new Range(1, 6), Long.MAX_VALUE).instances()).isEqualTo(rig.instances(4, 6));
        }
    }

    @Test
    void aNewLogSetsAsideTheInstancesAndDroppedFilesThatItDoesNotTakeOver() throws IOException {
        Path kept = Files.createDirectories(data.resolve("store/dropped/1-4-1"));
        Files.createDirectories(data.resolve("store/dropped/4-5-1"));
        rig.restart();

        var left = LogLoading.truncated(data, opened, rig.table, rig.loaded, new Continuation(StoreRig.LOG, 4));

        assertThat(rig.table.droppedFiles()).extracting(DroppedFiles.Folder::path).containsExactly(kept);
        assertThat(data.resolve("set-aside-4-5-1")).exists();
        assertThat(durable(left).last()).isEqualTo(4);
        assertThat(FileSearch.holding(rig.engine, rig.marker(5))).isEmpty();
        assertThat(FileSearch.holding(data, rig.marker(5))).isNotEmpty();
    }

    @Test
    void aNewLogInheritsTheErasuresOfTheInstancesThatItCutsOff() throws IOException {
        Bytes stream = Bytes.ofUtf8("ann");
        Bytes batch = new EntryWriter(0).erasure(new LogEntry.Erasure(stream, LogPosition.atStartOf(7))).take();
        RecordWindow window = new RecordWindow(7, 1, 1);
        window.append(new Delivered(7, batch, List.of()), 0);
        rig.commit(new LogChange.Appended(window, 7, StoreRig.LOG));
        rig.restart();
        Continuation former = new Continuation(StoreRig.LOG, 6);

        var _ = LogLoading.truncated(data, opened, rig.table, rig.loaded, former);

        assertThat(new KeptErasures(data, StoreRig.LOG, former, 6, 0).inherited(9))
                .containsExactly(new LogEntry.Erasure(stream, LogPosition.atStartOf(7)));
    }

    @Test
    void aNewLogCannotBeginBeforeTheOldestSnapshot() throws IOException {
        cutAtASnapshot(3);
        rig.restart();

        assertThatThrownBy(
                () -> LogLoading.truncated(data, opened, rig.table, rig.loaded, new Continuation(StoreRig.LOG, 2)))
                .hasMessageContaining("goes back to instance 3");
        assertThat(durable(rig.loaded).last()).isEqualTo(6);
    }
}
