package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDBException;

class SortedFilesTests {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("orders", RoleType.LEARNER, 0, new StorageId(1, 2), new CommitTag(3, 4));
    private static final int RECORDS = 256;
    private static final int RECORD_BYTES = 8 << 10;

    /** The size of the file at each sync of a step. */
    private final List<Long> syncedSizes = new ArrayList<>();
    private final SortedFiles.Opener counting = (file, options) -> {
        syncedSizes.add(Files.size(file));
        return FileChannel.open(file, options);
    };

    @TempDir
    private Path store;

    private void addAndReadBack(WriteSteps steps, boolean isUrgent, SortedFiles.Opener opener)
            throws IOException, RocksDBException {
        Path directory = store.resolve("engine");
        RocksEngine.make(directory, IDENTITY);
        try (RocksEngine engine = RocksEngine.open(directory, IDENTITY);
                DBOptions options = new DBOptions();
                ColumnFamilyOptions family = new ColumnFamilyOptions();
                SortedFiles files = new SortedFiles(directory, options,
                        family.setCompressionType(CompressionType.NO_COMPRESSION), steps, opener)) {
            files.add(engine.db(), engine.family(0), writer -> {
                for (int i = 0; i < RECORDS; i++) {
                    writer.put(ByteBuffer.allocateDirect(Integer.BYTES).putInt(0, i),
                            ByteBuffer.allocateDirect(RECORD_BYTES).put(0, (byte) i));
                }
            }, isUrgent);
            for (int i = 0; i < RECORDS; i++) {
                assertThat(engine.db().get(ByteBuffer.allocate(Integer.BYTES).putInt(i).array()))
                        .hasSize(RECORD_BYTES).startsWith((byte) i);
            }
        }
    }

    @Test
    void eachSyncFindsLittleToWrite() throws IOException, RocksDBException {
        addAndReadBack(WriteSteps.SMALL, false, counting);

        assertThat(syncedSizes).hasSize(16);
        for (int step = 1; step < syncedSizes.size(); step++) {
            assertThat(syncedSizes.get(step) - syncedSizes.get(step - 1)).isBetween(0L, 2 * WriteSteps.SMALL.bytes());
        }
        assertThat(syncedSizes.getLast()).isGreaterThan(RECORDS * RECORD_BYTES - 2 * WriteSteps.SMALL.bytes());
    }

    @Test
    void anUrgentFileIsSyncedOnlyAtItsEnd() throws IOException, RocksDBException {
        addAndReadBack(WriteSteps.SMALL, true, counting);
        assertThat(syncedSizes).isEmpty();
    }

    @Test
    void largeStepsAreNotAwaited() throws IOException, RocksDBException {
        addAndReadBack(WriteSteps.LARGE, false, counting);
        assertThat(syncedSizes).isEmpty();
    }

    @Test
    void aProcessThatCanOpenNoFurtherFileStillAddsTheFile() throws IOException, RocksDBException {
        addAndReadBack(WriteSteps.SMALL, false, (file, _) -> {
            throw new FileSystemException(file.toString(), null, "Too many open files");
        });
    }

    @Test
    void aFailedSyncFailsTheFileAndLeavesNoneOfItsValues() {
        assertThatThrownBy(() -> addAndReadBack(WriteSteps.SMALL, false, (file, options) -> {
            FileChannel closed = FileChannel.open(file, options);
            closed.close();
            return closed;
        })).isInstanceOf(ClosedChannelException.class);
        assertThat(store.resolve("sorted.forming")).doesNotExist();
    }
}
