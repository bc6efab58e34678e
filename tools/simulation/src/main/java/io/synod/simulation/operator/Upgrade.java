package io.synod.simulation.operator;

import io.synod.protocol.Levels;
import io.synod.protocol.NodeType;
import io.synod.simulation.fault.Misconfigurations;
import io.synod.simulation.fault.Nemesis;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.node.RoleFactory;
import io.synod.simulation.option.MemberOptions;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operator restarts one host after the other with a new build. There are two kinds of upgrade.
 *
 * <p>In the first, only the new build speaks the newest protocol level. The operator goes back on some hosts, and has
 * the level raised when all run the new build. By mistake one host may keep the old build.
 *
 * <p>In the second, the old build speaks that level too, but has left the log at a lower one, as release 0.7.0 does.
 * The first leader with the new build raises the level (rule M27).
 */
public final class Upgrade {

    private static final Levels NEW_BUILD = Levels.OWN;
    private static final long STEP_NANOS_MAX = 1_000_000_000L;
    private static final double GOES_BACK = 0.1;

    private final Surroundings around;
    private final SeededRandom random;
    private final MemberOptions options;
    private final Nemesis.Victim victim;
    private final MembersOperator members;
    private final Misconfigurations misconfigurations;
    private final RoleFactory roles;

    /** The hosts, by index, that start with the new build. */
    private final BitSet installed = new BitSet();

    private @Nullable Host forgotten;
    private boolean raising;

    public Upgrade(Surroundings around, SeededRandom random, Nemesis.Victim victim, MembersOperator members,
            Misconfigurations misconfigurations, RoleFactory roles) {
        this.around = around;
        this.random = random;
        this.options = around.options().members();
        this.victim = victim;
        this.members = members;
        this.misconfigurations = misconfigurations;
        this.roles = roles;
    }

    /** Returns what the build speaks that a host starts with. */
    public Levels levelsOf(Host host) {
        return options.upgradeNanos() == 0 || !options.isRaisedByOperator() || installed.get(host.index())
                ? newBuildOf(host)
                : new Levels(Levels.OLDEST, options.formingLevel());
    }

    /** A client stays at the highest level of clients, so it stops if it is shown a higher one (rule M26). */
    private static Levels newBuildOf(Host host) {
        return host.type() == NodeType.CLIENT ? NEW_BUILD.ofClients() : NEW_BUILD;
    }

    public void start() {
        if (options.upgradeNanos() > 0 && !options.isRaisedByOperator()) {
            around.events().after(options.upgradeNanos(), () -> {
                around.faults().upgrades++;
                roles.raiseLevel();
                restartNext();
            });
        } else if (options.upgradeNanos() > 0) {
            around.events().after(options.upgradeNanos(), () -> {
                forgotten = misconfigurations.errs() ? misconfigurations.pick(_ -> true) : null;
                step();
            });
        }
    }

    private void restartNext() {
        List<Host> old = victim.hosts().stream().filter(host -> !installed.get(host.index())).toList();
        if (around.faulty().isOver()) {
            if (old.isEmpty() || around.checker().level() >= Levels.BOUND) {
                return;
            }
            // Appends wait below that level (rule T12), and a leader of the old build needs an order to raise it.
            members.raiseLevel(Levels.FLOOR);
        } else if (!old.isEmpty()) {
            restart(random.oneOf(old), true);
        } else if (around.options().cluster().learnerMemory()) {
            members.raiseLevel(Levels.FLOOR);
        }
        around.events().after(random.between(1, STEP_NANOS_MAX), this::restartNext);
    }

    private void step() {
        if (around.faulty().isOver()) {
            return;
        }
        List<Host> old =
                victim.hosts().stream().filter(host -> !host.equals(forgotten) && !runsNewBuild(host)).toList();
        if (old.isEmpty()) {
            raise();
        } else if (!raising && random.chance(GOES_BACK)) {
            restart(random.oneOf(victim.hosts()), false);
        } else {
            restart(random.oneOf(old), true);
        }
        around.events().after(random.between(1, STEP_NANOS_MAX), this::step);
    }

    private boolean runsNewBuild(Host host) {
        return (host.isUp() ? host.node().settings().levels() : levelsOf(host)).equals(newBuildOf(host));
    }

    private void restart(Host host, boolean withNewBuild) {
        if (!host.equals(forgotten) && (!host.isUp() || !host.isForgetful() || victim.mayForget(host))) {
            installed.set(host.index(), withNewBuild);
            if (host.isUp()) {
                victim.stop(host, random.between(1, STEP_NANOS_MAX));
            }
        }
    }

    /** Asks again and again: a change may be lost with its leader, or be left out by a recovery. */
    private void raise() {
        Host old = forgotten;
        if (!raising && old != null) {
            if (misconfigurations.excuses(old)) {
                // It has another mistake, whose correction would leave the old build there.
                return;
            }
            misconfigurations.made(old, () -> installed.set(old.index()));
        }
        around.faults().upgrades += raising ? 0 : 1;
        raising = true;
        members.raiseLevel(NEW_BUILD.highest());
    }
}
