package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallVolumeTests {

    private static final long MEGABYTE = 1 << 20;

    /** An acceptor allocates tens of megabytes at once when it begins a new file of its write-ahead log. */
    @Test
    void fillingLeavesItsRoomAlthoughAnotherWriterTookMuchAfterTheMeasurement(@TempDir Path directory) {
        assumeTrue(SmallVolume.isPossible(), "this process may mount no volume");
        Path disk = directory.resolve("disk");
        try (SmallVolume volume = SmallVolume.mount(disk, 64 * MEGABYTE)) {
            long room = disk.toFile().getUsableSpace();

            volume.fill(room + 16 * MEGABYTE, 8 * MEGABYTE);

            assertThat(disk.toFile().getUsableSpace()).isBetween(7 * MEGABYTE, 9 * MEGABYTE);
            volume.free();
            assertThat(disk.toFile().getUsableSpace()).isGreaterThan(room - MEGABYTE);
        }
    }
}
