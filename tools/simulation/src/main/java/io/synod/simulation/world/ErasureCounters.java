package io.synod.simulation.world;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.entry.RewrittenBatch;

/** How often erasures took each of their paths. Written by one thread, the run's. */
public final class ErasureCounters {

    /** The answers in which a learner called an erasure complete for the first time. */
    public long completed;
    public long passes;
    /** The starts of learners with unfinished erasures. */
    public long resumed;
    /** The skips to a peer's snapshot of a log with erasures. */
    public long skipped;
    public long instances;
    /** The rewritten instances with erased values that had waited for their turn. */
    public long buffered;
    /** The rewritten instances with erased values under keys. */
    public long keyed;
    public long snapshots;
    public long checkpoints;
    /** The rewritten batches that learners took from their peers. */
    public long replayed;
    /** The backups that learners have given. */
    public long backups;

    /** Counts an instance that a pass has rewritten. */
    public void count(Delivered stored, Delivered rewritten) {
        instances++;
        keyed += RewrittenBatch.digestsOf(rewritten.batch()).isEmpty() ? 0 : 1;
        for (int at = 0; at < stored.runs().size(); at++) {
            ValueRun run = stored.runs().get(at);
            if (run.body().offsetIn(stored.batch()) < 0 && !run.equals(rewritten.runs().get(at))) {
                buffered++;
                return;
            }
        }
    }

    @Override
    public String toString() {
        return "erasures: " + completed + " called complete, " + passes + " passes (" + resumed + " after a restart, "
                + skipped + " after a skip) rewrote " + instances + " instances (" + buffered + " with values that had "
                + "waited, " + keyed + " with keys), " + snapshots + " snapshots and " + checkpoints + " checkpoints; "
                + replayed + " rewritten batches replayed; " + backups + " backups";
    }
}
