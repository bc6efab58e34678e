package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.simulation.learner.Removals;
import io.synod.simulation.option.Mix;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Members heal their history and never give up its last copy, and seeds notice when a safeguard is taken out. */
@Tag("slow")
@Isolated("a mutant changes a class for the whole JVM")
class HistoryTests {

    private static final int MUTANT_SEEDS_MAX = 300;
    private static final String FETCHER = "io.synod.node.learner.repair.RangeFetcher";

    @Test
    void nothingGoesWrongWhereTheHistoryIsDamaged() {
        Totals totals = SeedRunner.of(Mix.HISTORY).run(1, Seeds.shareOf(300), result -> {});

        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.faults().history).containsKeys("flipped bits", "removed files", "damaged snapshots",
                "failed calls", "healed instances", "starts with a remnant", "enlarged disks", "removals",
                "fills from a backup");
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("skips whatever no peer gives", "io.synod.node.policy.catchup.CatchUp",
                        "SkipGuard.restrict", "K6: "),
                Arguments.of("trims what only memory has", "io.synod.acceptor.Trimming", "LearnerReports.isAnyInMemory",
                        "S9: .* on a disk"),
                Arguments.of("removes the last copy", Removals.class.getName(), "RemovalGuard.objection", "K7: "),
                Arguments.of("never heals", FETCHER, "FetchStep.next", "K9: "),
                Arguments.of("never scrubs", "io.synod.node.learner.repair.Scrubber", "Scrub.isDue", "K(9|10): "),
                Arguments.of("goes back without a remnant", "io.synod.node.learner.storage.LogLoading",
                        "Remnants.make", "K8: "),
                Arguments.of("heals with erased values", "io.synod.node.learner.repair.PartEraser",
                        "ErasurePass.visit", "E2: .* writes back"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaught(String name, String caller, String method, String failure)
            throws IOException, ClassNotFoundException {
        Mutants.requireCaughtWithout(name, caller, method, Mutants.runs(Mix.HISTORY, MUTANT_SEEDS_MAX), failure);
    }
}
