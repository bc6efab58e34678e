package io.synod.simulation.store;

import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.acceptor.wal.DamagedLogException;
import io.synod.node.acceptor.wal.WriteAheadLog;
import io.synod.simulation.node.CheckedAcceptorStore;
import io.synod.simulation.random.SeededRandom;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever a segment has, also under a right checksum, a start or a read gives an answer or names damage. */
@Tag("slow")
class SegmentFuzzTests {

    private static final int ROUNDS = 3_000;
    private static final int SEGMENT_AT = 16;
    private static final int CHECKSUM_AT = 28;
    private static final int LENGTH_AT = 32;

    @Test
    void noBytesMakeTheParserThrowAnythingElse() throws IOException, InterruptedException {
        ScriptedLife life = new ScriptedLife(true);
        life.live().close();
        List<Path> files = life.logFiles();
        Map<Path, byte[]> sound = new HashMap<>();
        for (Path file : files) {
            sound.put(file, CheckedAcceptorStore.read(file));
        }
        SeededRandom random = new SeededRandom(1);
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Path victim = random.oneOf(files);
            for (Path file : files) {
                byte[] bytes = sound.getOrDefault(file, new byte[0]).clone();
                Files.write(file, file.equals(victim) ? mutated(bytes, random) : bytes);
            }
            try (WriteAheadLog log = life.start()) {
                var _ = log.read(1, Integer.MAX_VALUE);
                log.purge(() -> {});
            } catch (StoreUnusableException e) {
                assertThat(e).as("round %d", round).hasCauseInstanceOf(DamagedLogException.class);
                refused++;
            } catch (DamagedLogException e) {
                assertThat(e).hasMessageContaining("has lost the batch");
            }
            for (Path file : life.logFiles()) {
                Files.delete(file);
            }
        }
        assertThat(refused).isBetween(ROUNDS / 10, ROUNDS * 9 / 10);
    }

    private static byte[] mutated(byte[] segment, SeededRandom random) {
        ByteBuffer bytes = ByteBuffer.wrap(segment);
        int block = random.between(0, bytes.limit() / BLOCK_BYTES - 1) * BLOCK_BYTES;
        while (bytes.getLong(block) != bytes.getLong(0)) {
            block -= BLOCK_BYTES;
        }
        for (int left = random.between(1, 3); left > 0; left--) {
            int at = block + LENGTH_AT + random.between(0, random.pick(32, 160, 500));
            if (random.nextBoolean()) {
                bytes.put(at, (byte) random.nextInt());
            } else {
                bytes.putInt(at, random.pick(0, -1, 1, Integer.MAX_VALUE, Integer.MIN_VALUE, random.between(0, 9_999)));
            }
        }
        int length = bytes.getInt(block + LENGTH_AT);
        if (length >= LENGTH_AT && length <= bytes.limit() - block) {
            CRC32C checksum = new CRC32C();
            checksum.update(bytes.slice(block + LENGTH_AT, length - LENGTH_AT));
            bytes.putInt(block + CHECKSUM_AT,
                    (int) checksum.getValue() ^ Long.hashCode(bytes.getLong(block + SEGMENT_AT)));
        }
        return segment;
    }
}
