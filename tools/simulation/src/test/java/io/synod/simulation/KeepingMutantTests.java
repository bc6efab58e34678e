package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.CheckpointMutants;
import io.synod.retention.RetentionMutants;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random seeds catch the learners that lose replicated objects, each by the rule that it breaks. */
@Tag("slow")
class KeepingMutantTests {

    private static final int SEEDS_MAX = 100;

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("fetches no snapshots", Mix.BROAD, 8, "M22: |L1: .* lacks the snapshot",
                        CheckpointMutants.fetchesNothing()),
                Arguments.of("vouches without the snapshots", Mix.MEMBERS, 10, "M22: ",
                        CheckpointMutants.holdsWithoutCheckpoints()),
                Arguments.of("drops values before they are kept", Mix.BROAD, 5, "O1: ",
                        RetentionMutants.dropsValuesBeforeTheyAreKept()));
    }

    /** @param first the seed to begin with; a seed that catches the mutant keeps this test short */
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaught(String name, Mix mix, int first, String failure, Roles mutant) {
        Optional<String> caught = IntStream.range(first, first + SEEDS_MAX).mapToObj(seed -> Options.draw(seed, mix))
                .filter(options -> !options.cluster().learnerMemory())
                .map(options -> Simulation.run(options, mutant, null, false).failure()).filter(Objects::nonNull)
                .map(found -> String.valueOf(found.getMessage())).findFirst();

        assertThat(caught.orElse("not caught")).as(name).containsPattern(failure);
    }
}
