package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.synod.learner.output.Delivered;
import io.synod.learner.setup.StoreDamage;
import io.synod.node.learner.segment.LogChange;
import io.synod.node.learner.segment.LogCopy;
import io.synod.node.learner.segment.LogTable;
import io.synod.node.learner.segment.SegmentedCopy;
import io.synod.node.policy.retention.RetainedLog;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.entry.EntryWriter;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hole is known for as long as its instances cannot be read, and only what is lacking is filled or dropped. */
@Timeout(60)
class StoreRepairTests {

    private final KnownDamage damage = new KnownDamage(() -> {});
    private final StoredRecords records = new StoredRecords(damage);
    private final List<LogChange> handed = new ArrayList<>();
    private TableRig rig;
    private StoreRepair repair;

    /** Opens a table with the instances 5 to 9, and snapshots at 4 and 7. */
    @BeforeEach
    void open(@TempDir Path data) throws IOException {
        rig = new TableRig(data.resolve("store"));
        rig.skipTo(4);
        rig.append(5);
        rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(7), TableRig.MARK));
        RetainedLog kept = new RetainedLog(StoreRig.ALL, 5, 9,
                new TreeMap<>(Map.of(4L, TableRig.MARK, 7L, TableRig.MARK)), new TreeMap<>(Map.of(4L, 1, 7L, 1)));
        records.open(rig.table);
        records.begin(kept, Set.of(4L, 7L));
        StoreWork work = new StoreWork(records, this::hand, new CompletableFuture<>(), Scheduler.SYSTEM);
        repair = new StoreRepair(work, damage, kept::extent);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Stands in for the store's thread, and commits only when someone waits for that. */
    private void hand(LogChange change) {
        handed.add(change);
        if (change instanceof LogChange.Awaited) {
            assertThatCode(() -> rig.commit(handed.toArray(LogChange[]::new))).doesNotThrowAnyException();
            for (LogChange one : handed) {
                if (one instanceof LogChange.Prepended prepended && prepended.end() == records.first()) {
                    records.first(prepended.first());
                }
            }
            records.committed(handed, rig.last);
            handed.clear();
        }
    }

    @Test
    void aCheckCorrectsTheHolesAndOnlyThoseAreFilled() throws Exception {
        rig.flip(rig.marker(8));
        damage.found(InstanceRanges.of(4, 6), "a passing error");
        assertThat(repair.unexamined()).isEqualTo(InstanceRanges.of(5, 6));
        assertThat(repair.lacksSnapshot()).isFalse();

        assertThat(repair.check(5).unreadable().contains(8)).isTrue();
        assertThat(repair.unexamined()).isEqualTo(InstanceRanges.NONE);
        assertThat(repair.lacksSnapshot()).isTrue();
        assertThat(repair.rewriteDamagedFiles()).isEqualTo(InstanceRanges.of(8, 8));
        assertThat(rig.table.read(8)).isEmpty();

        assertThat(repair.insert(rig.instances(7, 8))).isFalse();
        assertThat(repair.insert(rig.instances(8, 8))).isTrue();
        assertThat(damage.get()).isNull();
        rig.requireRecords(5, 9);
    }

    @Test
    void anErasureGetsAnInstanceOrItsDamagedBytesLeaveTheLog() throws Exception {
        rig.flip(rig.marker(8));

        assertThat(repair.readOrDrop(7)).isEqualTo(rig.instances(7, 7).getFirst());
        assertThat(repair.readOrDrop(8)).isNull();
        assertThat(FileSearch.holding(rig.directory, rig.marker(8))).isEmpty();
    }

    /** A start and a scrub both scan a segment, and so learn only the places of its sound records. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasureAlsoDropsTheDamagedBytesThatAScanHasPassed(boolean isFilledAfterwards) throws Exception {
        rig.flip(rig.marker(6));
        rig.restart();
        if (isFilledAfterwards) {
            var _ = rig.appendFile(1);
            rig.append(1);
            rig.restart();
        }
        records.open(rig.table);

        assertThat(repair.readOrDrop(6)).isNull();
        assertThat(FileSearch.holding(rig.directory, rig.marker(6))).isEmpty();
    }

    @Test
    void aRemnantAnswersForTheDamagedEndOfItsSegment() throws Exception {
        rig.flip(rig.marker(9));

        assertThat(repair.readOrDrop(9)).isNull();

        try (LogCopy remnant = SegmentedCopy.open(rig.remnants.getFirst())) {
            assertThat(remnant.load().last()).isEqualTo(9);
        }
    }

    @Test
    void theLogGrowsBackwardsOnlyByAdjoiningInstancesAndKnownHoles() throws Exception {
        assertThat(repair.insert(rig.instances(2, 3))).isFalse();
        assertThat(repair.prependHole(new Range(2, 3))).isFalse();

        assertThat(repair.insert(rig.instances(3, 4))).isTrue();
        assertThat(repair.prependHole(new Range(1, 2))).isTrue();

        rig.requireRecords(3, 9);
        assertThat(damage.holes()).isEqualTo(InstanceRanges.of(1, 2));
        records.first(2);
        assertThat(damage.holes()).isEqualTo(InstanceRanges.of(2, 2));
    }

    @Test
    void onlyADamagedSnapshotIsDroppedAndANewOneIsDue() throws Exception {
        rig.flip("<snapshot 7>");
        damage.doubtSnapshots(true);
        assertThat(repair.isSnapshotDoubted()).isTrue();

        var _ = repair.checkOtherFiles();

        assertThat(records.snapshots()).containsExactly(4L);
        assertThat(repair.lacksSnapshot()).isTrue();
        assertThat(repair.isSnapshotDoubted()).isFalse();
    }

    @Test
    void aHoleStaysWhileItsSoundRecordMakesNoSense() throws Exception {
        LogTable table = mock(LogTable.class, delegatesTo(rig.table));
        doReturn(new byte[0]).when(table).read(6);
        doReturn(new byte[1]).when(table).read(7);
        records.open(table);
        damage.found(InstanceRanges.of(5, 7), "a read has failed");

        var _ = repair.check(5);

        assertThat(damage.get()).isEqualTo(new StoreDamage(6, 7, "a read has failed"));
        assertThat(repair.unexamined()).isEqualTo(InstanceRanges.NONE);
    }

    @Test
    void earlierInstancesAreAsOldAsTheirFirstTimestamp() throws Exception {
        Delivered stamped = new Delivered(4, new EntryWriter(64).timestamp(7_000).take(), List.of());

        assertThat(repair.insert(List.of(new Delivered(3, StoreRig.batch(3, 1), List.of()), stamped))).isTrue();

        rig.restart();
        assertThat(rig.loaded.marks().firstEntry().getValue().timeMillis()).isEqualTo(7_000);
    }

    @Test
    void aCommitThatIsUnderWayDeletesNoInstanceThatIsPutBack() throws Exception {
        handed.add(new LogChange.Cut(4));

        assertThat(repair.insert(rig.instances(3, 4))).isTrue();
        rig.requireRecords(3, 9);
    }

    @Test
    void aSnapshotThatRetentionIsDroppingIsNotDamaged() throws Exception {
        rig.commit(new LogChange.SnapshotDropped(4));
        handed.add(new LogChange.SnapshotDropped(4));

        var _ = repair.checkOtherFiles();
        assertThat(repair.droppedSnapshots()).isZero();
    }
}
