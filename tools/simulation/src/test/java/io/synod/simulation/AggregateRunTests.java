package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.internal.aggregate.AggregateMachine;
import io.synod.internal.aggregate.KeptState;
import io.synod.node.learner.log.ErasedStreams;
import io.synod.simulation.option.Mix;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands of aggregates keep the rules T18 to T20, and each shortcut without its safeguard is caught. */
@Isolated("a mutant changes a class for the whole JVM")
class AggregateRunTests {

    private static final int MUTANT_SEEDS_MAX = 100;
    private static final String ERASED = "a command .* decides on .* was acknowledged";
    private static final String STALE = "a command .* ends on a state that lacks";
    private static final String UNWRITTEN = "a command .* which is not in the log";

    @Test
    @Tag("slow")
    void nothingGoesWrongWhereClientsRunCommands() {
        Totals totals = SeedRunner.of(Mix.AGGREGATES).run(1, Seeds.shareOf(100), result -> {});

        System.out.println(totals.describe());
        assertThat(totals.failures()).isEmpty();
        assertThat(totals.faults().commands).containsKeys("plain", "declined", "keyed", "abandoned",
                "unknown", "shared append", "guarded append", "continued", "met an erasure", "state gone",
                "folded in place", "folded its own events", "killed in an erasure", "told of a repeat");
        if (Seeds.areAllRun()) {
            assertThat(totals.faults().commands).containsKeys("refused", "met another log");
        }
    }

    static Stream<Arguments> mutants() throws ClassNotFoundException {
        Class<?> machine = AggregateMachine.class;
        return Stream.of(
                Arguments.of("sends no guard", machine, "AggregateMachine.isGuarded", ERASED),
                Arguments.of("acknowledges an erasure before the mark moves",
                        Class.forName("io.synod.learner.ErasureRequests"), "ErasureMark.holdsUp", "before the mark"),
                Arguments.of("overlooks which streams are erased", ErasedStreams.class, "AtomicLongArray.get", ERASED),
                Arguments.of("continues a state across an erasure", machine, "ReadResult.mayPassErasure", ERASED),
                Arguments.of("declines on a kept state", AggregateMachine.Command.class, "KeptState.predates", STALE),
                Arguments.of("declines on an append that has failed", machine, "AggregateMachine.leavesOpen",
                        UNWRITTEN),
                Arguments.of("takes an overtaken decision", machine, "AggregateMachine.isOvertaken",
                        "a command .* writes .* lacks"),
                Arguments.of("decides again after an unknown outcome", machine, "AggregateMachine.isUnknown",
                        "an aggregate .* was refused, and is at"),
                Arguments.of("wakes no sender of the next batch", machine, "AggregateMachine.wakeSender",
                        "a command .* has not ended"),
                Arguments.of("declines on an append before the call", machine, "AggregateMachine$Batch.precedes",
                        STALE),
                Arguments.of("decides on a repeat", machine, "AggregateMachine.isRepeat",
                        "a command .* is answered as a new one"),
                Arguments.of("lends a state to two commands", machine, "AggregateMachine.isExclusive",
                        "a command .* out of place"),
                Arguments.of("looks for erasures only after its own append", KeptState.class,
                        "KeptState.outrunsCheck", ERASED));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("long")
    void aMutantIsCaught(String name, Class<?> caller, String method, String failure)
            throws IOException, ClassNotFoundException {
        Mutants.requireCaughtWithout(name, caller.getName(), method, Mutants.runs(Mix.AGGREGATES, MUTANT_SEEDS_MAX),
                failure);
    }
}
