package io.synod.simulation.learner;

import io.synod.learner.Delivered;
import io.synod.learner.LearnerSnapshot;
import io.synod.retention.KeepingEffect;
import io.synod.retention.ObjectBase;
import io.synod.retention.ObjectKeeping;
import io.synod.retention.ObjectTails;
import io.synod.simulation.random.SeededRandom;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a learner's {@link ObjectKeeping} (rule O1), and carries out its tasks after delays. */
final class Keeper {

    private static final long TASK_NANOS_MIN = 100_000;
    private static final long TASK_NANOS_MAX = 500_000_000;

    private final ObjectKeeping keeping;
    private final ServedLog log;
    private final LogStore store;
    private final StoredCheckpoints checkpoints;
    private final Fetcher fetcher;
    private final Life life;
    private final SeededRandom random;

    Keeper(ObjectKeeping keeping, ServedLog log, LogStore store, StoredCheckpoints checkpoints, Fetcher fetcher,
            Life life, SeededRandom random) {
        this.keeping = keeping;
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
        this.fetcher = fetcher;
        this.life = life;
        this.random = random;
    }

    /** Returns the instance up to which the log may be dropped now, if retention would drop it up to another. */
    long allowCut(long wanted) {
        ObjectKeeping.Allowance allowance = keeping.onCutWanted(wanted, holdings());
        begin(allowance.task());
        return allowance.through();
    }

    private ObjectKeeping.Holdings holdings() {
        return new ObjectKeeping.Holdings(log.first(), store.stored(), log.last(),
                store.snapshots().isEmpty() ? 0 : store.snapshots().lastKey(),
                checkpoints.all().stream().map(one -> new ObjectBase(one.name(), one.instance())).toList());
    }

    private void begin(@Nullable KeepingEffect task) {
        switch (task) {
            case null -> {}
            case KeepingEffect.Refresh(List<String> names) -> later(() -> fetcher.refresh(names, _ -> done()));
            case KeepingEffect.Append(List<ObjectBase> bases, long last) -> later(() -> append(bases, last));
        }
    }

    private void append(List<ObjectBase> bases, long last) {
        ObjectTails tails = new ObjectTails(bases);
        while (tails.last() < last && !tails.isFull()) {
            Delivered delivered = Objects.requireNonNull(log.get(tails.last() + 1), "a stored instance is delivered");
            tails.add(delivered.batch(), delivered.runs());
        }
        LearnerSnapshot state = checkpoints.stateAt(tails.last());
        later(() -> {
            tails.tails().forEach(tail -> checkpoints.append(tail, state));
            done();
        });
    }

    private void done() {
        begin(keeping.onDone(holdings()));
    }

    private void later(Runnable work) {
        life.after(random.logBetween(TASK_NANOS_MIN, TASK_NANOS_MAX), () -> {
            try {
                work.run();
            } catch (Refusal _) {
                keeping.onFailed();
            }
        });
    }
}
