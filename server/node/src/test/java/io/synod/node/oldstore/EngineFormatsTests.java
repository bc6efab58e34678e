package io.synod.node.oldstore;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.LogId;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.storage.CommitTag;
import io.synod.storage.EngineFiles;
import io.synod.storage.EngineVersion;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** {@code SamplesIT} runs the other versions of RocksDB themselves. */
class EngineFormatsTests {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("orders", RoleType.LEARNER, 4, new StorageId(1, 2), new CommitTag(3, 4));

    @TempDir
    private Path store;

    private Path written(boolean isPortable) throws IOException, RocksDBException {
        try (OldStoreWriter writer = new OldStoreWriter(store, IDENTITY, new LogId(7), isPortable)) {
            writer.flush();
        }
        return store.resolve("engine");
    }

    @Test
    void aFileOfAnEarlyReleaseOpensAndIsKeptFromOlderVersions() throws IOException, RocksDBException {
        assertThatThrownBy(new EngineFormats(new EngineVersion(10, 10), written(false))::requireKnown)
                .isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll(".sst", "has RocksDB 10.10", "rocksdbjni 11.8 or later");
        OldLearnerStore.open(store).close();
    }

    @Test
    void aFailureIsDamageOnlyIfNoLaterVersionWroteTheFiles() throws IOException, RocksDBException {
        Path engine = written(true);
        new EngineFormats(new EngineVersion(7, 9), engine).requireKnown();
        for (Path sorted : EngineFiles.files(engine, ".sst")) {
            Files.write(sorted, new byte[(int) Files.size(sorted)]);
        }
        assertThatThrownBy(() -> OldLearnerStore.open(store)).isInstanceOf(IOException.class)
                .hasMessageContaining(".sst");

        Files.writeString(engine.resolve("OPTIONS-000999"), "rocksdb_version=99.1.0");

        assertThatThrownBy(() -> OldLearnerStore.open(store)).isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll("RocksDB 99.1 wrote", "keep the store", "rocksdbjni 99.1 or later");
    }
}
