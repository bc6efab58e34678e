package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.read.UpdateMachine;
import io.synod.node.learner.call.ReadIndexes;
import io.synod.node.reading.BinaryPages;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random seeds notice when a shortcut of reads or updates lacks its safeguard (rules M12, T16 and T17). */
@Tag("long")
@Isolated("a mutant changes a class for the whole JVM")
class UpdateMutantTests {

    private static final int SEEDS_MAX = 300;
    private static final String STALE = "ends at .* and began after";

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("shares a read index with later reads", ReadIndexes.class, "ReadIndexes$Waiter.cameAfter",
                        runs(Mix.STREAMS), STALE),
                Arguments.of("confirms no decision", UpdateMachine.class, "UpdateMachine.predatesCall",
                        runs(Mix.STREAMS), "an update .*" + STALE),
                Arguments.of("decides on what was erased before the call", UpdateMachine.class,
                        "UpdateMachine.needsGuard", Mutants.runs(Mix.ERASURES, 20 * SEEDS_MAX)
                                .filter(UpdateMutantTests::letsLearnersLagBehindErasures),
                        "an update .* decides on .* was acknowledged"),
                Arguments.of("leaves what is new out of a history", UpdateMachine.class, "List.addAll",
                        runs(Mix.STREAMS),
                        "an update .*(lacks|does not return)"),
                Arguments.of("continues a history across an erasure", BinaryPages.class,
                        "UnfinishedErasures.hasAnyFrom", runs(Mix.ERASURES), "an update .* that had delivered"));
    }

    private static Stream<Options> runs(Mix mix) {
        return Mutants.runs(mix, SEEDS_MAX);
    }

    /** Only a learner that lacks an acknowledged erasure gives an update what is erased, so few runs need the guard. */
    private static boolean letsLearnersLagBehindErasures(Options run) {
        return run.aimsAtUpdates() && run.cluster().layout().learnerIds().count() > 1
                && run.load().erasureNanosMean() < 600_000_000
                && (run.faults().partitionNanosMean() > 0 || run.faults().clogNanosMean() > 0);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaught(String name, Class<?> caller, String method, Stream<Options> runs, String failure)
            throws IOException, ClassNotFoundException {
        Options caught;
        try (RemovedCall _ = new RemovedCall(caller.getName(), method)) {
            caught = Mutants.requireCaught(name, Roles.GENUINE, runs, failure);
        }
        if (Seeds.areAllRun() || Mutants.REWRITES) {
            assertThat(Simulation.run(caught).failure()).as("the run with the call").isNull();
        }
    }
}
