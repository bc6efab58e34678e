package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static java.util.Objects.requireNonNull;

import io.synod.health.MemberHealth;
import io.synod.health.UnheardMembers;
import io.synod.proposer.ProposerView;
import io.synod.protocol.ClusterLayout;
import io.synod.response.Sickness;
import io.synod.runtime.loop.SimulatedPauses;
import io.synod.simulation.CalmOptions;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.NetworkOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A cluster whose members each feed the product's {@link MemberHealth} once a second, as their nodes do. */
final class HealthRun {

    static final long SECOND = 1_000 * MILLIS;
    static final int TICK_MILLIS = 50;
    private static final long LEASE_NANOS = 3 * SECOND;
    private static final int OPEN_VALUES_MAX = 100;

    /** What the client submits in each tick, as far as its window has room. */
    enum Load {
        IDLE(0, 0), LIGHT(1, 16), HEAVY(1, 16_384), FULL(OPEN_VALUES_MAX, 2_048);

        final int values;
        final int valueBytes;

        Load(int values, int valueBytes) {
            this.values = values;
            this.valueBytes = valueBytes;
        }
    }

    final DirectedRun run;
    final Cluster cluster;
    final SeededRandom random;
    private final Load load;
    private final Map<Host, Watch> watches = new LinkedHashMap<>();
    private IntConsumer eachTick = _ -> {};
    private int millis;

    HealthRun(long seed, ClusterLayout layout, Load load, double loss, int spares) {
        NetworkOptions network = new NetworkOptions(200_000, 20_000, loss, 0, 0, MILLIS, 0, 0, 0, 25_000);
        this.run = new DirectedRun(CalmOptions.ofSeed(seed, layout, network, spares), Roles.GENUINE);
        this.cluster = run.cluster;
        this.random = new SeededRandom(seed).fork("health");
        this.load = load;
        // Hosts start up to 2 s apart, and nobody is well before the log is formed.
        run.run(3 * SECOND + random.between(0, SECOND));
    }

    List<Host> members() {
        return cluster.hosts().stream().filter(cluster::isMember).toList();
    }

    /** Sets an action for each tick. It gets the milliseconds since this call. */
    void eachTick(IntConsumer action) {
        eachTick = action;
        millis = 0;
    }

    /** Runs, and returns for each second the members that are named at its end, with their causes. */
    List<Map<String, String>> watch(int seconds) {
        List<Map<String, String>> named = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            for (int tick = 0; tick < 1_000 / TICK_MILLIS; tick++) {
                tick();
            }
            named.add(named());
        }
        return named;
    }

    private void tick() {
        eachTick.accept(millis);
        millis += TICK_MILLIS;
        cluster.workload().users().forEach(
                user -> user.submit(Math.min(load.values, OPEN_VALUES_MAX - user.openCount()), () -> load.valueBytes));
        run.run(TICK_MILLIS * MILLIS);
        List<Host> running = members().stream().filter(Host::isUp).toList();
        watches.keySet().retainAll(running);
        running.forEach(host -> watches.computeIfAbsent(host, Watch::new).tick());
    }

    private Map<String, String> named() {
        List<ProposerView> proposers =
                watches.values().stream().map(watch -> watch.views.proposer()).filter(Objects::nonNull).toList();
        Map<String, String> named = new TreeMap<>();
        watches.forEach((host, watch) -> {
            if (watch.sickness != null) {
                named.put(host.toString(), watch.sickness.cause());
            } else if (UnheardMembers.isUnheard(host.type(), host.id(), proposers)) {
                named.put(host.toString(), "unheard");
            }
        });
        return named;
    }

    /** The health of one life of a host. A hang stops only the host's loop, and a pause stops its whole process. */
    private final class Watch {

        private final Host host;
        private final MemberHealth health;
        private final SimulatedPauses pauses = new SimulatedPauses();
        private MemberHealth.Views views;
        private @Nullable Sickness sickness;
        private long dueNanos;
        private long ranNanos;
        private long syncedNanos;

        Watch(Host host) {
            this.host = host;
            ranNanos = host.localNanos();
            syncedNanos = ranNanos;
            dueNanos = ranNanos + random.between(0, SECOND);
            health = new MemberHealth(LEASE_NANOS, ranNanos);
            views = viewsOf(host);
        }

        void tick() {
            long now = host.localNanos();
            if (!host.isPaused()) {
                ranNanos = now;
                pauses.onRun(now);
            }
            if (now >= dueNanos && (host.isHung() || !host.isPaused())) {
                dueNanos = now + SECOND;
                views = host.isHung() ? views : viewsOf(host);
                // This stands for the probe that syncs a file of each store once a second.
                syncedNanos = host.disk().commitNanos() < 10 * MILLIS ? now : syncedNanos;
                String halted = views.learner() == null ? null
                        : requireNonNull(cluster.learnerStores().http().running(host.id())).log().availability()
                                .halted();
                sickness = health.step(
                        new MemberHealth.Sample(views, now - ranNanos, pauses.sumNanos(), now - syncedNanos, halted),
                        now);
            }
        }
    }

    private MemberHealth.Views viewsOf(Host host) {
        HostedRoles roles = cluster.rolesOf(host);
        long now = host.localNanos();
        return new MemberHealth.Views(roles.acceptor() == null ? null : roles.acceptor().view(now),
                roles.proposer() == null ? null : roles.proposer().view(now),
                roles.learner() == null ? null : roles.learner().view(now), now);
    }
}
