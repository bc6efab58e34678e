package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A torn record is told from a damaged one, after which RocksDB would delete the SST files that it has forgotten. */
class EngineFilesTests {

    private static final int RECORD_BYTES = 7 + 20;

    @TempDir
    private Path engine;

    @BeforeEach
    void nameTheManifest() throws IOException {
        Files.writeString(engine.resolve("CURRENT"), "MANIFEST-000001\n");
    }

    /** Returns three whole records in RocksDB's format. */
    private static byte[] records() {
        byte[] typeAndPayload = new byte[21];
        Arrays.fill(typeAndPayload, (byte) 1);
        CRC32C crc = new CRC32C();
        crc.update(typeAndPayload);
        ByteBuffer all = ByteBuffer.allocate(3 * RECORD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        while (all.hasRemaining()) {
            all.putInt(Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8).putShort((short) 20)
                    .put(typeAndPayload);
        }
        return all.array();
    }

    private static byte[] flipped(int offset) {
        byte[] bytes = records();
        bytes[offset] ^= 0x40;
        return bytes;
    }

    private void check(byte[] manifest, byte[] log) throws IOException {
        Files.write(engine.resolve("MANIFEST-000001"), manifest);
        Files.write(engine.resolve("000002.log"), log);
        EngineFiles.requireOpenable(engine);
    }

    @Test
    void aFlipBeforeTheLastRecordOfTheManifestIsNamed() {
        for (int offset = 0; offset < 2 * RECORD_BYTES; offset++) {
            byte[] manifest = flipped(offset);
            assertThatIOException().isThrownBy(() -> check(manifest, records())).withMessageEndingWith(
                    "MANIFEST-000001 is damaged in the record at offset " + (offset - offset % RECORD_BYTES));
        }
    }

    @Test
    void aLastRecordMayBeTornButNotHaveAWrongLength() throws IOException {
        for (int length = 2 * RECORD_BYTES; length <= 3 * RECORD_BYTES; length++) {
            byte[] torn = Arrays.copyOf(records(), length);
            check(torn, torn);
            check(Arrays.copyOf(torn, 200), torn);
        }
        assertThatIOException().isThrownBy(() -> check(flipped(2 * RECORD_BYTES + 4), records()));
    }

    @Test
    void inAWriteAheadLogOnlyATypeOnWhichRocksDbWouldHangIsRefused() throws IOException {
        check(records(), flipped(RECORD_BYTES + 10));

        assertThatIOException().isThrownBy(() -> check(records(), flipped(RECORD_BYTES + 6)))
                .withMessageContaining("000002.log is damaged");
    }
}
