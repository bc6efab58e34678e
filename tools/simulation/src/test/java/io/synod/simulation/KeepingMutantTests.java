package io.synod.simulation;

import io.synod.learner.CheckpointMutants;
import io.synod.node.policy.retention.RetentionMutants;
import io.synod.simulation.learner.RetentionCheck;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random seeds catch the learners that lose replicated objects or values, each by the rule that it breaks. */
@Tag("long")
class KeepingMutantTests {

    private static final int SEEDS_MAX = 100;

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("fetches no snapshots", Mix.BROAD, "M22: |L1: .* lacks the snapshot",
                        CheckpointMutants.fetchesNothing()),
                Arguments.of("vouches without the snapshots", Mix.MEMBERS, "M22: ",
                        CheckpointMutants.holdsWithoutCheckpoints()),
                Arguments.of("drops values before they are kept", Mix.BROAD, "O1: ",
                        RetentionMutants.dropsValuesBeforeTheyAreKept()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaught(String name, Mix mix, String failure, Roles mutant) {
        var _ = Mutants.requireCaught(name, mutant,
                Mutants.runs(mix, SEEDS_MAX).filter(run -> !run.cluster().learnerMemory()), failure);
    }

    @Test
    void aLearnerThatLowersALimitByItselfIsCaught() {
        var _ = Mutants.requireCaught("lowers its retention at a restart", RetentionMutants.lowersAtARestart(),
                Mutants.runs(Mix.STREAMS, SEEDS_MAX).filter(RetentionCheck::actsIn), "K3: ");
        var _ = Mutants.requireCaught("drops by a default limit", RetentionMutants.dropsByDefault(),
                Mutants.runs(Mix.STREAMS, SEEDS_MAX).filter(RetentionCheck::actsIn), "K2: ");
    }
}
