package io.synod.node.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.checkpoint.CheckpointFiles;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.Levels;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class CopyCheckTests {

    @TempDir
    private Path directory;

    private Path copy() {
        return directory.resolve("copy");
    }

    @BeforeEach
    void copyAStore() throws IOException {
        try (StoreRig rig = StoreRig.open(directory.resolve("original"))) {
            rig.append(100, 1_000);
            new CheckpointStore(copy().resolve(CheckpointStore.DIRECTORY), 2, () -> StoreRig.LOG, () -> Long.MAX_VALUE,
                    () -> Levels.OLDEST, () -> Long.MAX_VALUE,
                    () -> 1_000, null).put("books", rig.snapshot(), new ByteArrayInputStream(new byte[10_000]));
            rig.settle();
            rig.store.copyTo(copy().resolve("store"));
        }
    }

    @Test
    void aWholeCopySaysWhatItHoldsAndStaysAsItIs() throws IOException {
        List<String> before = listing();
        assertThat(CopyCheck.read(copy()))
                .isEqualTo(new CopyCheck.Held(StoreRig.LOG, 1, 100, InstanceRanges.NONE));
        assertThat(listing()).isEqualTo(before);
    }

    @Test
    void aFlippedBitInTheMiddleOfTheLogIsFound() throws IOException {
        Path file = StoreRig.file(copy(), ".segment");
        StoreRig.flipBit(file, Files.size(file) / 2);
        assertThatThrownBy(() -> CopyCheck.read(copy())).isInstanceOf(IOException.class)
                .hasMessageContaining(file.getFileName().toString());
    }

    @Test
    void aMissingFileIsFound() throws IOException {
        Path file = StoreRig.file(copy(), ".segment");
        Files.delete(file);

        assertThatThrownBy(() -> CopyCheck.read(copy())).isInstanceOf(IOException.class)
                .hasMessageContaining("no file has instances 1 to 100");
    }

    @Test
    void aFlippedBitInAnApplicationsCheckpointIsFound() throws IOException {
        Path file = CheckpointFiles.in(copy().resolve(CheckpointStore.DIRECTORY)).getFirst();
        StoreRig.flipBit(file, Files.size(file) - 100);
        assertThatThrownBy(() -> CopyCheck.read(copy())).hasMessage(file + " is damaged");
    }

    private List<String> listing() throws IOException {
        try (Stream<Path> files = Files.walk(copy())) {
            return files.map(file -> file + " " + file.toFile().length() + " " + file.toFile().lastModified()).sorted()
                    .toList();
        }
    }
}
