package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mockStatic;

import io.synod.file.StoreFiles;
import io.synod.node.learner.record.LogRecords;
import io.synod.storage.CommitMarks;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreDirectory;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start notices durable commits that are gone, also after their files have lost every trace of them. */
class LostCommitsTests {

    @TempDir
    private Path data;

    @Test
    void aGapIsRefusedAndTheCommitThatAStartHasSeenIsRemembered() throws IOException {
        Files.createDirectories(data.resolve("store.forming/left"));
        try (StoreDirectory opened = StoreDirectory.open(data, TableRig.IDENTITY, RocksLogTable::make)) {
            try (TableRig rig = new TableRig(data.resolve("store"))) {
                rig.appendFile(1);
                rig.append(1);
                rig.append(1);
            }
            CommitMarks marks = CommitMarks.below(opened.engine(), opened.identity().tag());
            opened.requireNoGap(3, marks);
            assertThatThrownBy(() -> opened.requireNoGap(5, marks)).hasMessageContaining("commit 4 was durable");
            assertThat(opened.reached(marks)).isEqualTo(4);

            StoreRig.forgetSync(data);
            Files.delete(StoreRig.file(data, ".log"));
            assertThat(opened.reached(CommitMarks.below(opened.engine(), opened.identity().tag()))).isEqualTo(4);
        }
    }

    @Test
    void theMarkOfTheSyncedCommitHasADurableNameAndIsDurableAfterAStop() throws IOException {
        new TableRig(data.resolve("store")).close();
        StoreRig.forgetSync(data);
        try (var files = mockStatic(StoreFiles.class, CALLS_REAL_METHODS)) {
            try (TableRig rig = new TableRig(data.resolve("store"))) {
                files.verify(() -> StoreFiles.syncParent(data.resolve("store/synced")));
                rig.append(1);
                files.clearInvocations();
                rig.table.settle();
            }
            files.verify(() -> StoreFiles.sync(any(FileDescriptor.class)));
        }
    }

    @Test
    void anEngineThatHasForgottenTheEndOfTheLogIsRefused() throws Exception {
        try (TableRig rig = new TableRig(data.resolve("store"))) {
            rig.appendFile(3);
        }
        requireRefusedWithout(3, data);
    }

    /** Takes the last instance from a closed store, and leaves all its commits. */
    static void requireRefusedWithout(long last, Path data) throws Exception {
        Path directory = data.resolve("store/engine");
        try (RocksEngine engine = RocksEngine.open(directory, TableRig.IDENTITY,
                "log".getBytes(StandardCharsets.US_ASCII), "snapshots".getBytes(StandardCharsets.US_ASCII))) {
            engine.db().delete(engine.family(RocksLogTable.LOG), LogRecords.number(last));
        }
        try (LogTable table = RocksLogTable.openToRead(directory, TableRig.IDENTITY)) {
            assertThatIOException().isThrownBy(table::load).withMessageContaining("was durable up to " + last);
        }
    }
}
