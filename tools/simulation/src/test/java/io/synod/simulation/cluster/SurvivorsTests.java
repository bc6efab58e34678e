package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.acceptor.AcceptorMutants;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.Levels;
import io.synod.runtime.NodeMutants;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.Roles;
import io.synod.simulation.world.Host;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Proposers and clients of a former log keep running, or hang, while recoveries begin new logs (rules R1 to R3). */
@Tag("slow")
class SurvivorsTests {

    private static final ClusterLayout LAYOUT = new ClusterLayout(3, 2, 2, false);
    private static final long SECOND = 1_000 * MILLIS;
    /** A challenge has come back after two latencies of 200 µs, and nothing that follows it has. */
    private static final long CHALLENGE_HEARD_NANOS = 550_000;

    private static DirectedRun start(int level, Roles roles) {
        DirectedRun run = new DirectedRun(CalmOptions.ofLevel(LAYOUT, level), roles);
        run.run(4 * SECOND);
        assertThat(writes(run)).isTrue();
        return run;
    }

    private static boolean writes(DirectedRun run) {
        long before = run.cluster.delivered();
        run.cluster.submit(1);
        run.run(3 * SECOND);
        return run.cluster.delivered() > before;
    }

    /** The leader has a higher round than the first leader of the new log, and a value waits in its socket. */
    private static DirectedRun wakeAFormerLeader(int level, Roles roles) {
        DirectedRun run = start(level, roles);
        for (int failover = 0; failover < 3; failover++) {
            run.cluster.stop(run.cluster.leader(), SECOND);
            run.run(2 * SECOND);
        }
        assertThat(writes(run)).isTrue();
        Host former = run.cluster.leader();
        long wakeNanos = run.nowNanos() + 20 * SECOND;
        run.pause(former, 20 * SECOND);
        run.cluster.submit(1);
        run.run(100 * MILLIS);
        run.cut(run.without(List.of(former)), List.of(former), 20 * SECOND - 100 * MILLIS);
        run.cluster.recover(List.of(former));
        run.run(5 * SECOND);
        assertThat(writes(run)).isTrue();
        // The leader hears only the challenges of the restarted acceptors. So it repeats its accept, and does not learn
        // of the new log.
        run.run(wakeNanos - run.nowNanos() + CHALLENGE_HEARD_NANOS);
        run.cut(run.without(List.of(former)), List.of(former), 2 * SECOND);
        run.run(4 * SECOND);
        return run;
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.OLDEST, Levels.LINKS, Levels.BOUND})
    void aLeaderThatHungDuringARecoveryDecidesNothingInTheNewLog(int level) {
        DirectedRun run = wakeAFormerLeader(level, new Roles() {});
        assertThat(writes(run)).isTrue();
    }

    @Test
    void r1ANodeThatActsOnAnyLogLetsThatLeaderIn() {
        assertThatThrownBy(() -> wakeAFormerLeader(Levels.BOUND, NodeMutants.actsOnAnyLog()))
                .isInstanceOf(RunFailure.class).hasMessageContaining("a ballot of a former log");
    }

    @Test
    void r3AnAcceptorThatTakesAnyBallotLetsThatLeaderIn() {
        assertThatThrownBy(() -> wakeAFormerLeader(Levels.LINKS, AcceptorMutants.acceptsBallotsOfAnyLog()))
                .isInstanceOf(RunFailure.class).hasMessageContaining("a ballot of a former log");
    }

    /** Returns whether a proposer and a client that hung during three recoveries get a value decided by themselves. */
    private static boolean survivorsWrite(int level, Roles roles) {
        DirectedRun run = start(level, roles);
        Host proposer = run.host("proposer-0");
        Host other = run.host("proposer-1");
        List<Host> survivors = List.of(proposer, run.host("client-0"));
        survivors.forEach(survivor -> run.pause(survivor, 21 * SECOND));
        run.cut(run.without(survivors), survivors, 21 * SECOND);
        for (int recovery = 0; recovery < 3; recovery++) {
            run.cluster.recover(survivors);
            run.run(5 * SECOND);
            run.propose(DirectedRun.change(List.of("learner-1=moved:1"), List.of()), 100);
            run.run(2 * SECOND);
        }
        run.cluster.stop(other, 1_000 * SECOND);
        run.run(5 * SECOND);
        return writes(run);
    }

    @ParameterizedTest
    @ValueSource(ints = {Levels.OLDEST, Levels.LINKS, Levels.BOUND})
    void survivorsFindThePresentLogAfterSeveralRecoveries(int level) {
        assertThat(survivorsWrite(level, new Roles() {})).isTrue();
    }

    @Test
    void aLearnerThatHungDuringTwoRecoveriesStopsAlthoughOnlyOneOfItsAcceptorsIsLeft() {
        DirectedRun run = start(Levels.BOUND, new Roles() {});
        List<Host> learner = List.of(run.host("learner-1"));
        run.pause(learner.getFirst(), 20 * SECOND);
        run.cut(run.without(learner), learner, 20 * SECOND);
        for (int recovery = 0; recovery < 2; recovery++) {
            run.cluster.recover(learner, learner.getFirst(), run.host("acceptor-1"), run.host("acceptor-2"));
            run.run(5 * SECOND);
            assertThat(writes(run)).isTrue();
        }

        run.run(10 * SECOND);

        assertThat(run.cluster.checker().isStopped(1)).isTrue();
    }

    @Test
    void r2SurvivorsThatFollowOnlyASuccessorAreStranded() {
        assertThat(survivorsWrite(Levels.LINKS, NodeMutants.followsOnlyItsSuccessor())).isFalse();
    }
}
