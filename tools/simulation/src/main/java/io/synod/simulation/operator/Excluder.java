package io.synod.simulation.operator;

import io.synod.learner.Learner;
import io.synod.protocol.NodeType;
import io.synod.simulation.fault.Nemesis;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.HostedRoles;
import io.synod.simulation.option.ClusterOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the learner that trims not to wait for another one: sometimes for one that was just taken down for long, and
 * sometimes for one that runs, which acceptors must refuse.
 */
public final class Excluder {

    private static final long NANOS_MEAN = 1_500_000_000L;
    private static final long DOWN_NANOS_MIN = 1_000_000_000L;
    private static final long DOWN_NANOS_MAX = 10_000_000_000L;
    private static final double TAKEN_DOWN = 0.2;

    private final Surroundings around;
    private final SeededRandom random;
    private final ClusterOptions settings;
    private final List<HostedRoles> hostedRoles;
    private final Nemesis.Victim victim;

    /** @param hostedRoles the roles on each host, by its index */
    public Excluder(Surroundings around, SeededRandom random, List<HostedRoles> hostedRoles, Nemesis.Victim victim) {
        this.around = around;
        this.random = random;
        this.settings = around.options().cluster();
        this.hostedRoles = hostedRoles;
        this.victim = victim;
    }

    public void start() {
        if (settings.excludeNanos() > 0 && settings.trimEvery() > 0 && settings.layout().learners() > 1) {
            around.faulty().repeat(NANOS_MEAN, random,
                    () -> exclude(random.between(1, settings.layout().learners() - 1)));
        }
    }

    private void exclude(int gone) {
        Host other = hostOf(gone);
        if (random.chance(TAKEN_DOWN) && other != null && other.type() == NodeType.LEARNER) {
            victim.stop(other, random.between(DOWN_NANOS_MIN, DOWN_NANOS_MAX));
        }
        Host trimmer = hostOf(0);
        Learner learner = trimmer == null ? null : hostedRoles.get(trimmer.index()).learner();
        if (trimmer != null && learner != null) {
            around.checker().learnerExcluded(gone);
            trimmer.execute((nowNanos, effects) -> learner.requestTrim(0,
                    Math.max(1, learner.delivered() - settings.trimSlack()), List.of(gone), nowNanos, effects));
        }
    }

    /** The host of a learner, if it is up. */
    private @Nullable Host hostOf(int id) {
        for (Host host : victim.hosts()) {
            Learner learner = hostedRoles.get(host.index()).learner();
            if (host.isUp() && learner != null && learner.id() == id) {
                return host;
            }
        }
        return null;
    }
}
