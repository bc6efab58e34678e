package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static io.synod.simulation.cluster.DirectedRun.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.AcceptorMutants;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.view.AcceptorView;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.membership.MembershipChange;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.Roles;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations that meet each other, and operators who err, step by step. The checkers watch each step. */
class MeetingOperationsTests {

    private static final long SECOND = 1_000 * MILLIS;
    private static final long FOR_GOOD = 600 * SECOND;
    private static final List<String> NONE = List.of();

    private static DirectedRun working(int proposers, int learners, int trimMin, Roles roles) {
        DirectedRun run =
                new DirectedRun(CalmOptions.ofOperations(new ClusterLayout(3, proposers, learners, false), trimMin),
                        roles);
        run.run(3 * SECOND);
        run.cluster.expectAll();
        assertThat(delivers(run)).isTrue();
        return run;
    }

    private static boolean delivers(DirectedRun run) {
        long before = run.cluster.delivered();
        run.cluster.submit(5);
        run.run(2 * SECOND);
        return run.cluster.delivered() > before;
    }

    private static AcceptorView acceptor(DirectedRun run, int id) {
        return Objects.requireNonNull(run.cluster.rolesOf(run.host("acceptor-" + id)).acceptor()).view(0);
    }

    private static LearnerView learner(DirectedRun run, int id) {
        return Objects.requireNonNull(run.cluster.rolesOf(run.host("learner-" + id)).learner()).view(0);
    }

    private static void loseAndRejoin(DirectedRun run, String name) {
        run.cluster.crash(run.host(name), true, 1);
        run.run(500 * MILLIS);
        run.cluster.tellToRejoin(run.host(name));
    }

