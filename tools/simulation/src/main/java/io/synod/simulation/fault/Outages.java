package io.synod.simulation.fault;

import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.List;

/**
 * At random moments, silences an acceptor for seconds and restarts the proposers. If the other acceptors' clocks
 * disagree, the log has no time until that acceptor returns. Some clients are down meanwhile, so that their
 * applications replay the commands without a time. Independent faults seldom meet in this way.
 */
public record Outages(Surroundings around, SeededRandom random, Nemesis.Victim victim) implements ClusterListener {

    private static final long SECOND = 1_000_000_000L;

    /** The options give the mean time between the end of an outage and the next one; 0 for no outages. */
    @Override
    public void start() {
        long nanosMean = around.options().applications().outageNanosMean();
        if (nanosMean > 0) {
            around.faulty().after(SECOND + random.exponential(nanosMean), this::begin);
        }
    }

    private void begin() {
        List<Host> running = victim.hosts().stream().filter(host -> host.isUp() && !host.isHung()).toList();
        List<Host> acceptors = running.stream().filter(host -> host.type().hosts(RoleType.ACCEPTOR)).toList();
        long nanos = random.between(3 * SECOND, 10 * SECOND);
        if (!acceptors.isEmpty()) {
            Host silent = random.oneOf(acceptors);
            around.trace().record("outage of " + silent);
            around.faults().pauses++;
            silent.pause(around.events().nowNanos() + nanos);
            running.stream().filter(host -> host.type() == NodeType.PROPOSER)
                    .forEach(proposer -> victim.stop(proposer, random.between(SECOND / 100, SECOND / 2)));
            running.stream().filter(host -> host.type() == NodeType.CLIENT && random.nextBoolean())
                    .forEach(client -> victim.stop(client, nanos + random.between(-SECOND / 2, SECOND / 2)));
        }
        around.events().after(nanos, this::start);
    }
}
