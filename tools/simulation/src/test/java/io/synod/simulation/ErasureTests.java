package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.AcceptorMutants;
import io.synod.learner.LearnerMutants;
import io.synod.node.policy.erasure.ErasureMutants;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.world.ErasureCounters;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random erasures keep the rules E1 to E6, E8 and E9, and each mutant of those rules is caught. */
@Tag("slow")
class ErasureTests {

    private static final int SEEDS = Seeds.shareOf(300);
    private static final int MUTANT_SEEDS_MAX = 300;

    @Test
    void nothingGoesWrongWhereStreamsAreErased() {
        Totals totals = SeedRunner.of(Mix.ERASURES).run(1, SEEDS, result -> {});

        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        ErasureCounters done = totals.faults().erasures;
        assertThat(List.of(done.completed, done.resumed, done.buffered, done.keyed, done.snapshots, done.checkpoints,
                done.replayed)).as("%s", done).doesNotContain(0L);
    }

    /** Few runs of the other mix make a learner skip, and every run of this mix may. */
    @Test
    void nothingGoesWrongWhereLearnersSkipOverErasures() {
        Totals totals = SeedRunner.of(Mix.SNAPSHOTS).run(1, Seeds.shareOf(100), result -> {});

        assertThat(totals.failures()).isEmpty();
        assertThat(totals.faults().erasures.skipped).as("%s", totals.faults().erasures).isPositive();
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("erases one value too many", "S8: ", ErasureMutants.erasesOneValueTooMany()),
                Arguments.of("erases whole instances only", "E2: ", ErasureMutants.erasesWholeInstancesOnly()),
                Arguments.of("looks at the first stream only", "E2: ", ErasureMutants.looksAtTheFirstStreamOnly()),
                Arguments.of("keeps undelivered copies", "E3: ", ErasureMutants.keepsUndeliveredCopies()),
                Arguments.of("erases what a replay needs", "S8: ", ErasureMutants.erasesWhatAReplayNeeds()),
                Arguments.of("drops the head", "S7: ", ErasureMutants.dropsTheHead()),
                Arguments.of("loses a digest", "E4: ", ErasureMutants.losesADigest()),
                Arguments.of("confirms at delivery", "E3: ", LearnerMutants.confirmsErasuresAtDelivery()),
                Arguments.of("waits for no learner", "E3: ", LearnerMutants.awaitsErasuresAtAcceptorsOnly()),
                Arguments.of("stores late copies", "E8: ", LearnerMutants.storesLateCopies()),
                Arguments.of("purges no late copies", "E9: ", LearnerMutants.purgesNoLateCopies()),
                Arguments.of("confirms at the trim", "E5: ", AcceptorMutants.confirmsErasuresAtTheTrim()),
                Arguments.of("never purges", "L1: .* E5: ", AcceptorMutants.neverPurges()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("long")
    void aMutantIsCaught(String name, String failure, Roles mutant) {
        var _ = Mutants.requireCaught(name, mutant, Mutants.runs(Mix.ERASURES, MUTANT_SEEDS_MAX), failure);
    }
}
