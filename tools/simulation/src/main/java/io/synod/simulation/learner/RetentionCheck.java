package io.synod.simulation.learner;

import io.synod.cluster.RetentionLimits;
import io.synod.node.learner.call.RetentionCalls;
import io.synod.node.policy.retention.LearnerRetention;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.ChosenLimits;
import io.synod.retention.Retention;
import io.synod.simulation.check.ClusterChecker;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import io.synod.simulation.world.Phase;
import java.util.List;

/**
 * Configures the retention of learners, changes it as an operator, and checks that learners drop only what somebody has
 * allowed them to drop (rules K1 to K3). It acts in those runs about streams that limit only the number of instances.
 */
public final class RetentionCheck implements ClusterListener {

    /** In this share of its starts a learner is told no retention, and takes that of its store or of the cluster. */
    private static final double UNTOLD_SHARE = 0.1;

    /** In this share of its restarts a learner gets a configuration with a lower limit. */
    private static final double ROLLBACK_SHARE = 0.5;

    /** In this share of the orders, the operator drops the beginning of the log instead of setting a limit. */
    private static final double DROP_SHARE = 0.4;

    private static final long ORDER_NANOS_MEAN = 8_000_000_000L;

    private final Retention drawn;
    private final boolean acts;

    /** Whether no learner is configured, so that only an operator chooses limits. */
    private final boolean isUnconfigured;

    private final Phase busy;
    private final LearnerHttp http;
    private final SeededRandom random;
    private final ClusterChecker checker;
    private final Checks checks;

    private long lowestOrdered = Long.MAX_VALUE;
    /** The highest instance before which the operator has tried to drop the log (rule K15). */
    private long droppedBefore;
    private int orders;

    public RetentionCheck(Options options, Phase busy, LearnerHttp http, SeededRandom random,
            ClusterChecker checker, Checks checks) {
        this.drawn = options.cluster().keeping().retention();
        this.acts = actsIn(options);
        // A scenario keeps the whole log, and has no instance that its script does not cause.
        this.isUnconfigured = drawn.equals(Retention.ALL) || acts && random.nextBoolean();
        this.busy = busy;
        this.http = http;
        this.random = random;
        this.checker = checker;
        this.checks = checks;
    }

    /** Returns whether the operator and the checks take part in a run. */
    public static boolean actsIn(Options options) {
        Retention limits = options.cluster().keeping().retention();
        return options.mix() == Mix.STREAMS && !options.cluster().learnerMemory()
                && limits.instancesMax() != Long.MAX_VALUE && limits.bytesMax() == Long.MAX_VALUE
                && limits.ageMillisMax() == Long.MAX_VALUE;
    }

    /** @param continues whether the learner starts on a store with instances of the present log */
    LearnerRetention.Settings settings(boolean continues, long localBytesMax, SeededRandom own) {
        // A founder without limits lifts those of the whole cluster, and then no learner would ever have to skip.
        boolean isUntold = own.chance(UNTOLD_SHARE) && (acts || checker.logId().isKnown());
        ChosenLimits told = isUntold || isUnconfigured ? ChosenLimits.NONE : drawn.toLimits();
        if (acts && continues && random.chance(ROLLBACK_SHARE)) {
            told = new ChosenLimits(Long.MAX_VALUE, Long.MAX_VALUE, Math.max(1, drawn.instancesMax() / 4));
        }
        return new LearnerRetention.Settings(told, localBytesMax);
    }

    @Override
    public void start() {
        if (acts) {
            busy.repeat(ORDER_NANOS_MEAN, random, this::order);
        }
    }

    private void order() {
        List<HostedLearner> running = http.running();
        if (running.isEmpty()) {
            return;
        }
        HostedLearner service = random.oneOf(running);
        long instances = random.logBetween(drawn.instancesMax() / 2, 4 * drawn.instancesMax());
        long before = random.fork("drops " + ++orders).chance(DROP_SHARE)
                ? random.between(1, service.part().log().last() + 1) : 0;
        lowestOrdered = before > 0 ? lowestOrdered : Math.min(lowestOrdered, instances);
        droppedBefore = Math.max(droppedBefore, before);
        var _ = service.scheduler().start("operator", () -> {
            try {
                RetentionCalls calls = service.part().retention();
                var _ = before > 0 ? calls.dropBefore(before, true)
                        : calls.set(new RetentionLimits(null, null, instances), true);
            } catch (ProblemException | InterruptedException _) {
                // The log's level is too low, a checkpoint needs the log, nothing is decided, or the learner stops.
            }
        });
    }

    /**
     * Retention has moved a learner's first instance.
     *
     * @param last the last instance that the learner has delivered
     */
    void cut(Host host, long before, long first, long last) {
        if (!acts || first <= droppedBefore) {
            return;
        }
        long had = last + 1 - before;
        checks.that(!isUnconfigured || had > lowestOrdered, "K2",
                "%s drops the values before instance %d by a limit that nobody has chosen", host, first);
        checks.that(had > Math.min(drawn.instancesMax(), lowestOrdered), "K3",
                "%s drops some of its %d instances, and nobody has lowered the limit so far", host, had);
    }
}
