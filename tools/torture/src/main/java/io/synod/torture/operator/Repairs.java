package io.synod.torture.operator;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.RoleType;
import io.synod.torture.cluster.Hosts;
import java.util.List;

/**
 * Takes the disks or the host of one member away, and repairs the cluster as {@code docs/operate/repair.md} and
 * {@code docs/operate/members.md} say. Other faults go on meanwhile, so a command that fails is run again.
 */
final class Repairs {

    private static final String DEADLINE = "--deadline=30s";

    private final Hosts hosts;
    private final Terminal terminal;

    Repairs(Hosts hosts, Terminal terminal) {
        this.hosts = hosts;
        this.terminal = terminal;
    }

    /** Restarts a member on empty directories, and lets its acceptor rejoin. */
    void wipe(ServiceName victim) {
        lose(victim);
        hosts.start(List.of(victim));
        if (victim.type().hosts(RoleType.ACCEPTOR)) {
            terminal.insist(victim + " does not rejoin", () -> rejoin(victim));
        }
    }

    private String rejoin(ServiceName victim) {
        HealthSurvey health = health();
        if (health.of(victim).filter(acceptor -> acceptor.report().votes()).isPresent()) {
            // The rejoin of an earlier attempt has gone on by itself, and the other acceptors may still be needed.
            Terminal.Ended members = terminal.onCluster("members");
            return members.output().contains("not complete") ? members.output() : members.problem();
        }
        return health.of(victim).isPresent() && !health.answers(victim) ? "it does not answer"
                : terminal.onCluster("rejoin", "acceptor", victim.id(), DEADLINE).problem();
    }

    /** Replaces a member whose host is lost, and returns the successor. */
    ServiceName replaceLost(ServiceName former) {
        lose(former);
        return replace(former);
    }

    /** Replaces a member, switches it off as soon as the command allows, and returns the successor. */
    ServiceName replace(ServiceName former) {
        ServiceName successor = hosts.join(former.type());
        String address = ClusterPlan.HOST + ":" + hosts.cluster().udpPort(successor);
        terminal.insist(former + " is not replaced by " + successor, () -> {
            Terminal.Ended ended = terminal.onCluster("members", "replace", former.type(), former.id(), address,
                    DEADLINE);
            return ended.problem().contains("is a member already; if it was added to replace")
                    ? terminal.onCluster("members", "remove", former.type(), former.id(), DEADLINE).problem()
                    : ended.problem();
        });
        hosts.replaced(former, successor);
        return successor;
    }

    private void lose(ServiceName victim) {
        terminal.insist(victim + " cannot be spared", () -> {
            String obstacle = health().obstacleToLosing(victim);
            return obstacle.isEmpty() && hosts.kill(List.of(victim)).isEmpty() ? "it is down already" : obstacle;
        });
        hosts.wipe(victim);
    }

    private HealthSurvey health() {
        return new HealthSurvey(hosts.cluster().survey());
    }
}
