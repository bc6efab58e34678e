package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.backup.FileSum;
import io.synod.node.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckedFilesTests {

    @Test
    void noFlippedBitMakesAFilePassForCheckedWithAnotherSum(@TempDir Path directory) throws IOException {
        Path store = Files.createDirectory(directory.resolve("store"));
        Path file = store.resolve(CheckedFiles.FILE);
        CheckedFiles checked = new CheckedFiles(store);
        var written = Map.of("store/log/7.segment", new CheckedFiles.Checked(new FileSum(12, "a1".repeat(32)), 34));
        checked.write(written);
        assertThat(FileKind.of(directory, file)).isEqualTo(FileKind.CHECKED_FILES);
        assertThat(checked.read()).isEqualTo(written);

        byte[] whole = Files.readAllBytes(file);
        for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            Files.write(file, flipped);
            assertThat(checked.read()).as("bit %d", bit).isIn(Map.of(), written);
        }
    }
}
