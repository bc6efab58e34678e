package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.backup.FileSum;
import io.synod.node.learner.call.Backups;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.Availability;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.repair.StoreInspection;
import io.synod.node.learner.segment.LogCopy;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.membership.Continuation;
import io.synod.response.BackupManifest;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.InOrder;

/** A learner offers a backup only of a log that it trusts, and with no erased value. */
@Timeout(60)
class BackupOffersTests {

    private final DeliveredLog log = mock();
    private final CheckpointStore checkpoints = mock();
    private final StoreInspection inspection = mock();
    private final Availability availability = Logs.inMemory(2, 1).availability();
    private StoreRig rig;
    private StoreCopies copies;
    private Backups backups;

    @BeforeEach
    void open(@TempDir Path data) throws Exception {
        try (StoreRig earlier = StoreRig.openQuick(data, StoreRig.ALL)) {
            earlier.append(6, TableRig.BLOCK);
            earlier.settle();
        }
        rig = StoreRig.openQuick(data, StoreRig.ALL);
        when(log.availability()).thenReturn(availability);
        when(log.logId()).thenReturn(StoreRig.LOG);
        when(log.last()).thenReturn(6L);
        when(log.erasedThrough()).thenReturn(6L);
        when(log.continuedAfter(6)).thenReturn(new Continuation(StoreRig.LOG, 6));
        when(log.await(any(), anyLong(), any())).then(call -> call.<BooleanSupplier>getArgument(0).getAsBoolean());
        copies = new StoreCopies(data, 0, Scheduler.SYSTEM);
        copies.open();
        backups = new Backups(new Backups.Owner("test", 0), copies, log, rig.store, checkpoints, inspection,
                Scheduler.SYSTEM);
    }

    @AfterEach
    void close() {
        copies.close();
        rig.close();
    }

    @Test
    void aCopyIsHealedAndSummedAndGivesOnlyItsOwnFilesUntilItIsReleased() throws Exception {
        BackupManifest manifest = backups.take("one", false);

        verify(inspection).awaitRepairs();
        verify(checkpoints).linkForBackup(any(), anyLong());
        assertThat(manifest.files()).isNotEmpty().allSatisfy(file -> assertThat(file.sha256())
                .isEqualTo(FileSum.of(Objects.requireNonNull(backups.file("one", file.path()))).sha256()));
        assertThat(backups.file("one", copies.directory().resolve("store/log/synced").toString())).isNull();
        Path file = backups.file("one", manifest.files().getFirst().path());
        backups.release("one");
        assertThat(file).doesNotExist();
    }

    @Test
    void e3NoCopyIsMadeDuringAnErasure() {
        when(log.erasedThrough()).thenReturn(5L);

        assertThatThrownBy(() -> backups.take("one", true)).hasMessageContaining("carrying out an erasure");
    }

    @Test
    void aCopyWithHolesGoesOnlyToACallerThatHeedsThem() throws Exception {
        try (var check = mockStatic(CopyCheck.class)) {
            check.when(() -> CopyCheck.read(any(), any()))
                    .thenReturn(new CopyCheck.Held(StoreRig.LOG, 1, 6, InstanceRanges.of(2, 2)));

            assertThat(backups.take("one", true).holes()).isEqualTo("2");
            assertThatThrownBy(() -> backups.take("one", false)).hasMessageContaining("stored cannot be read");
            assertThat(backups.file("one", "store/" + StoreDirectory.IDENTITY)).isNull();
        }
    }

    @Test
    void aDamagedFileIsFoundByTheNextCopyOrWhenItIsFetched() throws Exception {
        // The first copy ends the segment.
        var _ = backups.take("one", false);
        Path file = StoreRig.file(copies.directory(), ".segment");
        Files.setLastModifiedTime(file, FileTime.fromMillis(10_000));
        assertThat(isChosenForTheNextCheck(file)).isTrue();
        assertThat(isChosenForTheNextCheck(file)).isFalse();
        var _ = backups.take("another", false);
        TableRig.flip(file, Files.size(file) / 2, 0);
        Files.setLastModifiedTime(file, FileTime.fromMillis(10_000));

        assertThatThrownBy(() -> backups.file("one", "store/log/" + file.getFileName()))
                .hasMessageContaining("stored cannot be read");
        assertThatThrownBy(() -> backups.take("one", false)).hasMessageContaining("stored cannot be read");
        verify(inspection).checkSoon();
        verify(inspection).checkAll();
        assertThat(isChosenForTheNextCheck(file)).isTrue();
    }

    private boolean isChosenForTheNextCheck(Path file) throws InterruptedException {
        AtomicBoolean isChosen = new AtomicBoolean();
        try (var check = mockStatic(CopyCheck.class)) {
            check.when(() -> CopyCheck.read(any(), any())).then(call -> {
                Path inCopy = call.<Path>getArgument(0).resolve(copies.directory().relativize(file));
                isChosen.set(call.<LogCopy.Choice>getArgument(1).includes(inCopy));
                return new CopyCheck.Held(StoreRig.LOG, 1, 6, InstanceRanges.NONE);
            });
            var _ = backups.take("one", false);
        }
        return isChosen.get();
    }

    @Test
    void aLogInDoubtIsNotCopied() {
        availability.stop("a hash differs", true);

        assertThatThrownBy(() -> backups.take("one", true)).hasMessageContaining("may be wrong");
    }

    @Test
    void aCheckReadsAllAndWaitsForTheHealing() throws Exception {
        backups.check();

        InOrder order = inOrder(inspection);
        order.verify(inspection).checkAll();
        order.verify(inspection).awaitRepairs();
    }

    @Test
    void aFailedCopyIsDeletedBeforeTheStoreIsCheckedAndBeforeTheRefusal() throws Exception {
        var _ = backups.take("one", false);
        Path file = backups.file("one", "store/" + StoreDirectory.IDENTITY);
        doAnswer(_ -> assertThat(file).doesNotExist()).when(inspection).checkAll();
        try (var check = mockStatic(CopyCheck.class)) {
            check.when(() -> CopyCheck.read(any(), any())).thenThrow(new IOException("a bit flipped"));

            assertThatThrownBy(() -> backups.take("one", false)).hasMessageContaining("a bit flipped");
            assertThat(file).doesNotExist();
        }
    }

    @Test
    void onlyALargeCopyWithoutANameGoesUnchecked() throws Exception {
        try (var check = mockStatic(CopyCheck.class)) {
            check.when(() -> CopyCheck.read(any(), any())).thenThrow(new IOException("a bit flipped"));
            check.when(() -> CopyCheck.holesIn(any())).thenReturn(InstanceRanges.NONE);
            assertThatThrownBy(() -> backups.take("", false)).hasMessageContaining("a bit flipped");

            doAnswer(call -> {
                try (var sparse = new RandomAccessFile(call.<Path>getArgument(0).resolve("large").toFile(), "rw")) {
                    sparse.setLength(Backups.UNNAMED_READ_BYTES_MAX);
                }
                return null;
            }).when(checkpoints).linkForBackup(any(), anyLong());
            assertThat(backups.take("", false).files()).isNotEmpty();
            assertThatThrownBy(() -> backups.take("one", false)).hasMessageContaining("a bit flipped");
        }
    }
}
