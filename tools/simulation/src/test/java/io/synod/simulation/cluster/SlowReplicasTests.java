package io.synod.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.view.ClientStats;
import io.synod.proposer.Proposer;
import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeType;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.ApplicationOptions;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.option.Options;
import io.synod.simulation.option.WorkloadOptions;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A closed loop of values at replicas whose lines carry a few Mbit/s or less, and have a queue of 16 KB. A value has a
 * deadline of five seconds, unless a test gives another. All times are simulated; the checkers verify the rest.
 */
@Tag("slow")
class SlowReplicasTests {

    private static final long MILLIS = DirectedRun.MILLIS;
    private static final long SECOND = 1_000 * MILLIS;
    private static final int VALUE_BYTES = 1_000;
    private static final int OUTSTANDING = 100;

    /** A cluster that has a leader and a client, and whose lines have no bound until a test slows them. */
    private static final class Replicas {
        final DirectedRun run;
        final Host client;
        final Host leader;
        final List<Host> all;
        final List<Host> followers;
        private long lineBytesPerSecond;

        Replicas(int count, Roles roles) {
            this(count, roles, 5 * SECOND);
        }

        Replicas(int count, Roles roles, long deadlineNanos) {
            NetworkOptions network = new NetworkOptions(10 * MILLIS, 0, 0, 0, 0, MILLIS, 0, 0, 0, 16 << 10);
            Options calm = CalmOptions.ofEthernet(new ClusterLayout(count, count, count, true), network);
            WorkloadOptions load = new WorkloadOptions(WorkloadOptions.Pattern.STEADY, calm.load().intervalNanosMean(),
                    1, VALUE_BYTES, deadlineNanos, Long.MAX_VALUE, 0, 0, 0, 0);
            run = new DirectedRun(new Options(calm.seed(), calm.mix(), calm.faultyNanos(), calm.cluster(), network,
                    calm.disk(), calm.faults(), calm.learnerFaults(), load, calm.members(),
                    ApplicationOptions.NONE), roles);
            run.run(4 * SECOND);
            client = run.cluster.hosts().stream().filter(host -> host.type() == NodeType.CLIENT).findFirst()
                    .orElseThrow();
            leader = run.cluster.leader();
            all = run.without(List.of(client));
            followers = run.without(List.of(client, leader));
        }

        void slow(List<Host> hosts, int kilobitsPerSecond) {
            lineBytesPerSecond = kilobitsPerSecond * 125L;
            hosts.forEach(host -> run.cluster.limit(host, lineBytesPerSecond, 0));
        }

        /** Runs the load, and returns the share of a slow line that the delivered values would fill. */
        double load(int seconds) {
            long before = run.cluster.delivered();
            for (long nanos = 0; nanos < seconds * SECOND; nanos += 100 * MILLIS) {
                run.cluster.fillUp(OUTSTANDING, VALUE_BYTES);
                run.run(100 * MILLIS);
            }
            return (double) (run.cluster.delivered() - before) * VALUE_BYTES / seconds / lineBytesPerSecond;
        }

        ClientStats counts() {
            return Objects.requireNonNull(run.cluster.rolesOf(client).client()).view(client.localNanos()).counts();
        }

        /** How many bytes the links of some hosts have carried for each byte of the submitted values. */
        double sentPerValueByte(List<Host> hosts) {
            long bytes = hosts.stream().filter(Host::isUp)
                    .mapToLong(host -> host.node().counters().get(Count.LINK_BYTES)).sum();
            return (double) bytes / counts().submitted() / VALUE_BYTES;
        }

        void assertEveryValueIsDecidedInTime() {
            run.run(5 * SECOND);
            assertThat(counts().decided()).isEqualTo(counts().submitted());
        }
    }

    @ParameterizedTest(name = "{0} replicas, {1} kbit/s")
    @CsvSource({"3, 500, 0.5", "3, 1000, 0.6", "3, 2000, 0.7", "3, 10000, 0.6", "5, 500, 0.35", "5, 1000, 0.5"})
    void aValueCrossesEachSlowLineOnce(int count, int kilobitsPerSecond, double lineShareMin) {
        Replicas replicas = new Replicas(count, Roles.GENUINE);
        replicas.slow(replicas.followers, kilobitsPerSecond);

        assertThat(replicas.load(15)).isGreaterThan(lineShareMin);
        replicas.assertEveryValueIsDecidedInTime();
        assertThat(replicas.sentPerValueByte(replicas.all)).isLessThan(1.15 * (count - 1));
        assertThat(replicas.sentPerValueByte(List.of(replicas.client))).isLessThan(1.5);
        assertThat(replicas.counts().proposerMoves()).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest(name = "{0} replicas, {1} kbit/s")
    @CsvSource({"3, 1000", "5, 2000"})
    void aClientThatReachesOnlyFollowersHasItsValuesForwarded(int count, int kilobitsPerSecond) {
        Replicas replicas = new Replicas(count, Roles.GENUINE);
        replicas.slow(replicas.all, kilobitsPerSecond);
        replicas.run.cut(List.of(replicas.client), List.of(replicas.leader), 60 * SECOND);

        assertThat(replicas.load(20)).isGreaterThan(0.25);
        replicas.assertEveryValueIsDecidedInTime();
        assertThat(replicas.sentPerValueByte(List.of(replicas.client))).isLessThan(1.25);
    }

    @ParameterizedTest(name = "{0} replicas, {1} kbit/s")
    @CsvSource({"3, 1000", "5, 2000"})
    void leadersChangeUnderLoadWithinTheDefaultDeadline(int count, int kilobitsPerSecond) {
        // The first bursts to a new leader can crowd beacons out of its line, so one change may take several elections.
        Replicas replicas = new Replicas(count, Roles.GENUINE, 10 * SECOND);
        replicas.slow(replicas.all, kilobitsPerSecond);
        replicas.load(4);

        for (int change = 0; change < 2; change++) {
            replicas.run.cluster.crash(replicas.run.cluster.leader(), false, 2 * SECOND);
            assertThat(replicas.load(10)).isGreaterThan(0.25);
        }
        replicas.assertEveryValueIsDecidedInTime();
    }

    @Test
    void aSlowFollowerHoldsNobodyUpAndVotesSoonOnceTheQuorumNeedsIt() {
        Replicas replicas = new Replicas(3, Roles.GENUINE);
        replicas.slow(List.of(replicas.followers.getFirst()), 1_000);
        assertThat(replicas.load(6)).isGreaterThan(7);

        replicas.run.cluster.crash(replicas.followers.getLast(), false, 60 * SECOND);

        assertThat(replicas.load(15)).isGreaterThan(0.25);
    }

    @Test
    void aLeaderProposesNoMoreThanTheLinesCarryInASecond() {
        assertThat(secondsOfUndecidedBytes(Roles.GENUINE)).isLessThan(1);
    }

    @Test
    void aLeaderThatIgnoresTheRateOfItsLinksIsCaught() {
        assertThat(secondsOfUndecidedBytes(SlowLineMutants.takesAllLinksForItsOwn())).isGreaterThan(1);
    }

    private static double secondsOfUndecidedBytes(Roles roles) {
        Replicas replicas = new Replicas(3, roles);
        replicas.slow(replicas.followers, 500);
        replicas.load(10);
        Proposer leader = Objects.requireNonNull(replicas.run.cluster.rolesOf(replicas.leader).proposer());
        return (double) leader.view(replicas.leader.localNanos()).inFlightBytes() / replicas.lineBytesPerSecond;
    }
}
