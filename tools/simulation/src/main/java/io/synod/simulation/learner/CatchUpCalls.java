package io.synod.simulation.learner;

import io.synod.catchup.CatchUp;
import io.synod.catchup.CatchUpEffect;
import io.synod.catchup.PartVerdict;
import io.synod.learner.CatchUpProgress;
import io.synod.learner.Learner;
import io.synod.learner.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.RewrittenBatch;
import io.synod.runtime.LoopTask;
import io.synod.simulation.learner.Refusal.Reason;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs a learner's {@link CatchUp}, and makes its calls to the other learners. Some peers give wrong batches. */
final class CatchUpCalls {

    private static final long CALL_NANOS_MAX = 50_000_000;
    private static final int INSTANCES_AN_ANSWER_MAX = 1_000;
    private static final int PART_INSTANCES_MAX = 100;

    private final CatchUp catchUp;
    private final Learner learner;
    private final Peers peers;
    private final Life life;
    private final SeededRandom random;
    private final Surroundings around;
    private boolean isNeeded;
    /** Whether a step or a call is under way, at whose end the next step follows. */
    private boolean isWorking;

    CatchUpCalls(Learner learner, Peers peers, Life life, SeededRandom random, Surroundings around) {
        this.catchUp = new CatchUp(!around.options().cluster().learnerMemory());
        this.learner = learner;
        this.peers = peers;
        this.life = life;
        this.random = random;
        this.around = around;
    }

    /** The acceptors can no longer supply the learner's next instance. */
    void need() {
        isNeeded = true;
        wake();
    }

    private void wake() {
        if (!isWorking) {
            isWorking = true;
            next();
        }
    }

    private void next() {
        onLoop(random.between(1, CALL_NANOS_MAX), (nowNanos, _) -> step(nowNanos));
    }

    private void onLoop(long nanos, LoopTask task) {
        life.after(nanos, () -> life.host().execute(task));
    }

    private void step(long nowNanos) {
        if (isNeeded) {
            isNeeded = false;
            catchUp.need();
        }
        isWorking = false;
        for (CatchUpEffect effect : catchUp.step(learner.progress(), peers.all(), nowNanos)) {
            around.trace().print(() -> life.host() + ": " + effect);
            switch (effect) {
                case CatchUpEffect.TakeLog(String peer, long from) -> takeLog(peer, from);
                case CatchUpEffect.ListSnapshots(String peer) -> listSnapshots(peer);
                case CatchUpEffect.TakeSnapshot(String peer, long instance) -> takeSnapshot(peer, instance);
                case CatchUpEffect.Wait(long nanos) -> life.after(nanos, this::wake);
                case CatchUpEffect.Inform _ -> {}
                case CatchUpEffect.Warn(String text) -> around.trace().record(life.host() + " warns: " + text);
            }
        }
    }

    private void takeLog(String peer, long from) {
        isWorking = true;
        int instances = random.between(1, INSTANCES_AN_ANSWER_MAX);
        peers.call(peer, answers -> answers.log(from, instances), reply -> {
            switch (reply.answer()) {
                case Answer.Ok<List<Bytes>>(var batches) -> learn(reply.log(), from, batches, 0);
                case Answer.Failed<List<Bytes>> failed -> {
                    if (failed.reason() == Reason.GONE || failed.reason() == Reason.DAMAGED) {
                        catchUp.onLogLacking(peer);
                    }
                    next();
                }
            }
        });
    }

    /** Hands the batches of an answer to the learner, a part at a time. */
    private void learn(LogId logId, long first, List<Bytes> batches, long afterNanos) {
        if (batches.isEmpty()) {
            next();
            return;
        }
        int count = Math.min(batches.size(), random.between(1, PART_INSTANCES_MAX));
        onLoop(afterNanos, (nowNanos, effects) -> {
            CatchUpProgress learned = learner.learn(logId, first, spoiled(batches.subList(0, count), first), nowNanos,
                    effects);
            around.checker().recorded(learner.id(), learner.delivered());
            switch (PartVerdict.of(learned, first, count)) {
                case TAKEN -> {
                    around.faults().erasures.replayed +=
                            batches.stream().limit(count).filter(batch -> RewrittenBatch.headLength(batch) > 0).count();
                    learn(logId, first + count, batches.subList(count, batches.size()), 0);
                }
                case AGAIN -> learn(logId, first, batches, PartVerdict.ROOM_WAIT_NANOS);
                case WRONG, TOO_LATE -> next();
            }
        });
    }

    /** Sometimes replaces the first batch of which acceptors have shown the learner what was decided. */
    private List<Bytes> spoiled(List<Bytes> part, long first) {
        List<Bytes> given = new ArrayList<>(part);
        if (random.chance(around.options().learnerFaults().wrongShare())) {
            IntStream.range(0, part.size()).filter(at -> learner.knowsDecision(first + at)).findFirst()
                    .ifPresent(at -> {
                        around.faults().wrongBatches++;
                        given.set(at, part.get(at).isEmpty() ? Bytes.ofUtf8("wrong") : Bytes.EMPTY);
                    });
        }
        return given;
    }

    private void listSnapshots(String peer) {
        isWorking = true;
        peers.call(peer, PeerAnswers::snapshots, reply -> {
            if (reply.answer() instanceof Answer.Ok<List<Long>>(var instances)) {
                catchUp.onSnapshots(peer, instances);
            }
            next();
        });
    }

    private void takeSnapshot(String peer, long instance) {
        isWorking = true;
        peers.call(peer, answers -> answers.snapshot(instance), reply -> {
            if (!(reply.answer() instanceof Answer.Ok<Bytes>(var state))) {
                next();
                return;
            }
            LearnerSnapshot snapshot = new LearnerSnapshot(instance, reply.log(), state);
            life.host().execute((_, effects) -> {
                if (learner.restore(snapshot, learner.read(snapshot), effects).accepted()) {
                    around.checker().recorded(learner.id(), instance);
                    catchUp.onRestored();
                }
                next();
            });
        });
    }
}
