package io.synod.simulation;

import io.synod.protocol.BitMixer;
import io.synod.simulation.call.LastConsumer;
import io.synod.simulation.cluster.Cluster;
import io.synod.simulation.cluster.Result;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.node.Roles;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.EventQueue;
import io.synod.simulation.world.FaultCounters;
import io.synod.simulation.world.Trace;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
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
    private static final long TIMEOUT_NANOS = 30 * SECOND;
    /** A copy waits for a minute for a silent learner that may have what the other learners have dropped. */
    private static final long COPY_TIMEOUT_NANOS = TIMEOUT_NANOS + 60 * SECOND;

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
        SeededRandom random = new SeededRandom(BitMixer.mix(options.seed())).fork(options.mix().name());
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
            await("the calls of applications", cluster.workload()::openCalls, COPY_TIMEOUT_NANOS,
                    cluster::delivered);
            boolean isSettled = probe("the probes' outcomes, one leader, and level learners");
            cluster.liveness().checkEnd();
            if (cluster.recoverIfHalted()) {
                pass(2 * HEALTHY_LOAD_NANOS);
                isSettled = probe("a recovery of the halted cluster");
            }
            if (isSettled) {
                await("the connections", cluster.workload().probeConnections(), TIMEOUT_NANOS, () -> 0);
                await("the owners of a consumer", cluster.workload().probeOwners(), 2 * TIMEOUT_NANOS, () -> 0);
                await("the history", cluster.liveness()::lackedHistory, TIMEOUT_NANOS, () -> 0);
                await("the last erasure", cluster.completion()::obstacle);
                for (LastConsumer consumer : cluster.workload().startLastConsumers()) {
                    await("a consumer's results", consumer::obstacle, 2 * TIMEOUT_NANOS, consumer::progress);
                }
            }
            cluster.completion().checkEnd();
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

    /** Submits a value through each client, and returns whether the cluster has settled and can make progress. */
    private boolean probe(String what) {
        long before = cluster.decided();
        cluster.submit(1);
        return await(what, cluster.liveness()::obstacle) && cluster.liveness().isProgressDemanded()
                && await("the log's time", () -> missingTime(before), TIMEOUT_NANOS, () -> 0);
    }

    /** A leader may not have heard all clocks yet when the first probes come, so further probes follow. */
    private @Nullable String missingTime(long after) {
        if (!cluster.liveness().lacksTimeAfter(after)) {
            return null;
        }
        cluster.submit(1);
        return "C1: a majority of the clocks agree, but no instance after " + after + " has a timestamp";
    }

    private boolean await(String what, Supplier<@Nullable String> obstacle) {
        return await(what, obstacle, TIMEOUT_NANOS, cluster::delivered);
    }

    /**
     * Waits until there is no obstacle left. The wait starts again whenever {@code progress} rises.
     *
     * @return false if an obstacle is left in a cluster of which no progress is demanded
     */
    private boolean await(String what, Supplier<@Nullable String> obstacle, long timeoutNanos, LongSupplier progress) {
        long untilNanos = events.nowNanos() + timeoutNanos;
        long reached = progress.getAsLong();
        String last = obstacle.get();
        while (last != null) {
            if (events.nowNanos() >= untilNanos) {
                if (cluster.liveness().isProgressDemanded()) {
                    throw RunFailure.liveness("waited %d s for %s: %s", timeoutNanos / SECOND, what, last);
                }
                return false;
            }
            pass(POLL_NANOS);
            last = obstacle.get();
            if (progress.getAsLong() > reached) {
                reached = progress.getAsLong();
                untilNanos = events.nowNanos() + timeoutNanos;
            }
        }
        return true;
    }
}
