package io.synod.simulation.cluster;

import io.synod.learner.Learner;
import io.synod.learner.output.Delivered;
import io.synod.learner.output.ErasureOutcome;
import io.synod.model.ErasureCall;
import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Continuation;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Submit;
import io.synod.role.Output;
import io.synod.simulation.call.Position;
import io.synod.simulation.call.StreamUpdater;
import io.synod.simulation.failure.Checks;
import io.synod.simulation.learner.HostedLearner;
import io.synod.simulation.learner.Surroundings;
import io.synod.simulation.random.SeededRandom;
import io.synod.simulation.reference.DecidedLog;
import io.synod.simulation.reference.ErasedForms;
import io.synod.simulation.world.ClusterListener;
import io.synod.simulation.world.Host;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Erases streams at random moments, through any learner, and checks that the log has no other erasures (rule E1). */
final class ErasureOperator implements ClusterListener {

    private static final long DEADLINE_NANOS = 3_000_000_000L;
    private static final long KILL_NANOS_MAX = 1_000_000;
    private static final int BEHIND_INSTANCES_MAX = 300;
    private static final int INDEX_MAX = 3;
    /** The learner's service has the lower numbers, for the erasures that it inherits. */
    private static final long FIRST_REQUEST = 1L << 40;

    private final Surroundings around;
    private final SeededRandom random;
    /** Draws the erasures that end right before or right after the last value of their stream. */
    private final SeededRandom edges;
    private final SeededRandom kills;
    /** The mean time between two erasures, or bursts of them; 0 if there are none. */
    private final long nanosMean;
    private final Cluster cluster;
    private final Checks checks;
    /** In the order of the requests. */
    private final List<ErasureCall> calls = new ArrayList<>();
    private final Set<LogEntry.Erasure> asked = new HashSet<>();
    private final Map<LogEntry.Erasure, Host> askers = new HashMap<>();
    /** The erasures that learners have delivered, in any log. */
    private final Set<LogEntry.Erasure> made = new HashSet<>();
    private final double lostShare;
    /** The copies that have waited for their turn, the newest last. */
    private final ArrayDeque<ErasedForms.Copy> waited = new ArrayDeque<>();
    /** A later erasure purges all that came before it, so some runs must go on long after their last erasure. */
    private int burstsLeft;
    private boolean isHealed;

