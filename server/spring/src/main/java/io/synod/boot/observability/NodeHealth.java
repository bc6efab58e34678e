package io.synod.boot.observability;

import io.synod.cluster.key.KeyFollower;
import io.synod.node.HealthWatch;
import io.synod.node.access.TokenVerifier;
import io.synod.node.report.NodeReport;
import io.synod.node.status.Condition;
import io.synod.node.status.DatagramAccess;
import io.synod.node.status.NodeViews;
import io.synod.node.status.StoreProbe;
import io.synod.protocol.RoleType;
import io.synod.protocol.seal.KeyRing;
import io.synod.response.Sickness;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.storage.StorageEngine;
import io.synod.runtime.storage.StorageState;
import io.synod.udp.UdpEndpoint;
import io.synod.udp.UdpTransport;
import io.synod.udp.address.PeerDirectory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * The health components that every node has. Liveness asks only for what a restart of this process may fix, and for
 * commits, without which an acceptor votes no more: it heeds only the status DOWN ({@code synod-defaults.yml}).
 * Readiness does not ask for a quorum, since all members of a cluster would go unready together.
 */
public final class NodeHealth {

    /** The role continues, without some of what it had stored. */
    public static final Status DAMAGED = new Status("DAMAGED");

    private NodeHealth() {}

    /** Component {@code loop}: whether the thread that drives the node comes round. */
    public static HealthIndicator loop(EventLoop loop) {
        return () -> switch (loop.state()) {
            case NEW -> Health.unknown().withDetail("reason", "not started yet").build();
            case RUNNING -> {
                long sinceNanos = loop.sinceLastRoundNanos();
                yield sinceNanos < NodeReport.STUCK_NANOS
                        ? Health.up().withDetail("rounds", loop.rounds()).build()
                        : Health.down().withDetail("reason", "the node's loop has not completed a round for "
                                + TimeUnit.NANOSECONDS.toMillis(sinceNanos) + " ms").build();
            }
            case STOPPED -> Health.outOfService().withDetail("reason", "stopped").build();
            case FAILED -> Health.down().withDetail("reason", "failed: " + loop.failure()).build();
        };
    }

    /**
     * Component {@code transport}: whether the socket is there, what datagrams are sealed with, and whose name is not
     * resolved.
     */
    public static HealthIndicator transport(UdpTransport transport, KeyFollower keys) {
        UdpEndpoint endpoint = transport.endpoint();
        return () -> {
            if (!endpoint.isOpen()) {
                return Health.down().withDetail("reason", "the UDP socket is not open").build();
            }
            Health.Builder health = Health.up().withDetail("address", endpoint.localAddress().toString())
                    .withDetail("receiveBufferBytes", endpoint.receiveBufferBytesGranted())
                    .withDetail("droppedBySystem", endpoint.kernelDrops().orElse(0));
            KeyRing ring = keys.ring();
            health.withDetail("datagrams", ring == null ? "in plain text" : "sealed with " + ring.sending());
            if (DatagramAccess.of(ring, endpoint.localAddress()).isOpen()) {
                health.withDetail("warning", DatagramAccess.WARNING);
            }
            String problem = keys.problem();
            if (problem != null) {
                health.withDetail("keys.problem", problem);
            }
            for (PeerDirectory.Peer missing : transport.peers().missing()) {
                health.withDetail("missing." + missing.node(), String.valueOf(missing.problem()));
            }
            return health.build();
        };
    }

    /**
     * Component {@code storage}: whether what is written becomes durable, where, and how much room is left. DOWN if a
     * commit of the node failed; OUT_OF_SERVICE if a store beside did, whose role stops, while others of the node
     * continue; DAMAGED if one is that.
     */
    public static HealthIndicator storage(NodeViews views, StorageEngine storage, List<StoreProbe> stores) {
        return () -> {
            Health.Builder health = Health.up();
            details(health, "", storage.state());
            boolean failed = false;
            for (StoreProbe store : stores) {
                String role = store.role().name().toLowerCase(Locale.ROOT);
                details(health, role + ".", store.state());
                String failure = store.failure();
                String damage = store.damage();
                if (damage != null) {
                    health.status(failed ? Status.OUT_OF_SERVICE : DAMAGED).withDetail(role + ".damage", damage);
                }
                if (failure != null) {
                    failed = true;
                    health.outOfService().withDetail(role + ".reason", "the store failed: " + failure);
                }
            }
            NodeViews.Views current = views.current();
            if (current == null) {
                return health.unknown().withDetail("reason", "the loop has not reported this state yet").build();
            }
            String failure = current.storageFailure();
            if (failure != null) {
                health.down().withDetail("reason",
                        "a commit failed, and this node votes no more until it is restarted: " + failure);
            }
            return health.build();
        };
    }

    private static void details(Health.Builder health, String prefix, StorageState state) {
        health.withDetail(prefix + "engine", state.engine());
        if (state.directory() != null) {
            health.withDetail(prefix + "directory", state.directory().toString())
                    .withDetail(prefix + "usedBytes", state.usedBytes())
                    .withDetail(prefix + "freeBytes", state.freeBytes());
        }
    }

    /**
     * Component {@code membership}: whether the cluster can count on this node, because its roles are members, its
     * acceptor votes, its learner has caught up, it is not to be avoided, and it can judge the applications' tokens.
     *
     * @param verifier null if the node takes no JWTs
     */
    public static HealthIndicator membership(NodeViews views, HealthWatch watch, @Nullable TokenVerifier verifier) {
        return () -> {
            Health.Builder health = upWithout(views.shortcomings());
            Sickness sickness = watch.reasonToAvoid();
            if (sickness != null) {
                health.outOfService().withDetail("sickness", sickness.text());
            }
            String outage = verifier == null ? null : verifier.outage();
            return (outage == null ? health : health.outOfService().withDetail("jwt", outage)).build();
        };
    }

    /**
     * Component {@code removal}: out of service where the node was removed from the cluster, so that its log has an
     * end.
     */
    public static HealthIndicator removal(NodeViews views) {
        return () -> upWithout(views.removals()).build();
    }

    private static Health.Builder upWithout(Map<RoleType, String> reasons) {
        Health.Builder health = reasons.isEmpty() ? Health.up() : Health.outOfService();
        reasons.forEach((role, why) -> health.withDetail(role.name().toLowerCase(Locale.ROOT), why));
        return health;
    }

    /** Component {@code quorum}: whether the roles see those that they need. */
    public static HealthIndicator quorum(NodeViews views) {
        return () -> {
            Health.Builder health = Health.up();
            for (Map.Entry<RoleType, Condition> entry : views.quorums().entrySet()) {
                if (!entry.getValue().ok()) {
                    health.outOfService();
                }
                health.withDetail(entry.getKey().name().toLowerCase(Locale.ROOT), entry.getValue().text());
            }
            return health.build();
        };
    }
}
