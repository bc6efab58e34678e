package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.output.LearnerSnapshot;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.learner.record.RecordWindow;
import io.synod.node.learner.segment.LogChange;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each change of a commit reaches exactly the records that it names, and outlasts a restart. */
class LogChangesTests {

    @TempDir
    private Path store;

    /** Opens a table with five instances, and a snapshot at each. */
    private TableRig filled() throws IOException {
        TableRig rig = new TableRig(store);
        for (int instance = 1; instance <= 5; instance++) {
            rig.append(1);
            rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(instance), TableRig.MARK));
        }
        return rig;
    }

    @Test
    void aTruncationKeepsItsLastInstanceAndNothingAfterIt() throws IOException {
        try (TableRig rig = filled()) {
            rig.truncate(3);
            rig.restart();

            assertThat(rig.loaded.logId()).isEqualTo(StoreRig.LOG);
            assertThat(rig.loaded.last()).isEqualTo(3);
            assertThat(rig.loaded.snapshots()).containsOnlyKeys(1L, 2L, 3L);
            assertThat(rig.loaded.marks().lastKey()).isEqualTo(3);
            rig.requireRecords(1, 3);
            assertThat(rig.table.read(4)).isEmpty();
            assertThat(rig.table.readSnapshot(4)).isEmpty();
        }
    }

    @Test
    void aSnapshotOfAPeerLeavesNoEarlierRecordAndNamesTheLog() throws IOException {
        try (TableRig rig = filled()) {
            LearnerSnapshot taken = new LearnerSnapshot(6, new LogId(7), Bytes.ofUtf8("state"));
            rig.commit(new LogChange.Replaced(taken, TableRig.MARK));
            assertThat(rig.table.read(5)).isEmpty();
            assertThat(rig.table.readSnapshot(5)).isEmpty();
            rig.restart();

            assertThat(rig.loaded.logId()).isEqualTo(taken.logId());
            assertThat(rig.loaded.first()).isEqualTo(7);
            assertThat(rig.loaded.marks()).containsOnlyKeys(6L);
            assertThat(LogRecords.snapshot(6, rig.table.readSnapshot(6))).isEqualTo(taken);
        }
    }

    @Test
    void aRewriteBringsBackNeitherACutInstanceNorADroppedSnapshot() throws Exception {
        try (TableRig rig = filled()) {
            rig.commit(new LogChange.Cut(2), new LogChange.SnapshotDropped(3));
            rig.word = "rewritten";

            rig.table.rewrite(rig.instances(1, 5));
            rig.table.rewrite(TableRig.snapshot(3));

            rig.requireRecords(3, 5);
            assertThat(FileSearch.holding(rig.directory, rig.marker(2))).isEmpty();
            assertThat(rig.table.readSnapshot(3)).isEmpty();
        }
    }

    @Test
    void aBeginningThatIsTakenBackIsKeptAndCanBeRewritten() throws Exception {
        try (TableRig rig = filled()) {
            rig.commit(new LogChange.Cut(4));
            rig.table.insert(rig.instances(3, 4));
            rig.commit(new LogChange.Prepended(3, 5, TableRig.MARK));
            rig.word = "rewritten";
            rig.table.rewrite(rig.instances(3, 5));
            rig.restart();

            assertThat(rig.loaded.first()).isEqualTo(3);
            assertThat(rig.loaded.marks()).containsOnlyKeys(2L, 4L, 5L);
            rig.requireRecords(3, 5);
        }
    }

    @Test
    void theNoteOfAnErasureStaysUntilItIsDropped() throws IOException {
        try (TableRig rig = filled()) {
            Bytes batch = Bytes.ofUtf8("erasures");
            rig.commit(new LogChange.ErasureBegun(2, batch), new LogChange.ErasureBegun(3, batch));
            rig.commit(new LogChange.ErasuresDropped(2, 3));
            rig.restart();

            assertThat(rig.loaded.erasures()).isEqualTo(Map.of(3L, batch));
        }
    }

    @Test
    void aRewriteReachesASnapshotOfAPeerButNotTheInstancesThatItHasReplaced() throws Exception {
        try (TableRig rig = filled()) {
            rig.skipTo(6);
            LearnerSnapshot erased = new LearnerSnapshot(6, StoreRig.LOG, Bytes.ofUtf8("erased"));

            rig.table.rewrite(erased);
            rig.table.rewrite(rig.instances(5, 5));

            assertThat(LogRecords.snapshot(6, rig.table.readSnapshot(6))).isEqualTo(erased);
            assertThat(rig.table.read(5)).isEmpty();
        }
    }

    @Test
    void aLogThatEndsWithAHoleKeepsItsEnd() throws IOException {
        try (TableRig rig = new TableRig(store)) {
            rig.skipTo(6);
            rig.commit(new LogChange.Prepended(3, 7, TableRig.MARK));
            rig.restart();
            assertThat(rig.loaded.last()).isEqualTo(6);

            rig.truncate(4);
            rig.restart();
            assertThat(rig.loaded.last()).isEqualTo(4);
        }
    }

    @Test
    void anInstanceThatIsCommittedWithAnEarlierBeginningIsNotTakenForAHole() throws IOException {
        try (TableRig rig = new TableRig(store)) {
            rig.skipTo(6);
            RecordWindow window = new RecordWindow(7, 1, 1);
            window.append(rig.instances(7, 7).getFirst(), 0);

            rig.commit(new LogChange.Appended(window, 7, StoreRig.LOG), new LogChange.Prepended(3, 7, TableRig.MARK));

            rig.requireRecords(7, 7);
        }
    }
}
