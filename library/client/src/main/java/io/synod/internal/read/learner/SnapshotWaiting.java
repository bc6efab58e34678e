package io.synod.internal.read.learner;

import io.synod.submission.concurrent.HedgedCalls;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Says how calls about snapshots wait. The simulation has no threads, and waits in its own time. */
public interface SnapshotWaiting {

    void sleep(long millis) throws InterruptedException;

    /** Calls all learners at once, as {@link HedgedCalls#all} does. */
    <R> List<HedgedCalls.Outcome<SnapshotCalls, R>> all(List<? extends SnapshotCalls> learners,
            HedgedCalls.Call<SnapshotCalls, R> call, long graceNanos) throws InterruptedException;

    /** Waits on threads that do not depend on the carriers of virtual threads. Thread-safe. */
    record OnThreads(HedgedCalls calls) implements SnapshotWaiting {

        @Override
        public void sleep(long millis) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(millis);
        }

        @Override
        public <R> List<HedgedCalls.Outcome<SnapshotCalls, R>> all(List<? extends SnapshotCalls> learners,
                HedgedCalls.Call<SnapshotCalls, R> call, long graceNanos) throws InterruptedException {
            return calls.all(learners, call, graceNanos);
        }
    }
}
