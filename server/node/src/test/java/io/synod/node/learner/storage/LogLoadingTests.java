package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogReader;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
        opened = LearnerStart.open(data, TableRig.IDENTITY);
        rig = new TableRig(data.resolve("store"));
        rig.append(6);
    }

    @AfterEach
    void close() {
        rig.close();
        opened.close();
    }

    private LogReader.Loaded load(@Nullable Continuation former) throws IOException {
        Remnants remnants = new Remnants(data, TableRig.IDENTITY, new KnownDamage(() -> {}), () -> {});
        return new LogLoading(data, opened, rig.table, remnants).load(former);
    }

    /** Returns the contents that a step says it has left, which the next start must find too. */
    private LogReader.Loaded durable(LogReader.Loaded left) throws IOException {
        rig.restart();
        assertThat(rig.loaded).isEqualTo(left);
        return left;
    }

    private void cutAtASnapshot(long instance) throws IOException {
        rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(instance), TableRig.MARK));
        rig.commit(new LogChange.Cut(instance));
    }

    @Test
    void onlyTheNotesOfErasuresAfterTheLastInstanceAreDropped() throws IOException {
        Bytes batch = Bytes.ofUtf8("erasures");
        rig.commit(new LogChange.ErasureBegun(6, batch), new LogChange.ErasureBegun(7, batch));
        rig.restart();

        assertThat(durable(load(null)).erasures()).containsOnlyKeys(6L);
    }

    @Test
    void onlyDamageAfterTheSnapshotShortensTheLog() throws IOException {
        cutAtASnapshot(3);
        rig.flip(rig.marker(3));
        rig.restart();
        assertThat(load(null)).isEqualTo(rig.loaded);

        rig.flip(rig.marker(6));
        rig.restart();
        assertThat(durable(load(null)).last()).isEqualTo(5);
    }

    @Test
    void aCutLogWithoutASnapshotBeginsAgainAndItsRemnantHasItsInstances() throws IOException {
        cutAtASnapshot(3);
        rig.commit(new LogChange.SnapshotDropped(3));
        rig.restart();

        assertThat(durable(load(null)).last()).isZero();
        try (CopyReader remnant =
                CopyReader.open(StoreCopies.remnantsIn(data).getFirst(), StoreRig.LOG, null)) {
            assertThat(remnant.read(new Range(1, 6), Long.MAX_VALUE).instances()).isEqualTo(rig.instances(4, 6));
        }
    }

    @Test
    void aNewLogSetsAsideTheInstancesThatItDoesNotTakeOver() throws IOException {
        rig.restart();

        var left = load(new Continuation(StoreRig.LOG, 4));

        assertThat(durable(left).last()).isEqualTo(4);
        assertThat(FileSearch.holding(rig.directory, rig.marker(5))).isEmpty();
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

        var _ = load(former);

        assertThat(new KeptErasures(data, StoreRig.LOG, former, 6, 0).inherited(9))
                .containsExactly(new LogEntry.Erasure(stream, LogPosition.atStartOf(7)));
    }

    @Test
    void aNewLogCannotBeginBeforeTheOldestSnapshot() throws IOException {
        cutAtASnapshot(3);
        rig.restart();

        assertThatThrownBy(() -> load(new Continuation(StoreRig.LOG, 2)))
                .hasMessageContaining("goes back to instance 3");
        assertThat(durable(rig.loaded).last()).isEqualTo(6);
    }
}
