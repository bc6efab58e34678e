package io.synod.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import io.synod.torture.client.Client;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults of every kind while every interface is used, and the whole history judged by the model of the promises. */
@Tag(Tags.FAULTS)
@Isolated("its load takes the processors")
class TortureIT {

    private static final Duration RUN_MAX = Duration.ofMinutes(15);
    private static final int SEEDS = 1_000_000;
    /** The first seconds of this seed have a partition, a backup and a restore, and they start no process. */
    private static final int SHORT_SEED = 27_515;

    @TempDir
    private Path directory;

    /** Replicas are the shape with the fewest processes that has all workloads. */
    @Test
    @Tag(Tags.SLOW)
    void nothingIsLostOrDoubledWithASeedThatIsAlwaysTheSame() throws Exception {
        torture(new Synod(directory), "replicas", "0.25", SHORT_SEED);
    }

    /** The seed is in the build's output. */
    @ParameterizedTest
    @ValueSource(strings = {"roles", "replicas", "embedded"})
    void norWithASeedOfThisRunAlone(String shape) throws Exception {
        torture(Synod.asShipped(directory, Map.of()), shape, "1.5", ThreadLocalRandom.current().nextInt(SEEDS));
    }

    private static void torture(Synod synod, String shape, String minutes, int seed) throws Exception {
        System.err.println("TortureIT: " + shape + ", seed " + seed);

        Synod.Result result =
                synod.run(RUN_MAX, "torture", "--shape", shape, "--minutes", minutes, "--seed", String.valueOf(seed));

        assertThat(result.exit()).as("seed %s: %s%s", seed, result.out(), result.err()).isZero();
        assertThat(result.out()).contains("seed " + seed + ": nothing went wrong").containsPattern("faults +[1-9]")
                .containsPattern("lock +[1-9]").containsPattern("erasures +[1-9]")
                .containsPattern("every learner .* [1-9][0-9,]* read as erased");
        assertThat(result.out()).containsPattern("url writes +[1-9][0-9,]* acknowledged");
        for (String workload : List.of("reads", "follows", "updates", "consumer", "register", "lock", "starts")) {
            assertThat(result.out()).containsPattern("url " + workload + " +[1-9]");
        }
        for (Client client : Client.values()) {
            boolean takesPart = !shape.equals("embedded") && client.obstacle(Synod.root()) == null;
            assertThat(result.out()).containsPattern(
                    takesPart ? client + " writes +[1-9][0-9,]* acknowledged" : client + " client is left out");
        }
    }
}
