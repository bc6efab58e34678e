package io.synod.learner.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Delivered;
import io.synod.runtime.StoreUnusableException;
import io.synod.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A flipped bit in the files of a learner's store is never taken for the beginning or the end of the log. */
class DamagedStoreTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path directory;

    private final List<Delivered> written = new ArrayList<>();
    private int refusedStarts;
    private int refusedReads;

    @Test
    void aFlippedBitRefusesTheStartOrIsReportedToItsReaderOrChangesNothing() throws IOException {
        Path whole = directory.resolve("whole");
        for (int life = 0; life < 2; life++) {
            try (StoreRig rig = StoreRig.open(whole)) {
                written.addAll(rig.append(40, 500));
                // A start replays nothing before a snapshot, so only readers meet the damage there.
                rig.snapshot();
                rig.settle();
            }
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(whole.resolve("store").resolve("engine"))) {
            files = all.filter(file -> file.getFileName().toString().matches(".*\\.sst|MANIFEST.*")).toList();
        }
        for (Path file : files) {
            for (long back = 1; back <= Files.size(file); back += 8 + back / 2) {
                Path flipped = StoreRig.copy(whole, directory.resolve("flipped"));
                StoreRig.flipBit(flipped.resolve(whole.relativize(file).toString()), Files.size(file) - back);
                startAndRead(flipped, file.getFileName() + ", " + back + " bytes before its end");
                StoreFiles.deleteTree(flipped);
            }
        }
        assertThat(refusedStarts).isPositive();
        assertThat(refusedReads).isPositive();
    }

    private void startAndRead(Path flipped, String place) {
        try (StoreRig rig = StoreRig.open(flipped)) {
            assertThat(rig.store.first()).as(place).isEqualTo(1);
            assertThat(rig.store.stored()).as(place).isEqualTo(written.size());
            for (Delivered delivered : written) {
                try {
                    assertThat(rig.store.read(delivered.instance())).as(place).isEqualTo(delivered);
                } catch (RecordDamagedException e) {
                    refusedReads++;
                }
            }
        } catch (StoreUnusableException e) {
            refusedStarts++;
        }
    }
}
