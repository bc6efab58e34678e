package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** {@code SamplesIT} runs the other versions of RocksDB themselves. */
class EngineVersionTests {

    private static final StoreIdentity IDENTITY =
            new StoreIdentity("orders", RoleType.LEARNER, 4, new StorageId(1, 2), new CommitTag(3, 4));

    private Path engine;

    @BeforeEach
    void makeAnEngineWithASortedFile(@TempDir Path store) throws IOException {
        engine = store.resolve("engine");
        RocksEngine.make(engine, IDENTITY);
        open();
    }

    private void open() throws IOException {
        RocksEngine.open(engine, IDENTITY).close();
    }

    private List<Path> options() throws IOException {
        try (Stream<Path> files = Files.list(engine)) {
            return files.filter(file -> file.getFileName().toString().startsWith("OPTIONS")).toList();
        }
    }

    @Test
    void anEngineWritesOnlyWhatTheOldestVersionReads() throws IOException {
        assertThat(options()).isNotEmpty().allSatisfy(
                file -> assertThat(file).content().contains("format_version=5", "uniform_cv_threshold=-1"));
        new EngineVersion(7, 9).requireKnownFormats(engine);
    }

    @Test
    void aFileOfAnEarlierReleaseOpensAndIsKeptFromOlderVersions() throws IOException, RocksDBException {
        try (Options usual = new Options(); RocksDB db = RocksDB.open(usual, engine.toString())) {
            db.put(RocksEngine.IDENTITY, db.get(RocksEngine.IDENTITY));
            db.compactRange();
        }

        assertThatThrownBy(() -> new EngineVersion(10, 10).requireKnownFormats(engine))
                .isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll(".sst", "has RocksDB 10.10", "rocksdbjni 11.8 or later");
        open();
    }

    @Test
    void aFailureIsDamageOnlyIfNoLaterVersionWroteTheFiles() throws IOException {
        for (Path sorted : EngineFiles.files(engine, ".sst")) {
            Files.write(sorted, new byte[(int) Files.size(sorted)]);
        }
        assertThatThrownBy(this::open).isInstanceOf(IOException.class).hasMessageContaining(".sst");

        for (Path file : options()) {
            Files.writeString(file, Files.readString(file).replaceFirst("rocksdb_version=\\d+\\.\\d+",
                    "rocksdb_version=99.1"));
        }
        assertThatThrownBy(this::open).isInstanceOf(StoreUnusableException.class)
                .hasMessageContainingAll("RocksDB 99.1 wrote", "keep the store", "rocksdbjni 99.1 or later");
    }

    @Test
    void aVersionBeforeTheOldestIsRefused() {
        new EngineVersion(7, 9).requireSupported();
        new EngineVersion(8, 0).requireSupported();
        assertThatThrownBy(new EngineVersion(7, 8)::requireSupported).hasMessageContaining("needs 7.9 or later");
    }
}
