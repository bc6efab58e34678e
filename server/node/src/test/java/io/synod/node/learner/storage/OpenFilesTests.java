package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.node.learner.record.LogRecords;
import io.synod.node.problem.ProblemException;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** A learner's store opens its SST files when they are read. */
class OpenFilesTests {

    private static final StoreIdentity IDENTITY = StoreRig.identity("test", 0);
    private static final byte[] FAMILY = {'l'};
    private static final int FILES = 60;

    private static RocksEngine open(Path directory) throws IOException {
        return RocksEngine.open(directory, IDENTITY, FAMILY);
    }

    private static List<Path> sortedFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
        }
    }

    @Test
    void aStartReadsFewFilesAndStillNoticesThatOneIsShortOrMissing(@TempDir Path store) throws Exception {
        Path directory = store.resolve("engine");
        RocksEngine.make(directory, IDENTITY, FAMILY);
        try (RocksEngine engine = open(directory)) {
            for (long instance = 1; instance <= FILES; instance++) {
                ByteBuffer key = ByteBuffer.allocateDirect(Long.BYTES).putLong(0, instance);
                engine.addSorted(engine.family(1), writer -> writer.put(key, ByteBuffer.allocateDirect(9)), true);
            }
        }
        try (RocksEngine engine = open(directory)) {
            String memory = "rocksdb.estimate-table-readers-mem";
            long atTheStart = engine.db().getLongProperty(engine.family(1), memory);
            for (long instance = 1; instance <= FILES; instance++) {
                assertThat(engine.db().get(engine.family(1), LogRecords.number(instance))).hasSize(9);
            }
            assertThat(engine.db().getLongProperty(engine.family(1), memory)).isGreaterThan(2 * atTheStart);
        }

        Path file = sortedFiles(directory).get(FILES / 2);
        Files.write(file, new byte[100]);
        assertThatThrownBy(() -> open(directory).close()).hasMessageContaining(file.getFileName().toString());
        Files.delete(file);
        assertThatThrownBy(() -> open(directory).close()).hasMessageContaining(file.getFileName().toString());
    }

    @Test
    void aReadThatCannotOpenAFileReportsNoDamage() throws IOException {
        String state = "While open a file for random read: /data/000014.sst: Too many open files";
        LogTable table = mock(LogTable.class);
        when(table.read(1)).thenThrow(RocksEngine.failed("cannot be read",
                new RocksDBException(state, new Status(Status.Code.IOError, Status.SubCode.None, state))));
        KnownDamage damage = new KnownDamage(() -> {});
        StoredRecords records = new StoredRecords(damage);
        records.open(table);
        records.committed(List.of(), 1);

        assertThatThrownBy(() -> records.read(1)).isInstanceOf(ProblemException.class).hasMessageContaining(state);
        assertThat(damage.get()).isNull();
    }
}
