package io.synod.simulation.cluster;

import static io.synod.simulation.cluster.DirectedRun.MILLIS;
import static io.synod.simulation.cluster.HealthRun.SECOND;

import io.synod.acceptor.Acceptor;
import io.synod.simulation.disk.LearnerDisk;
import io.synod.simulation.world.Host;
import java.util.List;

/** What can befall one member of a {@link HealthRun}. */
enum MemberFault {

    DEAF, MUTE, VANISHED, CUT_FROM_LEADER, CUT_TO_LEADER, CUT_WITH_LEADER, CUT_WITH_FOLLOWER, STOPPED, SHORT_STUTTER,
    STUTTER, LONG_STUTTER, HUNG_DISK, FULL_DISK, SLOW_LINE, SLOW_SENDING, CHOKED_LINE, FAR_BEHIND;

    /** How long a fault lasts. */
    static final int SECONDS = 15;
    private static final long NANOS = SECONDS * SECOND;
    /** A line of 1 Mbit/s carries a third of the heavy load. */
    private static final long SLOW_BYTES_PER_SECOND = 125_000;

    /** A slow line does no harm while it carries the load. */
    boolean needsLoad() {
        return this == SLOW_LINE || this == SLOW_SENDING || this == CHOKED_LINE || this == FAR_BEHIND;
    }

    void begin(HealthRun health, Host victim) {
        DirectedRun run = health.run;
        List<Host> one = List.of(victim);
        List<Host> leader = List.of(run.cluster.leader());
        switch (this) {
            case DEAF -> run.cut(health.members(), one, NANOS);
            case MUTE -> run.cut(one, health.members(), NANOS);
            case VANISHED -> cutBothWays(run, one, run.without(one));
            case CUT_FROM_LEADER -> run.cut(leader, one, NANOS);
            case CUT_TO_LEADER -> run.cut(one, leader, NANOS);
            case CUT_WITH_LEADER -> cutBothWays(run, one, leader);
            case CUT_WITH_FOLLOWER -> cutBothWays(run, one, health.members().stream()
                    .filter(host -> !one.contains(host) && !leader.contains(host)).limit(1).toList());
            case STOPPED -> victim.hang(100);
            case SHORT_STUTTER -> stutter(health, victim, 200);
            case STUTTER -> stutter(health, victim, 800);
            case LONG_STUTTER -> stutter(health, victim, 2_000);
            case HUNG_DISK -> {
                victim.disk().hang(run.nowNanos() + NANOS);
                LearnerDisk log = victim.isLearner() ? run.cluster.learnerStores().ownDisk(victim.id()) : null;
                if (log != null) {
                    log.device().hang(run.nowNanos() + NANOS);
                }
            }
            case FULL_DISK -> setFull(run.cluster, victim, true);
            case SLOW_LINE -> run.cluster.limit(victim, SLOW_BYTES_PER_SECOND, SLOW_BYTES_PER_SECOND);
            case SLOW_SENDING -> run.cluster.limit(victim, 0, SLOW_BYTES_PER_SECOND);
            case CHOKED_LINE -> run.cluster.limit(victim, SLOW_BYTES_PER_SECOND / 8, 0);
            case FAR_BEHIND -> {
                run.cluster.crash(victim, false, 10 * SECOND);
                var _ = health.watch(10);
                // The line carries the load, but little more.
                run.cluster.limit(victim, 3 * SLOW_BYTES_PER_SECOND, 0);
            }
        }
    }

    /** Ends the faults that do not end by themselves. */
    static void cure(HealthRun health, Host victim) {
        health.eachTick(_ -> {});
        health.cluster.limit(victim, 0, 0);
        setFull(health.cluster, victim, false);
        victim.resume();
    }

    private static void cutBothWays(DirectedRun run, List<Host> some, List<Host> others) {
        run.cut(some, others, NANOS);
        run.cut(others, some, NANOS);
    }

    /** The victim runs for a fifth of the time. */
    private static void stutter(HealthRun health, Host victim, int pauseMillis) {
        health.eachTick(millis -> {
            if (millis % (pauseMillis * 5 / 4) == 0) {
                health.run.pause(victim, pauseMillis * MILLIS);
            }
        });
    }

    private static void setFull(Cluster cluster, Host host, boolean isFull) {
        Acceptor acceptor = cluster.rolesOf(host).acceptor();
        if (acceptor != null) {
            host.execute((_, _) -> acceptor.diskNearlyFull(isFull));
        }
        if (host.isLearner()) {
            cluster.learnerStores().setFull(host.id(), isFull);
        }
    }
}