    ErasureOperator(Surroundings around, SeededRandom random, Cluster cluster) {
        this.around = around;
        this.random = random;
        this.edges = random.fork("edges");
        this.kills = random.fork("kills");
        this.nanosMean = around.options().load().erasureNanosMean();
        this.cluster = cluster;
        this.checks = around.checks();
        this.lostShare = nanosMean == 0 ? 0 : random.pick(0.0, 0.1, 0.3);
        this.burstsLeft = random.fork("bursts").pick(2, 5, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    @Override
    public void start() {
        if (nanosMean > 0) {
            around.busy().after(1 + random.exponential(nanosMean), () -> {
                if (burstsLeft-- > 0) {
                    for (int left = random.pick(1, 1, 2, 6); left > 0; left--) {
                        erase();
                    }
                    start();
                }
            });
        }
    }

    /**
     * Returns whether a proposer loses a message, as when a link gives up. Later values of the session then wait for
     * their turn in the log. The network's faults alone seldom cause that, and erasures have most to do for it.
     */
    boolean loses(Message message) {
        return message instanceof Submit && !isHealed && random.chance(lostShare);
    }

    /** Learners may repeat the erasures of the lost instances, limited to the part that both logs have (rule E11). */
    @Override
    public void logEnded(Continuation next) {
        LogPosition end = LogPosition.atStartOf(next.instance() + 1);
        made.stream().filter(erasure -> end.isBefore(erasure.before()))
                .forEach(erasure -> asked.add(new LogEntry.Erasure(erasure.stream(), end)));
    }

    @Override
    public void heal() {
        isHealed = true;
    }

    private void erase() {
        List<HostedLearner> running = cluster.learnerStores().http().running();
        if (running.isEmpty()) {
            return;
        }
        HostedLearner service = random.oneOf(running);
        Learner learner = service.learner();
        service.host().execute((nowNanos, effects) -> {
            if (learner.delivered() > 0) {
                String stream = someStream();
                LogPosition before = random.nextBoolean() ? new LogPosition(learner.delivered() + 1, 0)
                        : new LogPosition(before(learner.delivered()), random.between(0, INDEX_MAX));
                LogPosition end = cluster.checker().log().streams().endOf(stream);
                if (edges.nextBoolean() && !end.isNowhere() && end.instance() <= learner.delivered()) {
                    before = new LogPosition(end.instance(), end.index() + edges.between(0, 1));
                }
                LogEntry.Erasure erasure = new LogEntry.Erasure(Bytes.ofUtf8(stream), before);
                asked.add(erasure);
                askers.put(erasure, service.host());
                calls.add(cluster.history().erase("an operator at " + service.host(), stream,
                        Position.inHistory(before)));
                learner.requestErasure(FIRST_REQUEST + calls.size() - 1, erasure, nowNanos + DEADLINE_NANOS, nowNanos,
                        effects);
            }
        });
    }

    private long before(long instance) {
        return Math.max(1, instance + 1 - random.logBetween(1, BEHIND_INSTANCES_MAX));
    }

    /** Prefers the streams of values that have waited, and of the newest batches, whose values may be sent again. */
    private String someStream() {
        if (around.options().aimsAtUpdates()
                && !cluster.checker().log().streams().endOf(StreamUpdater.QUIET_STREAM).isNowhere()
                && random.chance(0.7)) {
            return StreamUpdater.QUIET_STREAM;
        }
        if (!waited.isEmpty() && random.nextBoolean()) {
            return waited.removeLast().streams().getFirst();
        }
        DecidedLog log = cluster.checker().log().decided();
        for (long instance = Math.min(log.watermark(), before(log.watermark())); instance >= 1; instance--) {
            List<ErasedForms.Copy> copies = ErasedForms.copiesIn(log.decided(instance));
            if (!copies.isEmpty()) {
                return random.oneOf(copies).streams().getLast();
            }
        }
        return "s1";
    }

    @Override
    public void output(Host host, Output output) {
        if (output instanceof ErasureOutcome outcome && outcome.request() >= FIRST_REQUEST) {
            ErasureCall call = calls.get((int) (outcome.request() - FIRST_REQUEST));
            switch (outcome.kind()) {
                case DELIVERED -> {
                    checks.that(cluster.checker().isLeftBehind(host.id()) || !isMarkBefore(outcome.instance()), "E13",
                            "the erasure in instance %d is acknowledged before the mark has moved", outcome.instance());
                    call.acknowledged(Objects.requireNonNull(cluster.rolesOf(host).learner()).logId().toString(),
                            outcome.instance());
                }
                case NOT_UPGRADED, OVERLOADED -> call.refused();
                case UNKNOWN -> {}
            }
        } else if (output instanceof Delivered delivered && host.isLearner()
                && !cluster.checker().isLeftBehind(host.id())) {
            delivered.runs().stream().filter(run -> nanosMean > 0 && run.body().offsetIn(delivered.batch()) < 0)
                    .forEach(run -> waited.addAll(ErasedForms.copiesIn(run)));
            for (LogEntry.Erasure erasure : LogEntry.Erasure.allIn(delivered.batch())) {
                checks.that(asked.contains(erasure) && cluster.checker().levelAt(delivered.instance()) >= Levels.BOUND,
                        "E1", "instance %d has %s, which nobody has asked for or its level lacks",
                        delivered.instance(), erasure);
                made.add(erasure);
                if (host.equals(askers.remove(erasure)) && isMarkBefore(delivered.instance()) && kills.chance(0.2)) {
                    around.events().after(kills.between(0, KILL_NANOS_MAX), () -> kill(host));
                }
            }
        }
    }

    private boolean isMarkBefore(long instance) {
        long mark = cluster.checker().log().streams().mark();
        return mark > 0 && mark < instance;
    }

    /** Kills a learner between its erasure and the move of the mark, which is then left to the others (rule E13). */
    private void kill(Host host) {
        if (!isHealed && host.isUp() && (!host.isForgetful() || cluster.mayForget(host))) {
            around.faults().commands.merge("killed in an erasure", 1L, Long::sum);
            cluster.crash(host, false, kills.logBetween(KILL_NANOS_MAX, DEADLINE_NANOS));
        }
    }
}
