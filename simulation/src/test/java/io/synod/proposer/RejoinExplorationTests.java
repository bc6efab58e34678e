package io.synod.proposer;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.AcceptorMutants;
import io.synod.protocol.StorageId;
import io.synod.role.Invariant;
import io.synod.simulation.Roles;
import io.synod.simulation.Seeds;
import io.synod.simulation.check.Failure;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rule S10: no schedule makes acceptors that rejoin forget a decision, and leaving out any part of the protocol lets some
 * schedule decide two values. Where {@code MutantTests} may be content that a check of a step fails, here the log itself forks.
 */
class RejoinExplorationTests {

    private static final int SCHEDULES = Seeds.shareOf(40_000);
    private static final ProposerRules GENUINE = new ProposerRules();

    @Test
    void noScheduleForksTheLog() {
        int rejoined = 0;
        for (long seed = 1; seed <= SCHEDULES; seed++) {
            try {
                rejoined += new RejoinExploration(seed, Roles.GENUINE, GENUINE).run();
            } catch (Failure | Invariant.Violation broken) {
                throw new AssertionError("schedule " + seed, broken);
            }
        }
        assertThat(rejoined).as("acceptors that rejoined").isGreaterThan(SCHEDULES / 4);
    }

    static Stream<Arguments> mutants() {
        return Stream.of(
                mutant("rejoins on one answer", 60_000, AcceptorMutants.rejoinsOnOneAnswer()),
                mutant("rejoins without a quorum read", 20_000, AcceptorMutants.rejoinsWithoutAQuorumRead()),
                mutant("ignores what the others promised", 20_000, AcceptorMutants.ignoresWhatTheOthersPromised()),
                mutant("comes in before accepting", 20_000, AcceptorMutants.comesInBeforeAccepting()),
                mutant("copies the others' votes at their ballots", 20_000,
                        AcceptorMutants.copiesTheOthersVotesAtTheirBallots()),
                Arguments.of("counts promises of lost stores", 60_000, Roles.GENUINE, new ProposerRules() {
                    @Override
                    boolean contradicts(StorageId named, StorageId own) {
                        return false;
                    }
                }));
    }

    private static Arguments mutant(String name, int schedulesMax, Roles roles) {
        return Arguments.of(name, schedulesMax, roles, GENUINE);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantForksTheLogWithinTheStatedNumberOfSchedules(
            String name, int schedulesMax, Roles roles, ProposerRules rules) {
        Failure fork = null;
        long seed = 0;
        while (fork == null && seed < schedulesMax) {
            seed++;
            try {
                new RejoinExploration(seed, roles, rules).run();
            } catch (Failure failure) {
                fork = failure;
            }
        }
        System.out.printf("mutant %-50s schedule %5d  %s%n", name, seed, fork == null ? "no fork" : fork.getMessage());
        assertThat(fork).as(name).isNotNull();
    }
}
