package io.synod.embedded.internal;

import io.synod.logging.Logger;
import io.synod.node.ServerNode;
import io.synod.node.part.NodeDescription;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.runtime.thread.PeriodicTask;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * Adds the listed members to a log that a single node has formed, so that an application grows from one process to
 * several without an operator. A log whose members were ever changed is left alone, since somebody may have removed
 * them on purpose.
 */
final class ClusterGrowth {

    private static final Logger log = Logger.of(ClusterGrowth.class);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(500);

    private final ServerNode node;
    private final String others;
    private final PeriodicTask tries = new PeriodicTask("synod-growth");
    private String told = "";

    private ClusterGrowth(ServerNode node) {
        this.node = node;
        NodeDescription description = node.core().description();
        this.others = description.cluster().addresses().entrySet().stream()
                .filter(member -> member.getKey().id() != description.id())
                .map(member -> member.getKey() + "=" + member.getValue()).collect(Collectors.joining(","));
    }

    /** Starts to try, and returns the task, which ends by itself when there is nothing left to do. */
    static PeriodicTask start(ServerNode node) {
        ClusterGrowth growth = new ClusterGrowth(node);
        if (!growth.others.isEmpty()) {
            growth.tries.start(growth::tryOnce, BETWEEN_TRIES, BETWEEN_TRIES);
        }
        return growth.tries;
    }

    private void tryOnce() {
        Memberships known = node.core().node().memberships();
        Membership members = known.newest();
        if (members.number() == 0) {
            return;
        }
        if (!hasFirstNodes(known) || members.acceptors().size() > 1
                || members.acceptors().getFirst().id() != node.core().description().id()) {
            if (members.acceptors().size() == 1) {
                log.warn("The log has only one member, although more are listed; "
                        + "run 'synod members add' to add the others: {}", others);
            }
            tries.close();
            return;
        }
        try {
            node.proposer().members().change(others, null, null, null, null, false, request -> {});
            log.info("The log of this single node grows by {}", others);
        } catch (ProblemException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(told) && !Thread.currentThread().isInterrupted()) {
                told = why;
                log.warn("This node still decides alone, and tries again to add the other members: {}", why);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the log's nodes have never changed. The leader's raise of the level changes no node. */
    private static boolean hasFirstNodes(Memberships known) {
        Membership before = known.previous();
        return known.number() == 1
                || (known.number() == 2 && before != null && before.nodes().equals(known.newest().nodes()));
    }
}
