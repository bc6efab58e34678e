package io.synod.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Faults of every kind under load, and the whole history checked afterwards (rules S7, S8, S9, L1). */
@Tag(Tags.FAULTS)
@Isolated("its load takes the processors")
class TortureIT {

    private static final String MINUTES = "1.25";
    private static final Duration RUN_MAX = Duration.ofMinutes(5);
    private static final int SEEDS = 1_000_000;

    @TempDir
    private Path directory;

    @Test
    void nothingIsLostOrDoubledWithASeedThatIsAlwaysTheSame() {
        torture(new Synod(directory), 1);
    }

    /** The seed is in the build's output. */
    @Test
    void norWithASeedOfThisRunAlone() {
        torture(Synod.asShipped(directory, Map.of()), ThreadLocalRandom.current().nextInt(SEEDS));
    }

    private static void torture(Synod synod, int seed) {
        System.err.println("TortureIT: seed " + seed);
        Synod.Result result = synod.run(RUN_MAX, "torture", "--minutes", MINUTES, "--seed", String.valueOf(seed));
        assertThat(result.exit()).as("seed %s: %s%s", seed, result.out(), result.err()).isZero();
        assertThat(result.out()).contains("seed " + seed + ": nothing went wrong").containsPattern("lock +[1-9]");
    }
}
