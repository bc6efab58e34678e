package io.synod.simulation.cluster;

import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.check.FormerLogCheck;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.AcceptorStores;
import io.synod.simulation.node.RoleFactory;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.FormerLogCounters;
import io.synod.simulation.world.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of each {@link FormerMember}: it is cut off from the present log, hangs, crashes and is restarted
 * by its supervisor. At some time an operator may empty its host, which then is a spare one of the present log.
 */
final class FormerMemberFaults implements ClusterListener {

    private static final long SECOND = 1_000_000_000L;
    private static final long FAULT_NANOS_MEAN = 2 * SECOND;
    private static final long FAULT_NANOS_MAX = 8 * SECOND;
    private static final double EMPTIED = 0.05;

    private final Surroundings around;
    private final SeededRandom random;
    private final Cluster cluster;
    private final ClusterChecker checker;
    private final AcceptorStores acceptorStores;
    private final FormerLogCounters counts;
    /** By the host as the present log knows it. */
    private final Map<Host, FormerMember> members = new LinkedHashMap<>();

    FormerMemberFaults(Surroundings around, SeededRandom random, Cluster cluster, AcceptorStores acceptorStores) {
        this.around = around;
        this.random = random;
        this.cluster = cluster;
        this.checker = cluster.checker();
        this.acceptorStores = acceptorStores;
        this.counts = around.faults().formerLogs;
    }

    /** Whether a host runs with stores that are of the present log, and well. */
    boolean mayStay(Host host) {
        if (!host.isUp() || host.type() == NodeType.CLIENT || host.type() == NodeType.PROPOSER
                || host.node().isFailed() || host.hasCommitFailed()) {
            return false;
        }
        int id = host.id();
        return (!host.type().hosts(RoleType.ACCEPTOR) || checker.isFormed(id))
                && (!host.isLearner() || (cluster.learnerStores().isWell(id) && !checker.isElsewhere(id)
                        && !checker.isLeftBehind(id) && checker.delivered(id) > checker.takenOver()));
    }

    /**
     * The present log is about to end, and some of its hosts stay in it.
     *
     * @param configuration makes the roles as they are configured for that log
     */
    void leaveBehind(List<Host> staying, RoleFactory configuration) {
        counts.outlastedRecoveries += members.size();
        if (staying.isEmpty()) {
            return;
        }
        FormerLogCheck check = checker.splitOff();
        FormerClient client =
                new FormerClient(around.events(), random.fork("client of " + check.log()), cluster, check);
        for (Host host : staying) {
            around.trace().record(host + " stays in log " + check.log());
            counts.members++;
            FormerMember member = new FormerMember(host, cluster, check, client, configuration, acceptorStores, counts);
            members.put(host, member);
            cluster.handedOver(host, member.host());
            later(host, random.between(0, FAULT_NANOS_MAX), member.host()::resume);
            injectFault(host, random.nextBoolean() ? 0 : random.exponential(FAULT_NANOS_MEAN));
        }
        client.start(staying.stream().map(members::get).toList(), configuration);
        if (random.nextBoolean()) {
            cutOff();
        }
    }

    private void injectFault(Host host, long afterNanos) {
        later(host, afterNanos, () -> {
            if (!around.faulty().isOver()) {
                injectFault(host);
                injectFault(host, 1 + random.exponential(FAULT_NANOS_MEAN));
            }
        });
    }

    private void injectFault(Host host) {
        FormerMember member = members.get(host);
        if (member == null || !member.host().isUp()) {
            return;
        }
        Host twin = member.host();
        long nanos = random.logBetween(SECOND / 100, FAULT_NANOS_MAX);
        if (random.chance(EMPTIED)) {
            empty(host);
        } else if (member.takesPart() && random.nextBoolean()) {
            around.trace().record("pause of " + twin + " of a former log");
            twin.pause(around.events().nowNanos() + nanos);
        } else if (twin.isForgetful()) {
            // An empty acceptor with the former list of members could form a log of its own.
            empty(host);
        } else {
            around.trace().record(twin + " of a former log crashes");
            twin.crash();
            later(host, nanos, () -> {
                // With nobody to tell it again, a member depends on what it remembers.
                if (!around.faulty().isOver() && random.nextBoolean()) {
                    cutOff();
                }
                around.trace().record(twin + " starts in its former log");
                member.restart(random.fork(twin + " life " + twin.starts()));
            });
        }
    }

    /** Cuts all former members off from the present log for a while. Clients can reach both sides. */
    private void cutOff() {
        long nanos = random.between(SECOND / 2, FAULT_NANOS_MAX);
        around.trace().record("the former members are cut off");
        for (Host other : cluster.hosts()) {
            boolean isInFormerLog = other.isUp() && checker.isLost(other.node().memberships().logId());
            if (!members.containsKey(other) && other.type() != NodeType.CLIENT && !isInFormerLog) {
                for (Host host : members.keySet()) {
                    cluster.cut(host, other, nanos);
                    cluster.cut(other, host, nanos);
                }
            }
        }
    }

    /** Runs an action after a time, unless the host has been emptied by then. */
    private void later(Host host, long nanos, Runnable action) {
        FormerMember member = members.get(host);
        around.events().after(nanos, () -> {
            if (member != null && !member.isEmptied()) {
                action.run();
            }
        });
    }

    /** Ends the former member on a host, if there is one. The host then starts with empty stores. */
    void empty(Host host) {
        FormerMember member = members.remove(host);
        if (member != null) {
            around.trace().record(host + " of a former log is emptied");
            member.empty();
            host.takeBack();
            cluster.takenBack(host);
        }
    }

    @Override
    public void heal() {
        members.values().forEach(member -> {
            member.host().heal();
            member.host().resume();
        });
        emptyWhereNeeded();
    }

    /** The operator sees to the hosts that the present log needs, and to those that nobody can tell of the end. */
    private void emptyWhereNeeded() {
        for (Map.Entry<Host, FormerMember> entry : List.copyOf(members.entrySet())) {
            FormerMember member = entry.getValue();
            if (cluster.isMember(entry.getKey()) || !cluster.tellsOfEnd(member.log())
                    || !member.speaks(checker.level())) {
                empty(entry.getKey());
            }
        }
        if (!members.isEmpty()) {
            around.events().after(SECOND, this::emptyWhereNeeded);
        }
    }

    /**
     * Returns which former member has yet to stop (rule R2); null if there is none. An acceptor on a host of its own
     * need not, because it may never hear from an acceptor of the present log.
     */
    @Nullable
    String obstacle() {
        return members.values().stream()
                .filter(member -> member.host().isLearner() && member.takesPart()
                        && cluster.liveness().callsAnAcceptor(member.host()))
                .map(member -> "R2: " + member.host() + " does not know that its log has ended").findFirst()
                .orElse(null);
    }
}
