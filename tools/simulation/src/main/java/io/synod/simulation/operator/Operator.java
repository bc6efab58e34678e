package io.synod.simulation.operator;

import io.synod.acceptor.Acceptor;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.simulation.fault.Nemesis;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.Host;
import java.util.List;
import java.util.Objects;

/**
 * Tells acceptors that stay out to rejoin, and first empties a store that failed. Continues after the heal.
 *
 * @param nanosMean the mean time between two looks; 0 if nobody looks
 * @param hostedRoles the roles on each host, by its index
 */
public record Operator(EventQueue events, SeededRandom random, long nanosMean, List<HostedRoles> hostedRoles,
        Nemesis.Victim victim) {

    /** Whether anyone tells acceptors to rejoin. */
    public boolean isActive() {
        return nanosMean > 0;
    }

    public void start() {
        if (isActive()) {
            events.after(1 + random.exponential(nanosMean), () -> {
                victim.hosts().forEach(this::look);
                start();
            });
        }
    }

    private void look(Host host) {
        Acceptor acceptor = hostedRoles.get(host.index()).acceptor();
        if (!host.isUp() || acceptor == null) {
            return;
        }
        if (host.hasCommitFailed()) {
            victim.crash(host, false, nanosMean);
        } else if (acceptor.view(host.localNanos()).status() == AcceptorBeacon.Status.OUT) {
            tellToRejoin(host);
        }
    }

    /** Tells the acceptor on a host, which must be up, to rejoin. */
    public void tellToRejoin(Host host) {
        Acceptor acceptor = Objects.requireNonNull(hostedRoles.get(host.index()).acceptor());
        host.execute((nowNanos, effects) -> acceptor.rejoin(nowNanos, effects));
    }
}
