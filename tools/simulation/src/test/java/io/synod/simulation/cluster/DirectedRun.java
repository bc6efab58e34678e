package io.synod.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeId;
import io.synod.protocol.membership.MembershipChange;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.node.Roles;
import io.synod.simulation.operator.ChangeRequest;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A cluster to which happens what a test says. What the checkers find comes out of {@link #run}. */
final class DirectedRun {

    static final long MILLIS = 1_000_000L;

    final Cluster cluster;
    private final EventQueue events = new EventQueue();

    DirectedRun(Options options, Roles roles) {
        cluster = new Cluster(options, roles, events, new SeededRandom(options.seed()), new FaultCounters(),
                new Checks(), new Trace(events, null, false));
        cluster.start();
    }

    void run(long nanos) {
        long untilNanos = events.nowNanos() + nanos;
        while (events.step(untilNanos)) {
            // Each event happens as it is taken.
        }
    }

    /** Runs up to the very event that makes a condition true, which must come within five seconds. */
    void runUntil(BooleanSupplier condition) {
        long untilNanos = events.nowNanos() + 5_000 * MILLIS;
        while (!condition.getAsBoolean()) {
            assertThat(events.step(untilNanos)).as("the awaited event comes").isTrue();
        }
    }

    long nowNanos() {
        return events.nowNanos();
    }

    Host host(String name) {
        return cluster.hosts().stream().filter(host -> host.toString().equals(name)).findFirst().orElseThrow();
    }

    /** All hosts but some. */
    List<Host> without(List<Host> some) {
        return cluster.hosts().stream().filter(host -> !some.contains(host)).toList();
    }

    /** What is sent from some hosts to others is lost for a while. */
    void cut(List<Host> from, List<Host> to, long nanos) {
        from.forEach(sender -> to.forEach(receiver -> cluster.cut(sender, receiver, nanos)));
    }

    void pause(Host host, long nanos) {
        host.pause(events.nowNanos() + nanos);
    }

    /** Asks the leader for a change, and runs until that is proposed. */
    void propose(MembershipChange change, int distance) {
        assertThat(ask(change, distance)).isEmpty();
    }

    /** Asks the leader for a change, and runs until it answers. Returns why it refuses; nothing if it does not. */
    String ask(MembershipChange change, int distance) {
        List<String> answer = new ArrayList<>();
        cluster.change(change, distance, new ChangeRequest.Listener() {
            @Override
            public void proposed(int number) {
                answer.add("");
            }

            @Override
            public void refused(MembershipChange.RefusedException why) {
                answer.add(String.valueOf(why.getMessage()));
            }
        });
        runUntil(() -> !answer.isEmpty());
        return answer.getFirst();
    }

    /** @param put each as {@code learner-1} or {@code learner-1=ADDRESS} */
    static MembershipChange change(List<String> put, List<String> removed) {
        return MembershipChange.of(
                put.stream().map(node -> node.split("=", -1))
                        .map(parts -> new MembershipChange.Place(NodeId.parse(parts[0]),
                                parts.length > 1 ? parts[1] : "", ""))
                        .toList(),
                removed.stream().map(NodeId::parse).toList());
    }
}
