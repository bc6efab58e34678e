package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.simulation.cluster.Result;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.simulation.reference.SubmittedAppends.Verdict;
import io.synod.simulation.world.FaultCounters;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SimulationTests {

    private static final int SEEDS = Seeds.shareOf(1_000);
    private static final int TIGHT_SEEDS = Seeds.shareOf(150);
    private static final int FULL_SEEDS = Seeds.shareOf(40);
    /** Few seeds draw a wrong batch, and the test demands one. */
    private static final int STORES_SEEDS = Math.max(20, Seeds.shareOf(60));
    private static final int OPERATIONS_SEEDS = Seeds.shareOf(100);
    private static final int STREAMS_SEEDS = Seeds.shareOf(300);
    private static final int RECOVERIES_SEEDS = Seeds.shareOf(100);

    @Test
    @Tag("slow")
    void nothingGoesWrongInClustersOfEveryKind() {
        Totals totals = SeedRunner.of(Mix.BROAD).run(1, SEEDS, result -> {});

        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.seeds()).isEqualTo(SEEDS);
        assertThat(totals.halted()).as("clusters that had to halt").isPositive();
        assertThat(totals.delivered()).isGreaterThan(100L * SEEDS);
        assertThat(totals.faults().nodeFaults()).isGreaterThan(SEEDS);
    }

    /** Where bounds are reached all the time, what is refused or dropped must be sent again. */
    @Test
    @Tag("slow")
    void nothingGoesWrongWhereRoomIsTight() {
        SeedRunner tight = SeedRunner.of(Mix.TIGHT);
        assertThat(tight.run(1, TIGHT_SEEDS, result -> {}).failures()).isEmpty();
    }

    /** A learner that never returns does not end progress, however little acceptors store. */
    @Test
    @Tag("slow")
    void nothingGoesWrongWhereALearnerIsGoneForGood() {
        SeedRunner full = SeedRunner.of(Mix.FULL);
        Totals totals = full.run(1, FULL_SEEDS, result -> {});
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.halted()).isZero();
    }

    /**
     * What a log takes over from one whose acceptors are lost stays as it was, and clients that run on find their way.
     */
    @Test
    @Tag("slow")
    void nothingGoesWrongWhereOtherLogsContinue() {
        SeedRunner recoveries = SeedRunner.of(Mix.RECOVERIES);
        Totals totals = recoveries.run(1, RECOVERIES_SEEDS, result -> {});
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.faults().recoveries).isGreaterThan(RECOVERIES_SEEDS);
        assertThat(totals.faults().memberChanges).isGreaterThan(RECOVERIES_SEEDS);
    }

    /** Whatever the cluster accepts of operators who do everything at once, and err, is safe, and leaves it working. */
    @Test
    void nothingGoesWrongWhereAllOperationsMeet() {
        SeedRunner operations = SeedRunner.of(Mix.OPERATIONS);
        Totals totals = operations.run(1, OPERATIONS_SEEDS, result -> {});
        assertThat(totals.failures()).isEmpty();
        FaultCounters done = totals.faults();
        assertThat(List.of(done.memberChanges, done.rejoined, done.recoveries, done.restores, done.upgrades,
                done.mistakes)).doesNotContain(0L);
    }

    /** A learner whose store is of no use says so and harms no other, and what is decided reaches it in the end. */
    @Test
    @Tag("slow")
    void nothingGoesWrongWhereStoresOfLearnersFail() {
        SeedRunner stores = SeedRunner.of(Mix.STORES);
        Totals totals = stores.run(1, STORES_SEEDS, result -> {});
        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.faults().fullLearners).isPositive();
        assertThat(totals.faults().failedLearners).isPositive();
        assertThat(totals.faults().misledLearners).isPositive();
        assertThat(totals.faults().wrongBatches).isPositive();
        assertThat(totals.faults().history).containsKeys("failed commits", "broken starts", "power cuts in a change");
    }

    /**
     * Appends hold exactly where their streams are unchanged and remembered, and users are told so (rules T1 to T5, T7,
     * T8, T11).
     */
    @Test
    @Tag("slow")
    void nothingGoesWrongWhereAppendsHaveConditions() {
        SeedRunner streams = SeedRunner.of(Mix.STREAMS);
        Totals totals = streams.run(1, STREAMS_SEEDS, result -> {});
        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.appends()).containsKeys(Verdict.HELD, Verdict.REPEATED, Verdict.KEY_TAKEN, Verdict.CHANGED,
                Verdict.TOO_OLD, Verdict.CONSUMER_ELSEWHERE);
        FaultCounters done = totals.faults();
        assertThat(List.of(done.crashes, done.memberChanges, done.recoveries, done.restores)).doesNotContain(0L);
    }

    @ParameterizedTest
    @EnumSource(Mix.class)
    @Tag("slow")
    void theSameSeedGivesTheSameTrace(Mix mix) {
        for (long seed = 1; seed <= (Seeds.areAllRun() ? 3 : 1); seed++) {
            Options options = Options.draw(seed, mix);
            Result first = Simulation.run(options);
            Result second = Simulation.run(options);

            assertThat(second.traceHash()).as("trace of seed %d", seed).isEqualTo(first.traceHash());
            assertThat(second.events()).isEqualTo(first.events());
            assertThat(second.checks()).isEqualTo(first.checks());
        }
    }

    @Test
    @Tag("slow")
    void otherSeedsGiveOtherTraces() {
        assertThat(Simulation.run(Options.draw(1, Mix.BROAD)).traceHash())
                .isNotEqualTo(Simulation.run(Options.draw(2, Mix.BROAD)).traceHash());
    }
}
