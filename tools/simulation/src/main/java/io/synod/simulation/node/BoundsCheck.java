package io.synod.simulation.node;

import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.view.AcceptorView;
import io.synod.client.view.ClientView;
import io.synod.learner.view.LearnerView;
import io.synod.proposer.ProposerView;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.setup.NodeCounters;
import io.synod.runtime.setup.NodeCounters.Count;
import io.synod.runtime.setup.NodeSettings;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.world.Host;

/** Whether everything that is bounded stays within its bounds (rule L2), and whether a node spins. */
public final class BoundsCheck {

    /**
     * A node with more rounds in a second of simulated time than this, beyond those that datagrams cause, is polling. A
     * leader that reads a long log in small pages has some 6,000: it waits before it asks for the next.
     */
    private static final int IDLE_ROUNDS_A_SECOND_MAX = 10_000;

    private final RoleFactory roleFactory;
    private final Checks checks;
    private final long[] roundsBefore;
    private final long[] startsBefore;

    public BoundsCheck(RoleFactory roleFactory, Checks checks, int hosts) {
        this.roleFactory = roleFactory;
        this.checks = checks;
        this.roundsBefore = new long[hosts];
        this.startsBefore = new long[hosts];
    }

    /** A round of a host has ended: looks at what its node holds. */
    public void roundEnded(Host host) {
        NodeSettings.Bounds bounds = host.node().settings().bounds();
        NodeCounters counters = host.node().counters();
        bound(host, "messages waiting for a commit", counters.get(Count.WAITING_MESSAGES), bounds.waitingMessagesMax());
        bound(
                host,
                "bytes waiting for a commit",
                counters.get(Count.WAITING_BYTES),
                bounds.waitingBytesMax() + ProtocolLimits.MESSAGE_BYTES_MAX);
    }

    /**
     * A second of simulated time has passed: looks at what the roles of a host hold, which is too much work for every
     * round, and whether it was busy without a cause.
     */
    public void secondPassed(Host host, HostedRoles hosted) {
        checkRoles(host, hosted);
        int at = host.index();
        if (host.isUp() && startsBefore[at] == host.starts()) {
            bound(host, "rounds without a cause", host.idleRounds() - roundsBefore[at], IDLE_ROUNDS_A_SECOND_MAX);
        }
        startsBefore[at] = host.starts();
        roundsBefore[at] = host.idleRounds();
    }

    private void checkRoles(Host host, HostedRoles hosted) {
        if (hosted.acceptor() != null) {
            AcceptorView view = hosted.acceptor().view(0);
            AcceptorSettings settings = roleFactory.acceptor(host.id());
            // A change of members finds room beyond the bound.
            bound(host, "stored instances", view.storedInstances(),
                    settings.storedInstancesMax() + 2L * Memberships.ALPHA);
            // A quarter more is kept for what must be accepted again below the highest instance.
            bound(host, "stored bytes", view.storedBytes(), settings.storedBytesMax() / 4 * 5);
        }
        if (hosted.proposer() != null) {
            ProposerView view = hosted.proposer().view(host.localNanos());
            ProposerSettings settings = roleFactory.proposer(host.id());
            bound(host, "queued entries", view.queuedEntries(), settings.queue().entriesMax());
            bound(host, "queued bytes", view.queuedBytes(), settings.queue().bytesMax());
            // A change of members may be one more.
            bound(host, "instances in flight", view.inFlightInstances(), settings.window().instancesMax() + 1L);
        }
        if (hosted.learner() != null) {
            LearnerView view = hosted.learner().view(host.localNanos());
            bound(host, "bytes in the window", view.windowBytes(), roleFactory.learnerWindowBytesMax());
        }
        if (hosted.client() != null) {
            for (ClientView.ProducerView producer : hosted.client().view(host.localNanos()).lanes()) {
                bound(host, "values waiting in a producer", producer.waiting(), roleFactory.clientQueueMax());
            }
        }
    }

    private void bound(Host host, String what, long actual, long max) {
        checks.that(actual <= max, "L2", "%s has %d %s, but must have at most %d", host, actual, what, max);
    }
}
