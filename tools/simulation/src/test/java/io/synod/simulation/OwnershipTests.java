package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.Learner;
import io.synod.learner.session.ConsumerLeases;
import io.synod.learner.session.OwnershipTable;
import io.synod.learner.session.SessionTable;
import io.synod.node.learner.call.Consumers;
import io.synod.node.learner.log.ReadFence;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.node.reading.StreamChecks;
import io.synod.simulation.option.Mix;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes that contend for a consumer keep the rules W1 to W9, and each mutant of those rules is caught. */
@Isolated("a mutant changes a class for the whole JVM")
class OwnershipTests {

    private static final int MUTANT_SEEDS_MAX = 100;

    @Test
    @Tag("slow")
    void nothingGoesWrongWhereConsumersHaveOwners() {
        Totals totals = SeedRunner.of(Mix.OWNERS).run(1, Seeds.shareOf(100), result -> {});

        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.faults().owners).containsKeys("stood by", "fenced move", "fenced read", "reset", "deleted",
                "set back", "skipped", "parked", "fenced without an epoch", "passed on after the heal", "halved");
        if (Seeds.areAllRun()) {
            assertThat(totals.faults().owners).containsKeys("unparked", "moved on");
        }
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of("raises no epoch", OwnershipTable.class, "OwnershipTable.raiseEpoch", "W1: "),
                Arguments.of("loads no owners", OwnershipTable.class, "TreeMap.put",
                        "W1: .* has State.*epoch=0,|T11: "),
                Arguments.of("grants a claim before its fence", OwnerCalls.class, "OwnerCalls.lacksFence", "W2: "),
                Arguments.of("leaves a dead owner's fence", StreamChecks.class, "ConsumerCalls.run", "process 3 has"),
                Arguments.of("waits for no lease", ConsumerLeases.class, "ConsumerLeases.leaseNanos", "W3: "),
                Arguments.of("ends no lease", Learner.class, "ConsumerLeases.onRound", "process . has"),
                Arguments.of("takes an overtaken claim", OwnershipTable.class, "OwnershipTable.hasChanged", "W1: "),
                Arguments.of("serves an ended epoch", ReadFence.class, "LogSources.requireEpoch", "W4: "),
                Arguments.of("begins no generation", OwnershipTable.class, "OwnershipTable.reset", "W1: "),
                Arguments.of("lets no script set an owner back", SessionTable.class, "OwnershipTable.onFailed", "W1: "),
                Arguments.of("forgets a quiet renewal", Consumers.class, "ConsumerLeases.onRenewed", "one owner: "),
                Arguments.of("skips any value", OperatorCalls.class, "OperatorCalls.isElsewhere", "W6: "));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("long")
    void aMutantIsCaught(String name, Class<?> caller, String method, String failure)
            throws IOException, ClassNotFoundException {
        Mutants.requireCaughtWithout(name, caller.getName(), method, Mutants.runs(Mix.OWNERS, MUTANT_SEEDS_MAX),
                failure);
    }
}
