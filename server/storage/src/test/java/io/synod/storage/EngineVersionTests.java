package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** {@code SamplesIT} runs the other versions of RocksDB themselves. */
class EngineVersionTests {

    @Test
    void anIndexWritesOnlyWhatTheOldestVersionReads(@TempDir Path engine) throws IOException, RocksDBException {
        NativeCode.load(null);
        try (Options options = new Options().setCreateIfMissing(true)
                .setTableFormatConfig(EngineVersion.portableTables())) {
            RocksDB.open(options, engine.toString()).close();
        }

        assertThat(EngineFiles.files(engine, "")).filteredOn(file -> file.toString().contains("OPTIONS-")).isNotEmpty()
                .allSatisfy(file -> assertThat(file).content().contains("format_version=5", "uniform_cv_threshold=-1"));
    }

    @Test
    void aVersionBeforeTheOldestIsRefused() {
        new EngineVersion(7, 9).requireSupported();
        new EngineVersion(8, 0).requireSupported();
        assertThatThrownBy(new EngineVersion(7, 8)::requireSupported).hasMessageContaining("needs 7.9 or later");
    }
}
