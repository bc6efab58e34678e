package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

class ManifestRecordsTests {

    @Test
    @Tag("slow")
    void rocksDbReadsAnAppendedRecordWhereverABlockEnds(@TempDir Path directory) throws Exception {
        NativeCode.load(null);
        try (Options options = new Options().setCreateIfMissing(true)) {
            RocksDB.open(options, directory.toString()).close();
            Path manifest = EngineFiles.manifest(directory);
            byte[] original = Files.readAllBytes(manifest);
            for (int left = 0; left < 20; left++) {
                ByteArrayOutputStream records = new ByteArrayOutputStream();
                records.writeBytes(original);
                EngineFiles.appendRecord(records, lastSequence((32 << 10) - original.length - 7 - left, 1));
                EngineFiles.appendRecord(records, lastSequence(70_000, 2 + left));
                Files.write(manifest, records.toByteArray());

                assertThat(EngineFiles.soundBytes(manifest)).isEqualTo(records.size());
                try (RocksDB db = RocksDB.openReadOnly(options, directory.toString())) {
                    assertThat(db.getLatestSequenceNumber()).isEqualTo(2L + left);
                }
            }
        }
    }

    /** Returns an edit of any length, which sets the last sequence number again and again. */
    private static byte[] lastSequence(int bytes, int number) {
        ByteBuffer edit = ByteBuffer.allocate(bytes);
        if (bytes % 2 == 1) {
            edit.put(new byte[] {4, -1, 1});
        }
        while (edit.hasRemaining()) {
            edit.put((byte) 4).put((byte) number);
        }
        return edit.array();
    }
}
