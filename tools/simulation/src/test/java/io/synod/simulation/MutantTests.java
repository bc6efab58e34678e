package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.AcceptorMutants;
import io.synod.client.ClientMutants;
import io.synod.consumer.ConsumerMutants;
import io.synod.learner.LearnerMutants;
import io.synod.proposer.ProposerMutants;
import io.synod.runtime.NodeMutants;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.submission.SubmissionMutants;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The checkers find faults: each way of breaking a rule is caught within a stated number of seeds. */
@Tag("slow")
class MutantTests {

    static Stream<Arguments> mutants() {
        return Stream.of(
                mutant("promises an equal ballot to another incarnation", Mix.DUELS, 200,
                        AcceptorMutants.promisesAnEqualBallotToAnotherIncarnation(ProposerMutants.drawsLowRounds())),
                mutant("promises a lower ballot", Mix.DUELS, 50, AcceptorMutants.promisesALowerBallot()),
                mutant("accepts below its promise", Mix.ELECTIONS, 50, AcceptorMutants.acceptsBelowItsPromise()),
                mutant("forgets its promise on restart", Mix.DUELS, 50, AcceptorMutants.forgetsItsPromiseOnRestart()),
                mutant("forgets its last accept on restart", Mix.DUELS, 50,
                        AcceptorMutants.forgetsItsLastAcceptOnRestart()),
                mutant("claims that a page is the last", Mix.ELECTIONS, 50, AcceptorMutants.claimsThatAPageIsTheLast()),
                mutant("forms the log by a majority", Mix.FORMING, 50, AcceptorMutants.formsTheLogByAMajority()),
                mutant("trims without the quorum", Mix.TRIMMING, 50, AcceptorMutants.trimsWithoutTheQuorum()),
                mutant("trims by the smaller quorum at once", Mix.FULL, 50,
                        AcceptorMutants.trimsByTheSmallerQuorumAtOnce()),
                mutant("waits for learners that are gone", Mix.FULL, 50, AcceptorMutants.waitsForLearnersThatAreGone()),
                mutant("excludes a learner that is alive", Mix.TRIMMING, 50,
                        AcceptorMutants.excludesALearnerThatIsAlive()),
                mutant("leaves its log for one learner", Mix.STORES, 50, AcceptorMutants.leavesItsLogForOneLearner()),
                mutant("rejoins among former members", Mix.BROAD, 200, AcceptorMutants.rejoinsAmongFormerMembers()),
                mutant("takes over what it likes", Mix.OPERATIONS, 200, NodeMutants.takesOverWhatItLikes()),
                mutant("checks only acceptors", Mix.BROAD, 200, ProposerMutants.checksOnlyAcceptors()),
                mutant("reads through the highest answer", Mix.BROAD, 200,
                        LearnerMutants.readsThroughTheHighestAnswer()),
                mutant("goes below the smaller quorum after a change", Mix.BROAD, 200,
                        AcceptorMutants.goesBelowTheSmallerQuorumAfterAChange()),
                mutant("takes nothing over", Mix.RECOVERIES, 50, AcceptorMutants.takesNothingOver()),
                mutant("answers a repeat before the commit", Mix.CRASHES, 50,
                        AcceptorMutants.answersARepeatBeforeTheCommit()),
                mutant("answers a co-located role before the commit", Mix.BROAD, 50,
                        AcceptorMutants.answersACoLocatedRoleBeforeTheCommit()),
                mutant("takes a lower reported value", Mix.LEFTOVERS, 50, ProposerMutants.takesALowerReportedValue()),
                mutant("takes an instance as free on partial pages", Mix.DUELS, 50,
                        ProposerMutants.takesAnInstanceAsFreeOnPartialPages()),
                mutant("takes trimmed as empty", Mix.TRIMMING, 200, ProposerMutants.takesTrimmedAsEmpty()),
                mutant("counts one acceptor twice (proposer)", Mix.BROAD, 50, ProposerMutants.countsOneAcceptorTwice()),
                mutant("counts one acceptor twice (learner)", Mix.BROAD, 50, LearnerMutants.countsOneAcceptorTwice()),
                mutant("counts votes of any ballot", Mix.DUELS, 50, LearnerMutants.countsVotesOfAnyBallot()),
                mutant("takes value bytes of a lower ballot", Mix.LEFTOVERS, 100,
                        LearnerMutants.takesValueBytesOfALowerBallot()),
                mutant("skips de-duplication", Mix.SESSIONS, 50, LearnerMutants.skipsDeduplication()),
                mutant("delivers out of session order", Mix.SESSIONS, 50, LearnerMutants.deliversOutOfSessionOrder()),
                mutant("takes session limits from its own configuration", Mix.SESSIONS, 50,
                        LearnerMutants.takesSessionLimitsFromItsOwnConfiguration()),
                mutant("reports what it does not hold", Mix.TRIMMING, 50, LearnerMutants.reportsWhatItDoesNotHold()),
                mutant("reports before it is durable", Mix.TRIMMING, 50, LearnerMutants.reportsBeforeItIsDurable()),
                mutant("reports what is damaged", Mix.TRIMMING, 50, LearnerMutants.reportsWhatIsDamaged()),
                mutant("forgets the session table of a snapshot", Mix.SESSIONS, 50,
                        LearnerMutants.forgetsTheSessionTableOfASnapshot()),
                mutant("forgets the keys of a snapshot", Mix.SESSIONS, 100, LearnerMutants.forgetsTheKeysOfASnapshot()),
                mutant("believes whatever a peer gives", Mix.STORES, 50, LearnerMutants.believesWhateverAPeerGives()),
                mutant("reads on one answer too few", Mix.BROAD, 50, LearnerMutants.readsOnOneAnswerTooFew()),
                mutant("joins a question under way", Mix.BROAD, 50, LearnerMutants.joinsAQuestionUnderWay()),
                mutant("ignores keys", Mix.SESSIONS, 50, LearnerMutants.ignoresKeys()),
                mutant("judges an append on arrival", Mix.STREAMS, 50, LearnerMutants.judgesAnAppendOnArrival()),
                mutant("never raises the floor", Mix.STREAMS, 50, LearnerMutants.neverRaisesTheFloor()),
                mutant("forgets the floor of a snapshot", Mix.STREAMS, 50, LearnerMutants.forgetsTheFloorOfASnapshot()),
                mutant("passes a forgotten stream", Mix.STREAMS, 50, LearnerMutants.passesAForgottenStream()),
                mutant("cuts an append at the window", Mix.STREAMS, 50, LearnerMutants.cutsAnAppendAtTheWindow()),
                mutant("looks at conditions before the key", Mix.STREAMS, 50,
                        LearnerMutants.looksAtConditionsBeforeTheKey()),
                mutant("moves the consumer of a refused append", Mix.STREAMS, 50,
                        LearnerMutants.movesTheConsumerOfARefusedAppend()),
                mutant("joins appends without keys", Mix.BROAD, 50, SubmissionMutants.joinsAppendsWithoutKeys()),
                mutant("joins different values of one key", Mix.STREAMS, 50,
                        SubmissionMutants.joinsDifferentValuesOfOneKey()),
                mutant("submits an unknown append again", Mix.STREAMS, 100,
                        SubmissionMutants.submitsAnUnknownAppendAgain()),
                mutant("takes every failed condition for a conflict", Mix.STREAMS, 50,
                        SubmissionMutants.takesEveryFailedConditionForAConflict()),
                mutant("trusts positions beyond the end", Mix.STREAMS, 50,
                        SubmissionMutants.trustsPositionsBeyondTheEnd()),
                mutant("trusts a read beyond its end", Mix.STREAMS, 50, SubmissionMutants.trustsAReadBeyondItsEnd()),
                mutant("takes any announcement for the next", Mix.STREAMS, 50,
                        ClientMutants.takesAnyAnnouncementForTheNext()),
                mutant("moves a condition past what is gone", Mix.STREAMS, 100,
                        SubmissionMutants.movesAConditionPastWhatIsGone()),
                mutant("lets an append reach another log", Mix.RECOVERIES, 200,
                        SubmissionMutants.letsAnAppendReachAnotherLog()),
                Arguments.of("trusts positions of another log", Mix.RECOVERIES, 200,
                        SubmissionMutants.trustsPositionsOfAnotherLog(), "T1[13]: "),
                mutant("skips a value after a failed condition", Mix.STREAMS, 50,
                        ConsumerMutants.skipsAValueAfterAFailedCondition()),
                mutant("invents a stored position", Mix.STREAMS, 50, ConsumerMutants.inventsAStoredPosition()),
                mutant("takes the turn of a key for its place", Mix.SESSIONS, 50,
                        ClientMutants.takesTheTurnOfAKeyForItsPlace()),
                mutant("calls the unknown refused", Mix.DUELS, 50, ClientMutants.callsTheUnknownRefused()));
    }

    private static Arguments mutant(String name, Mix mix, int seedsMax, Roles roles) {
        return Arguments.of(name, mix, seedsMax, roles, Mutants.ANY);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void aMutantIsCaughtWithinTheStatedNumberOfSeeds(String name, Mix mix, int seedsMax, Roles mutant, String failure) {
        Options caught = Mutants.requireCaught(name, mutant, Mutants.runs(mix, seedsMax), failure);

        if (Seeds.areAllRun()) {
            assertThat(Simulation.run(caught).failure()).as("the run without the mutant").isNull();
        }
    }
}
