package io.synod.simulation;

import io.synod.protocol.Mixing;
import io.synod.simulation.check.Checks;
import io.synod.simulation.check.RunFailure;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Trace;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run: a cluster under faults for a while, which then heals and must make progress. Everything that happens follows
 * from the options, which follow from the seed. Single-threaded; runs do not disturb each other.
 */
public final class Simulation {

    private static final long SECOND = 1_000_000_000L;
    private static final long POLL_NANOS = SECOND / 4;
    /** Users continue for this long after the heal. */
    private static final long HEALTHY_LOAD_NANOS = 3 * SECOND;
    /** Then all open values must get their outcomes in this time, and so must those submitted after that. */
    private static final long PATIENCE_NANOS = 30 * SECOND;
    /** A copy waits for a minute for a silent learner that may have what the other learners have dropped. */
    private static final long COPY_PATIENCE_NANOS = PATIENCE_NANOS + 60 * SECOND;

    private final Options options;
    private final EventQueue events = new EventQueue();
    private final EventLimit eventLimit;
    private final FaultCounters faults = new FaultCounters();
    private final Checks checks = new Checks();
    private final Trace trace;
    private final Cluster cluster;

    private Simulation(Options options, Roles roles, @Nullable Consumer<String> lines, boolean verbose) {
        this.options = options;
        this.eventLimit = new EventLimit(options.faultyNanos() + HEALTHY_LOAD_NANOS);
        this.trace = new Trace(events, lines, verbose);
        SeededRandom random = new SeededRandom(Mixing.mix(options.seed())).fork(options.mix().name());
        this.cluster = new Cluster(options, roles, events, random, faults, checks, trace);
    }

    /** Runs a cluster of genuine roles. */
    public static Result run(Options options) {
        return run(options, Roles.GENUINE, null, false);
    }

    /**
     * Runs a cluster of the given roles.
     *
     * @param lines takes the lines of the trace; null for none
     * @param verbose whether the trace has a line for each message
     */
    public static Result run(
            Options options, Roles roles, @Nullable Consumer<String> lines, boolean verbose) {
        return new Simulation(options, roles, lines, verbose).run();
    }

    private Result run() {
        @Nullable RunFailure failure = null;
        try {
            cluster.start();
            pass(options.faultyNanos());
            trace.record("heal");
            cluster.heal();
            pass(HEALTHY_LOAD_NANOS);
            cluster.restUsers();
            await("an outcome for each value, and an answer for each read", cluster.liveness()::openCalls);
            await("the calls of applications", cluster.workload()::openCalls, COPY_PATIENCE_NANOS);
            cluster.submit(1);
            await("the probes' outcomes, one leader, and level learners", cluster.liveness()::obstacle);
            cluster.liveness().checkEnd();
            if (cluster.recoverIfHalted()) {
                pass(2 * HEALTHY_LOAD_NANOS);
                cluster.submit(1);
                await("a recovery of the halted cluster", cluster.liveness()::obstacle);
            }
            cluster.workload().judge();
        } catch (RunFailure found) {
            failure = found;
            trace.record(String.valueOf(found.getMessage()));
        } catch (RuntimeException bug) {
            failure = RunFailure.crash("the simulation", bug);
            trace.record(String.valueOf(failure.getMessage()));
        }
        return new Result(
                options,
                failure,
                cluster.liveness().isProgressDemanded(),
                events.nowNanos(),
                events.executed(),
                checks.made(),
                cluster.decided(),
                cluster.delivered(),
                cluster.appendsTold(),
                faults,
                trace.hash());
    }

    private void pass(long nanos) {
        long untilNanos = events.nowNanos() + nanos;
        while (events.step(untilNanos)) {
            eventLimit.check(events.nowNanos(), events.executed());
        }
    }

    private void await(String what, Supplier<@Nullable String> obstacle) {
        await(what, obstacle, PATIENCE_NANOS);
    }

    /** Waits until there is no obstacle left; the wait starts again with every value that is delivered. */
    private void await(String what, Supplier<@Nullable String> obstacle, long patienceNanos) {
        long untilNanos = events.nowNanos() + patienceNanos;
        long delivered = cluster.delivered();
        String last = obstacle.get();
        while (last != null) {
            if (events.nowNanos() >= untilNanos) {
                if (cluster.liveness().isProgressDemanded()) {
                    throw RunFailure.liveness("waited %d s for %s: %s", patienceNanos / SECOND, what, last);
                }
                return;
            }
            pass(POLL_NANOS);
            last = obstacle.get();
            if (cluster.delivered() > delivered) {
                delivered = cluster.delivered();
                untilNanos = events.nowNanos() + patienceNanos;
            }
        }
    }
}
