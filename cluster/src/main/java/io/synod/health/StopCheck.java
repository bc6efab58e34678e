package io.synod.health;

import io.synod.protocol.NodeId;
import io.synod.protocol.RoleType;
import io.synod.response.Sickness.Cause;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ClusterReport#needOf}. A member's own word is enough to keep that member running, but not to let
 * another member stop: for that, its disk must just have synced, and its datagrams must just have come through.
 *
 * @param node the member that is to stop
 * @param stopping the names of the members that are about to stop
 */
record StopCheck(ClusterReport cluster, NodeId node, Set<String> stopping) {

    /** A well member syncs and sends at least once a second, unless its timing is configured to be slower. */
    private static final long RECENT_MILLIS = MemberHealth.LATE_MILLIS;

    /** Says why the member is needed; null if it may stop. */
    @Nullable
    String need() {
        return Stream.of(need(RoleType.ACCEPTOR, cluster.neededToGoOn()), need(RoleType.PROPOSER, 1),
                need(RoleType.LEARNER, 1)).filter(need -> !need.isEmpty()).findFirst().orElse(null);
    }

    private String need(RoleType role, int needed) {
        ServiceReport itself = cluster.with(role).stream().filter(this::isNode).findFirst().orElse(null);
        List<ServiceReport> others = others(role);
        List<ServiceReport> lacking = others.stream().filter(other -> !counts(other, role)).toList();
        if (itself == null || !(saysItWorks(itself, role) || itself.late()) || others.size() < needed
                || others.size() - lacking.size() >= needed) {
            return "";
        }
        // The image's before-stop looks for the words "may hang".
        return "too few " + role.name().toLowerCase(Locale.ROOT) + "s would work, because the cluster lacks "
                + lacking.stream().map(other -> named(other, role)).collect(Collectors.joining(", "))
                + (itself.mayHang() || itself.hasHungDisk(role) ? "; " + node + " itself may hang" : "");
    }

    private boolean isNode(ServiceReport member) {
        return member.type() == node.type() && member.id() == node.id();
    }

    private List<ServiceReport> others(RoleType role) {
        return cluster.with(role).stream().filter(member -> !isNode(member)).toList();
    }

    private boolean saysItWorks(ServiceReport member, RoleType role) {
        return switch (role) {
            case ACCEPTOR -> member.votes();
            case PROPOSER, CLIENT -> member.runs() && member.ready();
            case LEARNER -> member.runs() && member.whyStopped().isEmpty() && !cluster.isBehind(member);
        };
    }

    private boolean counts(ServiceReport member, RoleType role) {
        return saysItWorks(member, role) && !member.mayHang() && doubt(member, role).isEmpty();
    }

    private String named(ServiceReport member, RoleType role) {
        String doubt = doubt(member, role);
        return doubt.isEmpty() ? member.name() : member.name() + " (" + doubt + ")";
    }

    /** Returns why a member does not count, whatever it says of its role; empty if there is no such reason. */
    private String doubt(ServiceReport member, RoleType role) {
        if (stopping.contains(member.name())) {
            return "about to stop";
        }
        if (member.syncAgeMillis(role) >= RECENT_MILLIS) {
            return "its disk has not synced for " + member.syncAgeMillis(role) / 1_000 + " s";
        }
        if (!saysItWorks(member, role)) {
            return "";
        }
        if (member.sickness().is(Cause.PAUSES) || member.sickness().is(Cause.VOTES)) {
            return "it " + member.sickness().text();
        }
        return role == RoleType.ACCEPTOR ? lackOfLeader(member) : lackOfAcceptors(member, role);
    }

    private String lackOfLeader(ServiceReport acceptor) {
        ServiceReport leader = cluster.leader();
        if (leader == null || leader.mayHang()) {
            return "no leader confirms it";
        }
        if (leader.misses(acceptor.id())) {
            return "the leader does not hear it";
        }
        return hears(acceptor, leader) ? "" : "it does not hear the leader";
    }

    /** Learners and the next leader work with the acceptors that stay. An idle follower sends acceptors nothing. */
    private String lackOfAcceptors(ServiceReport member, RoleType role) {
        List<ServiceReport> staying =
                others(RoleType.ACCEPTOR).stream().filter(acceptor -> counts(acceptor, RoleType.ACCEPTOR)).toList();
        long reached = staying.stream()
                .filter(acceptor -> hears(member, acceptor) && (role == RoleType.PROPOSER || hears(acceptor, member)))
                .count();
        int needed = role == RoleType.PROPOSER ? cluster.neededToGoOn() : cluster.quorums().phase2();
        return reached >= Math.min(needed, staying.size()) ? "" : "it reaches too few acceptors";
    }

    /** Returns whether a member has just got a datagram from another. A member does not list itself as a peer. */
    private static boolean hears(ServiceReport receiver, ServiceReport sender) {
        ServiceView view = receiver.view();
        for (int i = 0; !view.text("/peers/" + i + "/node").isEmpty(); i++) {
            if (view.text("/peers/" + i + "/node").equals(sender.name())) {
                long silentMillis = view.number("/peers/" + i + "/silentMillis", Long.MAX_VALUE);
                return silentMillis < Math.max(RECENT_MILLIS, view.number("/node/leaseMillis", 0));
            }
        }
        return true;
    }
}
