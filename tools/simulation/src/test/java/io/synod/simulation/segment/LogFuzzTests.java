package io.synod.simulation.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.segment.SegmentedLog;
import io.synod.simulation.random.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Gives the parsers of states and of names what no store has written. {@link LogDamageTests} does so for segments. */
class LogFuzzTests {

    @Test
    void aStateWithASoundChecksumIsReadOrRefusedByName() throws IOException {
        ModelledLog log = new DamagedLog().log;
        StoredFile state = new StoredFile(log.directory.resolve("state-a"));
        Files.delete(log.directory.resolve("state-b"));
        SeededRandom random = new SeededRandom(1);
        int refused = 0;
        for (int turn = 0; turn < 600; turn++) {
            ByteBuffer bytes = ByteBuffer.wrap(state.bytes.clone());
            int length = bytes.getInt(Integer.BYTES);
            bytes.putInt(random.pick(8, random.between(8, length), length - 4 * random.between(0, 40)),
                    random.pick(0, 1, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, random.nextInt()));
            length = random.chance(0.2) ? random.between(0, length) : length;
            CRC32C crc = new CRC32C();
            crc.update(bytes.putInt(Integer.BYTES, length).array(), Integer.BYTES, Integer.BYTES + length);
            Files.write(state.path, bytes.putInt(0, (int) crc.getValue()).array());
            try {
                assertThat(SegmentedLog.identityIn(log.directory)).isNotNull();
            } catch (IOException e) {
                assertThat(e).hasMessageContaining(state.path.toString());
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 550);
    }

    @Test
    void noNameOfAnotherFileChangesTheLog() throws IOException, InterruptedException {
        SeededRandom random = new SeededRandom(1);
        for (int turn = 0; turn < 10; turn++) {
            ModelledLog log = new DamagedLog().log;
            for (int count = 0; count < 12; count++) {
                Files.write(log.directory.resolve(String.join("-",
                        random.pick("0".repeat(19), "0".repeat(18) + "1", "0" + "9".repeat(18), "9".repeat(19), "1"),
                        random.pick("0", "007", "9".repeat(18), "9".repeat(19), "", "٣", "5"),
                        random.pick("f".repeat(16), "8".repeat(16), "F".repeat(16), "7"))
                        + random.pick(".segment", ".segment", ".snapshot", ".segment~")), new byte[count * 10]);
            }
            Path foreign = Files.writeString(log.directory.resolve("lost+found"), "kept");
            for (int start = 0; start < 2; start++) {
                log.open();
                log.requireWhole();
                log.append(1);
            }
            assertThat(Files.exists(foreign)).isTrue();
        }
    }
}
