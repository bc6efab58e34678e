package io.synod.simulation.fault;

import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The hosts that an operator has left with a wrong configuration or an old build. Such a node may stop and say why,
 * which no other may. The operator then corrects it, and restarts it.
 */
public final class Misconfigurations {

    private static final long NOTICE_NANOS_MAX = 3_000_000_000L;

    private final Surroundings around;
    private final SeededRandom random;
    private final Nemesis.Victim victim;

    /** What corrects each mistake, by the host. */
    private final Map<Host, Runnable> corrections = new LinkedHashMap<>();

    public Misconfigurations(Surroundings around, SeededRandom random, Nemesis.Victim victim) {
        this.around = around;
        this.random = random;
        this.victim = victim;
    }

    /** Returns whether the operator makes a mistake in what is done now. */
    public boolean errs() {
        boolean errs = !around.faulty().isOver() && random.chance(around.options().members().mistakeShare());
        around.faults().mistakes += errs ? 1 : 0;
        return errs;
    }

    /**
     * Returns a host without a mistake, of those that fit; null if there is none. The host keeps its stores when the
     * operator restarts it.
     */
    public @Nullable Host pick(Predicate<Host> fits) {
        List<Host> hosts = victim.hosts().stream().filter(fits)
                .filter(host -> !host.isForgetful() && !corrections.containsKey(host)).toList();
        return hosts.isEmpty() ? null : random.oneOf(hosts);
    }

    /** A host is left with a mistake, which is noticed after a while. */
    public void made(Host host, Runnable correction) {
        corrections.put(host, correction);
        around.events().after(random.between(NOTICE_NANOS_MAX, 3 * NOTICE_NANOS_MAX), () -> correct(host));
    }

    /** Returns whether a host may stop as one that cannot take part. */
    public boolean excuses(Host host) {
        return corrections.containsKey(host);
    }

    private void correct(Host host) {
        Runnable correction = corrections.remove(host);
        if (correction != null) {
            correction.run();
            if (host.isUp()) {
                victim.crash(host, false, 1);
            }
        }
    }

    /** Corrects all mistakes. */
    public void correctAll() {
        List.copyOf(corrections.keySet()).forEach(this::correct);
    }
}
