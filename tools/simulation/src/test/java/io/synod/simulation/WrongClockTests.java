package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.part.ClusterClock;
import io.synod.retention.Retention;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One member's wall clock drops nothing (C3). */
@Tag("slow")
@Isolated("a mutant changes a class for the whole JVM")
class WrongClockTests {

    private static final Path SOURCE = Path.of("../../server/node/src/main/java/io/synod/node/part/ClusterClock.java");
    private static final int SEEDS_MAX = 1_000;

    @Test
    void aLearnerThatGoesByItsWallClockIsCaught(@TempDir Path scratch) throws IOException {
        Options caught;
        try (var _ = new ChangedSource(ClusterClock.class, SOURCE, "? timestampMillis : millis",
                "? scheduler.currentTimeMillis() : millis", scratch)) {
            caught = Mutants.requireCaught("goes by its wall clock", Roles.GENUINE,
                    Mutants.runs(Mix.BROAD, SEEDS_MAX).filter(WrongClockTests::limitsOnlyTheAge), "C3: ");
        }

        assertThat(Simulation.run(caught).failure()).isNull();
    }

    private static boolean limitsOnlyTheAge(Options run) {
        Retention limits = run.cluster().keeping().retention();
        return limits.ageMillisMax() != Long.MAX_VALUE && limits.bytesMax() == Long.MAX_VALUE
                && limits.instancesMax() == Long.MAX_VALUE;
    }
}
