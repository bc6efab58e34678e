package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.segment.LogChange;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.protocol.membership.Continuation;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** K11, E3: a copy gives only instances of the learner's log, and says which erasures they may lack. */
class CopyReaderTests {

    private static final LogId NEXT_LOG = new LogId(0xBEEF);

    @TempDir
    private Path data;
    private Path remnant;
    private List<Delivered> written;

    /** Leaves a remnant with the instances 3 to 8, snapshots at 2, 5 and 6, and an unfinished erasure at 6. */
    @BeforeEach
    void write() throws Exception {
        remnant = data.resolve("remnant-1");
        try (TableRig rig = new TableRig(remnant.resolve("store"))) {
            rig.append(8);
            for (int at : List.of(2, 5, 6)) {
                rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(at), TableRig.MARK));
            }
            rig.commit(new LogChange.Cut(2), new LogChange.ErasureBegun(6, Bytes.ofUtf8("erasures")));
            rig.table.purge();
            written = rig.instances(3, 8);
        }
        Files.write(remnant.resolve("store").resolve(StoreDirectory.IDENTITY), TableRig.IDENTITY.toLines());
    }

    private static CopyReader open(Path directory) throws IOException {
        return CopyReader.open(directory, StoreRig.LOG, null);
    }

    @Test
    void anUnfinishedErasureIsCarriedOutNeitherInAPartNorInASnapshot() throws IOException {
        try (CopyReader copy = open(remnant)) {
            assertThat(copy.read(new Range(1, 8), Long.MAX_VALUE)).isEqualTo(new LogPart(written, 5));
            assertThat(copy.snapshotToBeginAt()).isEqualTo(TableRig.snapshot(5));
        }
    }

    @Test
    void anErasureBehindTheLastInstanceOfARemnantLeavesItsNewestSnapshot() throws Exception {
        Path other = data.resolve("remnant-2");
        try (TableRig rig = new TableRig(other.resolve("store"))) {
            rig.append(8);
            rig.commit(new LogChange.SnapshotTaken(TableRig.snapshot(5), TableRig.MARK));
            rig.commit(new LogChange.ErasureBegun(8, Bytes.ofUtf8("erasures")));
            rig.commit(new LogChange.Truncated(6));
        }
        Files.write(other.resolve("store").resolve(StoreDirectory.IDENTITY), TableRig.IDENTITY.toLines());

        try (CopyReader copy = open(other)) {
            assertThatCode(copy::snapshotToBeginAt).doesNotThrowAnyException();
            assertThat(copy.snapshotToBeginAt()).isEqualTo(TableRig.snapshot(5));
        }
    }

    @Test
    void aRemnantWithoutAStateDelaysAllItsErasuresUntilItIsDeleted() throws IOException {
        Files.delete(remnant.resolve("store/log/state-a"));
        Files.delete(remnant.resolve("store/log/state-b"));
        Files.delete(remnant.resolve("store").resolve(StoreDirectory.IDENTITY));
        Files.createDirectories(data.resolve("remnant.partial/left"));
        AtomicInteger changes = new AtomicInteger();
        try (StoreCopies copies = new StoreCopies(data, 0, Scheduler.SYSTEM)) {
            copies.openRemnants(CopyReaderTests::open);
            assertThat(copies.inRemnants()).isEqualTo(InstanceRanges.of(3, 8));
            assertThat(copies.erasedThrough(6, changes::incrementAndGet)).isEqualTo(2);
            CopyReader copy = copies.remnants().getFirst();
            assertThat(copy.snapshotToBeginAt()).isEqualTo(TableRig.snapshot(2));

            copies.retire(copy);

            assertThat(data).isEmptyDirectory();
            assertThat(changes).hasValue(1);
            assertThat(copies.erasedThrough(6, changes::incrementAndGet)).isEqualTo(Long.MAX_VALUE);
            assertThatThrownBy(() -> copy.read(3)).isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void instancesThatANewLogDoesNotTakeOverAreNeitherGivenNorDeleted() throws IOException {
        try (StoreCopies copies = new StoreCopies(data, 0, Scheduler.SYSTEM)) {
            Continuation former = new Continuation(StoreRig.LOG, 4);
            copies.openRemnants(path -> CopyReader.open(path, NEXT_LOG, former));
            CopyReader copy = copies.remnants().getFirst();
            assertThat(copy.read(4)).isEqualTo(written.get(1));
            assertThat(copy.read(5)).isNull();
            assertThat(copy.snapshotToBeginAt()).isEqualTo(TableRig.snapshot(2));

            copies.retire(copy);
        }
        try (CopyReader aside = open(data.resolve("set-aside-remnant-1"))) {
            assertThat(aside.read(8)).isEqualTo(written.getLast());
        }
    }

    @Test
    void aCopyOfAnotherLogOrOfADoubtedLogIsRefused() throws IOException {
        assertThatThrownBy(() -> CopyReader.open(remnant, NEXT_LOG, null))
                .hasMessageContaining("it has log " + StoreRig.LOG);
        Files.createFile(remnant.resolve("store/doubted"));
        assertThatThrownBy(() -> open(remnant)).hasMessageContaining("its log may be wrong");
    }

    @Test
    void aReadThatEndsInAHoleFindsAllOfItAndNoMore() throws IOException {
        for (String marker : List.of("<value 5>", "<value 6>", "<value 7>")) {
            Path file = FileSearch.holding(remnant, marker).getFirst();
            TableRig.flip(file, TableRig.offsetOf(file, marker), 0);
        }
        try (CopyReader copy = open(remnant)) {
            assertThat(copy.read(new Range(5, 7), Long.MAX_VALUE).instances()).isEmpty();
            assertThat(copy.holding().holes()).isEqualTo(InstanceRanges.of(5, 7));
            assertThat(copy.read(4)).isEqualTo(written.get(1));
        }
    }
}
