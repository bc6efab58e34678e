package io.synod.system.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompressionType;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

class TracesTests {

    @Test
    void aTextIsFoundWhereverAChecksumInterruptsIt(@TempDir Path directory) throws IOException {
        String text = "secret";
        Path file = directory.resolve("1.segment");
        for (int cut = 1; cut < text.length(); cut++) {
            Files.writeString(file, text.substring(0, cut) + "1234" + text.substring(cut));

            assertThat(Traces.of(text, directory)).containsExactly(file);
            assertThat(Traces.of("sector", directory)).isEmpty();
        }
    }

    @Test
    void aTextIsFoundInACompressedFile(@TempDir Path directory) throws IOException, RocksDBException {
        String text = "secret-".repeat(100);
        Path file = directory.resolve("000001.sst");
        RocksDB.loadLibrary();
        try (Options options = new Options().setCompressionType(CompressionType.SNAPPY_COMPRESSION);
                EnvOptions environment = new EnvOptions();
                SstFileWriter writer = new SstFileWriter(environment, options)) {
            writer.open(file.toString());
            writer.put(new byte[] {1}, text.getBytes(ISO_8859_1));
            writer.finish();
        }

        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain(text);
        assertThat(Traces.of(text, directory)).containsExactly(file);
        assertThat(Traces.of("another text", directory)).isEmpty();
    }
}
