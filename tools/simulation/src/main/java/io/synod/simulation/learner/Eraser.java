package io.synod.simulation.learner;

import io.synod.erasure.ErasurePass;
import io.synod.erasure.Erasures;
import io.synod.learner.Delivered;
import io.synod.learner.Learner;
import io.synod.learner.LearnerSnapshot;
import io.synod.learner.LogState;
import io.synod.protocol.Bytes;
import io.synod.protocol.entry.LogEntry;
import io.synod.simulation.random.SeededRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Carries out a learner's erasures (rules E2, E3 and E6). A pass takes many steps, and the learner may deliver, cut its
 * log, skip to a snapshot or crash between any two of them.
 */
final class Eraser {

    private static final long STEP_NANOS_MIN = 100_000;
    private static final long STEP_NANOS_MAX = 300_000_000;
    /** Some purges end only after those of the acceptors, which begin seconds after an erasure. */
    private static final double SLOW_PURGES = 0.1;
    private static final long SLOW_PURGE_NANOS_MAX = 8_000_000_000L;
    private static final int STEP_INSTANCES_MIN = 20;
    private static final int STEP_INSTANCES_MAX = 2_000;

    private final Surroundings around;
    private final Learner learner;
    private final LogStore store;
    private final ServedLog log;
    private final StoredCheckpoints checkpoints;
    private final Life life;
    private final SeededRandom random;
    private final SeededRandom purges;
    /** The batches of the unfinished erasures, by instance. */
    private final NavigableMap<Long, Bytes> notes;
    private boolean isPassing;
    private long skips;

    Eraser(Surroundings around, Learner learner, LogStore store, ServedLog log, StoredCheckpoints checkpoints,
            Life life, SeededRandom random) {
        this.around = around;
        this.learner = learner;
        this.store = store;
        this.log = log;
        this.checkpoints = checkpoints;
        this.life = life;
        this.random = random;
        this.purges = random.fork("purges");
        this.notes = new TreeMap<>(store.unfinishedErasures());
    }

    /** Call this before the learner starts. */
    void start() {
        learner.erased(erasedThrough());
        around.faults().erasures.resumed += notes.isEmpty() ? 0 : 1;
        notesChanged();
    }

    private long erasedThrough() {
        return notes.isEmpty() ? log.last() : notes.firstKey() - 1;
    }

    /** The learner delivers an instance, which the log takes right after this call. */
    void delivering(Delivered delivered) {
        if (!LogEntry.Erasure.allIn(delivered.batch()).isEmpty()) {
            note(delivered.instance(), delivered.batch());
        }
    }

    /** The learner skips to a peer's snapshot, which the log takes right after this call. */
    void skipping(LearnerSnapshot snapshot) {
        skips++;
        if (LogState.of(snapshot).lastErasure() > 0) {
            around.faults().erasures.skipped++;
            note(snapshot.instance(), Bytes.EMPTY);
        }
    }

    private void note(long instance, Bytes batch) {
        if (around.machines().takes(EraserStep.NOTE)) {
            store.beginErasure(instance, batch);
        }
        notes.put(instance, batch);
        notesChanged();
    }

    private void notesChanged() {
        if (around.machines().takes(EraserStep.MASK)) {
            log.mask(unfinished());
        }
        if (!notes.isEmpty() && !isPassing) {
            isPassing = true;
            later(() -> life.host().execute((_, _) -> begin()));
        }
    }

    private Erasures unfinished() {
        Erasures erasures = around.machines().erasures(new HashMap<>());
        notes.forEach(erasures::add);
        return erasures;
    }

    private void later(Runnable step) {
        life.after(random.logBetween(STEP_NANOS_MIN, STEP_NANOS_MAX), step);
    }

    private void begin() {
        if (learner.delivered() > log.last()) {
            // The service gets the outputs of this round only at its end.
            later(() -> life.host().execute((_, _) -> begin()));
        } else {
            Pass pass = new Pass(log.last());
            pass.then(pass::awaitHorizon);
        }
    }

    private final class Pass {

        private final long horizon;
        private final ErasurePass pass;
        private final long afterSkips = skips;
        private long next;

        Pass(long horizon) {
            this.horizon = horizon;
            this.pass = new ErasurePass(unfinished(), horizon, learner.logState().bufferedValues());
            this.next = horizon;
        }

        /** A store that has failed or is damaged ends the erasures of this life. A skip begins another pass. */
        void then(Runnable step) {
            later(() -> {
                if (skips != afterSkips) {
                    end();
                } else if (store.isSound()) {
                    step.run();
                }
            });
        }

        void awaitHorizon() {
            then(store.stored() < horizon ? this::awaitHorizon : this::rewriteInstances);
        }

        private void rewriteInstances() {
            for (long left = random.logBetween(STEP_INSTANCES_MIN, STEP_INSTANCES_MAX); left > 0
                    && next >= log.first(); left--) {
                Delivered stored = Objects.requireNonNull(log.unmasked(next--));
                Delivered rewritten = pass.visit(stored);
                if (rewritten != null) {
                    around.faults().erasures.count(stored, rewritten);
                    log.rewrite(rewritten);
                }
            }
            then(next >= log.first() ? this::rewriteInstances : this::rewriteSnapshots);
        }

        private void rewriteSnapshots() {
            List<LearnerSnapshot> snapshots = new ArrayList<>(store.snapshots().headMap(horizon, true).values());
            for (LearnerSnapshot snapshot : snapshots) {
                LearnerSnapshot rewritten = around.machines().takes(EraserStep.SNAPSHOTS) ? pass.visit(snapshot) : null;
                if (rewritten != null && snapshot.instance() + 1 < log.first()) {
                    store.dropSnapshot(snapshot.instance());
                } else if (rewritten != null) {
                    around.faults().erasures.snapshots++;
                    store.rewrite(rewritten);
                }
            }
            then(this::rewriteCheckpoints);
        }

        private void rewriteCheckpoints() {
            checkpoints.eraseBuffered();
            life.after(purges.chance(SLOW_PURGES) ? purges.between(0, SLOW_PURGE_NANOS_MAX) : 0,
                    () -> then(this::purge));
        }

        private void purge() {
            if (around.machines().takes(EraserStep.PURGE)) {
                store.purge();
            }
            then(this::finish);
        }

        private void finish() {
            store.endErasures(horizon);
            notes.headMap(horizon, true).clear();
            around.faults().erasures.passes++;
            around.trace().print(() -> life.host() + " has finished the erasures up to instance " + horizon);
            around.erasureCheck().replays(life.host(), log, store);
            long through = erasedThrough();
            life.host().execute((_, _) -> learner.erased(through));
            end();
        }

        private void end() {
            isPassing = false;
            notesChanged();
        }
    }
}