    /** A change that is asked for during a rejoin is made after it, and a learner that was down gets the same log. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeOfMembersWaitsForARejoin(boolean exchanges) {
        DirectedRun run = working(2, 2, 1, Roles.GENUINE);
        run.cluster.crash(run.host("learner-1"), false, 12 * SECOND);
        assertThat(delivers(run)).isTrue();
        loseAndRejoin(run, "acceptor-1");
        run.run(30 * MILLIS);
        MembershipChange change = change(exchanges ? List.of("acceptor-3") : NONE, List.of("acceptor-0"));
        assertThat(run.ask(change, 1)).startsWith("the last change is not complete");

        run.run(6 * SECOND);
        run.propose(change, 1);
        run.run(10 * SECOND);
        run.cluster.crash(run.host("acceptor-0"), false, FOR_GOOD);
        assertThat(delivers(run)).isTrue();
        assertThat(learner(run, 1).delivered()).isEqualTo(run.cluster.decided());
    }

    @Test
    void anAcceptorThatRejoinsNeedsNoLinkToTheOthersAndVotesAfterARestart() {
        DirectedRun run = working(1, 1, 1, Roles.GENUINE);
        List<Host> lost = List.of(run.host("acceptor-1"));
        List<Host> other = List.of(run.host("acceptor-2"));
        run.cut(lost, other, 8 * SECOND);
        run.cut(other, lost, 8 * SECOND);
        loseAndRejoin(run, "acceptor-1");
        run.run(6 * SECOND);
        assertThat(run.ask(change(List.of("acceptor-1"), NONE), 1)).contains("nothing would change");

        run.run(3 * SECOND);
        run.cluster.crash(lost.getFirst(), false, MILLIS);
        run.cluster.crash(other.getFirst(), false, FOR_GOOD);
        run.run(SECOND);
        assertThat(delivers(run)).isTrue();
    }

    @Test
    void aProposerOrLearnerThatIsNotAtItsAddressIsNeitherAddedNorMoved() {
        DirectedRun run = working(2, 1, 1, Roles.GENUINE);
        String follower = "proposer-" + (1 - run.cluster.leader().id());
        for (String node : List.of("proposer-2", follower, "learner-1", "learner-0", "acceptor-3")) {
            assertThat(run.ask(change(List.of(node + "=" + Host.NOWHERE), NONE), 1))
                    .startsWith(node + " is not heard at " + Host.NOWHERE);
            run.run(SECOND);
        }
        assertThat(run.ask(change(List.of(run.cluster.leader() + "=" + Host.NOWHERE), NONE), 1))
                .contains("leads, so it still runs at its old address");
        assertThat(delivers(run)).isTrue();
        run.propose(change(List.of(follower + "=moved:1"), NONE), 1);
    }

    @Test
    void theLastProposerThatRunsStays() {
        DirectedRun run = working(2, 1, 1, Roles.GENUINE);
        Host leader = run.cluster.leader();
        run.cluster.crash(run.host("proposer-" + (1 - leader.id())), false, 3 * SECOND);
        assertThat(run.ask(change(NONE, List.of(leader.toString())), 1)).startsWith("nobody would lead");

        run.run(3 * SECOND);
        run.propose(change(NONE, List.of(leader.toString())), 1);
        run.run(SECOND);
        assertThat(delivers(run)).isTrue();
    }

    @Test
    void theOnlyLearnerWithTheTrimmedLogStaysUntilAnotherHoldsIt() {
        DirectedRun run = working(1, 1, 1, Roles.GENUINE);
        run.propose(change(List.of("acceptor-3"), NONE), 1);
        run.run(5 * SECOND);
        assertThat(acceptor(run, 0).trimPoint()).isPositive();
        assertThat(run.ask(change(List.of("learner-1"), List.of("learner-0")), 1))
                .startsWith("only learners have the log up to instance");

        run.propose(change(List.of("learner-1"), NONE), 1);
        run.run(6 * SECOND);
        run.cluster.crash(run.host("learner-1"), false, 2 * SECOND);
        assertThat(run.ask(change(NONE, List.of("learner-0")), 1)).contains("0 of the learners that stay");
        run.run(2 * SECOND);
        run.propose(change(NONE, List.of("learner-0")), 1);
        assertThat(delivers(run)).isTrue();
        assertThat(learner(run, 1).delivered()).isEqualTo(run.cluster.decided());
    }

    @Test
    void twoLearnersMustHoldWhatIsTrimmedAlsoAfterAChange() {
        DirectedRun run = changeWithALearnerDown(2, Roles.GENUINE);
        assertThat(acceptor(run, 0).trimPoint()).isLessThanOrEqualTo(acceptor(run, 0).held().get(1));
        assertThat(run.cluster.members().waitsFor()).contains("must be trimmed");

        run.run(10 * SECOND);
        assertThat(run.ask(change(NONE, List.of("learner-1")), 1)).startsWith("2 learners must stay");
        assertThatThrownBy(() -> changeWithALearnerDown(2, AcceptorMutants.goesBelowTheSmallerQuorumAfterAChange()))
                .isInstanceOf(RunFailure.class).hasMessageStartingWith("S9");
    }

    @Test
    void whereOneIsEnoughAChangeDoesNotWaitForASilentLearnerAndExcludesNobody() {
        DirectedRun run = changeWithALearnerDown(1, Roles.GENUINE);
        assertThat(run.cluster.members().waitsFor()).isNull();
        assertThat(acceptor(run, 0).trimPoint()).isEqualTo(run.cluster.members().start() - 1)
                .isLessThan(learner(run, 0).held());
        assertThat(acceptor(run, 0).trimExcluded()).isEmpty();
    }

    @Test
    void s9ByDefaultAChangeGoesOnWithoutOneOfThreeLearnersAndWaitsForASecondCopy() {
        DirectedRun run = working(1, 3, AcceptorSettings.TRIM_MIN_BY_DISKS, Roles.GENUINE);
        run.cluster.crash(run.host("learner-2"), false, 60 * SECOND);
        run.propose(change(List.of("acceptor-3"), NONE), 1);
        run.run(6 * SECOND);
        assertThat(run.cluster.members().waitsFor()).isNull();

        run.cluster.crash(run.host("learner-1"), false, 15 * SECOND);
        run.propose(change(NONE, List.of("acceptor-3")), 1);
        run.run(8 * SECOND);
        assertThat(run.cluster.members().waitsFor()).isNotNull();

        run.run(15 * SECOND);
        assertThat(run.cluster.members().waitsFor()).isNull();
    }

    @Test
    void s9TheDefaultSmallerQuorumShrinksWithTheLearners() {
        DirectedRun run = working(1, 3, AcceptorSettings.TRIM_MIN_BY_DISKS, Roles.GENUINE);
        run.cluster.crash(run.host("learner-1"), false, 60 * SECOND);
        run.cluster.crash(run.host("learner-2"), false, 60 * SECOND);

        run.propose(change(NONE, List.of("learner-2")), 1);
        run.run(8 * SECOND);

        assertThat(run.cluster.members().waitsFor()).isNull();
        assertThat(acceptor(run, 0).trimPoint()).isEqualTo(run.cluster.members().start() - 1);
    }

    private static DirectedRun changeWithALearnerDown(int trimMin, Roles roles) {
        DirectedRun run = working(1, 2, trimMin, roles);
        run.cluster.crash(run.host("learner-1"), false, 15 * SECOND);
        run.propose(change(List.of("acceptor-3"), NONE), 1);
        assertThat(delivers(run)).isTrue();
        run.run(6 * SECOND);
        return run;
    }

    @Test
    void nodesThatWereRemovedWhileTheyWereDownSaySoWhenTheyReturn() {
        DirectedRun run = working(1, 2, 1, Roles.GENUINE);
        run.cluster.crash(run.host("acceptor-0"), false, 15 * SECOND);
        run.cluster.crash(run.host("learner-1"), false, 15 * SECOND);
        run.propose(change(NONE, List.of("acceptor-0", "learner-1")), 1);
        run.run(6 * SECOND);
        run.propose(change(List.of("acceptor-3"), NONE), 1);
        run.run(10 * SECOND);
        assertThat(acceptor(run, 0).status()).isEqualTo(AcceptorBeacon.Status.OUT);
        assertThat(acceptor(run, 0).reason()).startsWith("it was removed");
        assertThat(learner(run, 1).state()).isEqualTo(LearnerView.State.NO_MEMBER);

        run.propose(change(List.of("learner-1"), NONE), 1);
        assertThat(delivers(run)).isTrue();
        assertThat(learner(run, 1).state()).isEqualTo(LearnerView.State.CURRENT);
    }
}
