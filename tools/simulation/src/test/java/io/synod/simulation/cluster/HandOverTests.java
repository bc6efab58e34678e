package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.output.ClientOutput;
import io.synod.proposer.HandOverEnded;
import io.synod.proposer.HandOverEnded.Result;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeType;
import io.synod.role.Output;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long writers wait when nodes leave (rules H1 to H5). A datagram takes 0.2 ms, and a sync about 1 ms. */
class HandOverTests {

    private static final long PAUSE_NANOS_MAX = 15 * MILLIS;
    private static final long FOR_GOOD = 3_600_000 * MILLIS;
    private static final ClusterLayout REPLICAS = new ClusterLayout(3, 3, 3, true);
    private static final ClusterLayout SERVICES = new ClusterLayout(3, 3, 2, false);

    /** A cluster whose clients each submit a value as soon as their last one is decided. */
    private static final class Busy implements ClusterListener {

        final DirectedRun run;
        final Cluster cluster;
        final List<HandOverEnded> ended = new ArrayList<>();
        private final Map<Host, Long> servedNanos = new HashMap<>();
        private long pauseNanos;

        Busy(ClusterLayout layout) {
            this(CalmOptions.ofClients(layout, CalmOptions.NETWORK, 4));
        }

        Busy(Options options) {
            run = new DirectedRun(options, Roles.GENUINE);
            cluster = run.cluster;
            cluster.listen(this);
            run.run(3_500 * MILLIS);
            // A client's first questions to the learners wait for challenges.
            write(100);
            forgetPauses();
        }

        void forgetPauses() {
            servedNanos.replaceAll((_, _) -> run.nowNanos());
            pauseNanos = 0;
        }

        @Override
        public void output(Host host, Output output) {
            if (output instanceof ClientOutput.Decided) {
                Long before = servedNanos.put(host, run.nowNanos());
                pauseNanos = Math.max(pauseNanos, before == null ? 0 : run.nowNanos() - before);
            } else if (output instanceof HandOverEnded end) {
                ended.add(end);
            }
        }

        /** Writes for a while, and returns the longest time for which any client has had no value decided. */
        long write(int millis) {
            for (int i = 0; i < 2 * millis; i++) {
                cluster.fillUp(1, 16);
                run.run(MILLIS / 2);
            }
            servedNanos.values().forEach(nanos -> pauseNanos = Math.max(pauseNanos, run.nowNanos() - nanos));
            return pauseNanos;
        }

        void stop(Host host) {
            cluster.handOvers().stop(host, 0, FOR_GOOD);
        }

        /** The proposer so many places after the leader. */
        Host follower(int places) {
            Host leader = cluster.leader();
            return run.host(leader.type().label() + "-" + (leader.id() + places) % 3);
        }

