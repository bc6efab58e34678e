package io.synod.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.acceptor.view.AcceptorView;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ServiceCalls;
import io.synod.health.MemberHealth;
import io.synod.health.Survey;
import io.synod.learner.view.LearnerView;
import io.synod.logging.Logger;
import io.synod.node.status.NodeViews;
import io.synod.proposer.ProposerView;
import io.synod.protocol.NodeId;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.response.Sickness;
import io.synod.response.Sickness.Cause;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.runtime.thread.Scheduler;
import io.synod.udp.address.PeerAddress;
import io.synod.udp.address.PeerDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a member's {@link MemberHealth}, and finds out whether another member would serve better. Each look at the roles
 * also passes the proposer's time to the node's clock. Thread-safe.
 */
public final class HealthWatch {

    private static final Logger log = Logger.of(HealthWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int ANSWER_BYTES_MAX = 1 << 20;

    private final ServerNode node;
    private final ServiceCalls calls;
    private final PeriodicTask task = new PeriodicTask("paxos-health");
    @GuardedBy("this")
    private final MemberHealth health;
    private volatile @Nullable Sickness sickness;
    private volatile boolean isAnotherWell;
    /** Only the task uses this field. */
    private String loggedCause = "";

    HealthWatch(ServerNode node, ServiceCalls calls) {
        this.node = node;
        this.calls = calls;
        this.health = new MemberHealth(node.core().description().timing().learnerLease().toNanos(), System.nanoTime());
    }

    void start() {
        if (!node.core().description().has(RoleType.CLIENT)) {
            task.start(this::step, INTERVAL, INTERVAL);
        }
    }

    private void step() {
        Sickness now = look();
        // A learner that halts logs that by itself.
        if (now == null ? !loggedCause.isEmpty() : !now.is(Cause.HALTED) && !loggedCause.equals(now.cause())) {
            loggedCause = now == null ? "" : now.cause();
            NodeId self = node.core().identity().nodeId();
            // The log file may lie on the disk that hangs.
            var unused = Scheduler.SYSTEM.start("paxos-health-log",
                    now == null ? () -> log.info("{} is well again", self) : () -> log.warn("{} {}", self, now.text()));
        }
        // A mute replica may get no answer over HTTP either, but it hears replicas that are not mute.
        boolean isMute = now != null && now.is(Cause.MUTE) && node.core().description().role() == NodeType.REPLICA;
        // Each member shows its sickness before it asks, so the last one to fall sick finds no other well.
        isAnotherWell = isMute || now != null && !now.is(Cause.BACKLOG) && node.placement().hasSockets() && askOthers();
    }

    private synchronized @Nullable Sickness look() {
        NodeViews.Views views = node.views().current();
        if (views != null) {
            var roles = new MemberHealth.Views(views.of(RoleType.ACCEPTOR, AcceptorView.class),
                    views.of(RoleType.PROPOSER, ProposerView.class), views.of(RoleType.LEARNER, LearnerView.class),
                    views.takenNanos());
            ProposerView proposer = roles.proposer();
            if (proposer != null) {
                node.clock().onAgreed(proposer.timeMillis(), views.takenNanos());
            }
            long syncAgeMillis = Stream.of(RoleType.values()).map(node::syncAgeMillis).filter(Objects::nonNull)
                    .reduce(0L, Math::max);
            // After a pause of the whole process, a fresh view is the first sign that the loop runs again.
            long stuckNanos = Math.min(node.loop().sinceLastRoundNanos(), views.ageNanos());
            sickness = health.step(new MemberHealth.Sample(roles, stuckNanos,
                    node.loop().pausedNanos(), TimeUnit.MILLISECONDS.toNanos(syncAgeMillis),
                    roles.learner() == null ? null : node.learner().log().availability().halted()), System.nanoTime());
        }
        return sickness;
    }

    private boolean askOthers() {
        NodeId self = node.core().identity().nodeId();
        List<PeerAddress> others = node.transport().peers().peers().stream()
                .filter(peer -> peer.node().type() == self.type() && !peer.node().equals(self))
                .map(PeerDirectory.Peer::configured)
                .map(udp -> new PeerAddress(udp.host(), udp.port() + NodeType.HTTP_ABOVE_UDP)).toList();
        try {
            return new Survey<>(calls, "the token", INTERVAL, ANSWER_BYTES_MAX, HealthWatch::saysWell,
                    Thread.ofPlatform().daemon().name("paxos-health-call").factory()).ask(others).stream()
                    .anyMatch(answer -> answer.ready() && Boolean.TRUE.equals(answer.view()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean saysWell(byte[] answer) {
        try {
            return JsonObject.parse(answer).get("node", JsonObject.class).get("well", Boolean.class);
        } catch (IOException ofEarlierVersion) {
            return false;
        }
    }

    /** Returns the member's sickness, or null. A sick member is examined anew, which may wait briefly for the loop. */
    public @Nullable Sickness sickness() {
        return sickness == null ? null : look();
    }

    public synchronized boolean hasNoSymptom() {
        return !health.hasSymptom();
    }

    /** Returns the sickness if a member of the same type is well, or this one can serve nobody. It never waits. */
    public @Nullable Sickness reasonToAvoid() {
        Sickness now = sickness;
        return now != null && (isAnotherWell || now.is(Cause.STUCK)) ? now : null;
    }

    void stop() {
        task.close();
    }
}