        /** Runs until the leader has got an answer to its question, but has not told its successor to lead. */
        void runUntilAnswered() {
            run.run(MILLIS / 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderThatStopsHandsOver(boolean replicas) {
        Busy busy = new Busy(replicas ? REPLICAS : SERVICES);
        Host leader = busy.cluster.leader();

        busy.stop(leader);

        assertThat(busy.write(40)).isLessThan(PAUSE_NANOS_MAX);
        assertThat(leader.isUp()).isFalse();
        assertThat(busy.write(150)).isLessThan(PAUSE_NANOS_MAX);
        assertThat(busy.ended).containsExactly(new HandOverEnded(Result.LEADS, busy.cluster.leader().id()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReplicaThatDoesNotLeadStopsWithoutAPause(int places) {
        Busy busy = new Busy(REPLICAS);
        Host follower = busy.follower(places);

        busy.stop(follower);

        assertThat(busy.write(150)).isLessThan(PAUSE_NANOS_MAX);
        assertThat(follower.isUp()).isFalse();
    }

    @Test
    void aLeaderThatIsRemovedHandsOver() {
        Busy busy = new Busy(SERVICES);
        Host leader = busy.cluster.leader();

        busy.run.propose(DirectedRun.change(List.of(), List.of(leader.toString())), 100);
        busy.forgetPauses();

        assertThat(busy.write(100)).isLessThan(2 * PAUSE_NANOS_MAX);
        assertThat(busy.ended).containsExactly(new HandOverEnded(Result.LEADS, busy.cluster.leader().id()));
        assertThat(busy.cluster.leader()).isNotEqualTo(leader);
    }

    @Test
    void anOperatorMovesTheLeader() {
        Busy busy = new Busy(REPLICAS);
        Host wanted = busy.follower(2);

        busy.cluster.handOvers().move(busy.cluster.leader(), wanted.id());

        assertThat(busy.write(50)).isLessThan(PAUSE_NANOS_MAX);
        assertThat(busy.cluster.leader()).isEqualTo(wanted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOperatorMovesALeaderWhoseRoundTripTakesMostOfALeaderTimeout(boolean replicas) {
        NetworkOptions slow = new NetworkOptions(115 * MILLIS, 0, 0, 0, 0, MILLIS, 0, 0);
        Busy busy = new Busy(CalmOptions.ofClients(replicas ? REPLICAS : SERVICES, slow, 4));
        busy.write(8_000);
        Host wanted = busy.follower(1);

        busy.cluster.handOvers().move(busy.cluster.leader(), wanted.id());

        busy.write(1_200);
        assertThat(busy.ended).containsExactly(new HandOverEnded(Result.LEADS, wanted.id()));
    }

    @Test
    void aSuccessorThatIsDeadCostsWritersNothing() {
        Busy busy = new Busy(SERVICES);
        Host leader = busy.cluster.leader();
        Host dead = busy.follower(1);
        busy.cluster.crash(dead, false, FOR_GOOD);

        busy.cluster.handOvers().move(leader, dead.id());

        assertThat(busy.write(160)).isLessThan(PAUSE_NANOS_MAX);
        assertThat(busy.ended).containsExactly(new HandOverEnded(Result.SILENT, dead.id()));
        assertThat(busy.cluster.leader()).isEqualTo(leader);
    }

    @Test
    void aSuccessorThatHangsIsGivenUpAndDoesNotTakeOverLater() {
        Busy busy = new Busy(SERVICES);
        Host leader = busy.cluster.leader();
        Host hung = busy.follower(1);

        busy.cluster.handOvers().move(leader, hung.id());
        busy.runUntilAnswered();
        busy.run.pause(hung, 310 * MILLIS);

        assertThat(busy.write(350)).isLessThan(100 * MILLIS + PAUSE_NANOS_MAX);
        assertThat(busy.ended).containsExactly(new HandOverEnded(Result.NOT_ELECTED, hung.id()));
        assertThat(busy.cluster.leader()).isEqualTo(leader);
    }

    @Test
    void aLeaderThatStopsTriesAnotherSuccessor() {
        Busy busy = new Busy(SERVICES);
        Host first = busy.follower(1);
        Host second = busy.follower(2);
        busy.run.pause(second, 20 * MILLIS);

        busy.stop(busy.cluster.leader());
        busy.runUntilAnswered();
        busy.cluster.crash(first, false, FOR_GOOD);

        assertThat(busy.write(150)).isBetween(100 * MILLIS, 100 * MILLIS + PAUSE_NANOS_MAX);
        assertThat(busy.cluster.leader()).isEqualTo(second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWholeClusterStopsAtOnce(boolean replicas) {
        Busy busy = new Busy(replicas ? REPLICAS : SERVICES);
        List<Host> nodes = busy.cluster.hosts().stream().filter(host -> host.type() != NodeType.CLIENT).toList();

        nodes.forEach(busy::stop);
        busy.run.run(30 * MILLIS);

        assertThat(nodes).noneMatch(Host::isUp);
    }

    @Test
    void theLastReplicaDoesNotWaitForThoseThatHaveStopped() {
        Busy busy = new Busy(REPLICAS);
        Host leader = busy.cluster.leader();
        busy.stop(busy.follower(1));
        busy.stop(busy.follower(2));
        busy.run.run(50 * MILLIS);

        busy.stop(leader);
        busy.run.run(30 * MILLIS);

        assertThat(leader.isUp()).isFalse();
    }
}
