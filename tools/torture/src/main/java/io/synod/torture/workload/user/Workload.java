package io.synod.torture.workload.user;

import java.io.IOException;

/** One way to use a cluster, together with one user of it. Only one thread at a time uses a workload. */
public interface Workload {

    /**
     * Makes the next few calls, and records them. The workload goes on after any failure, so the next step comes
     * anyway.
     *
     * @return whether the workload has done its whole job once in this step, which a healed cluster must allow
     * @throws IOException if a call has failed or got no answer
     */
    boolean step() throws IOException, InterruptedException;

    /** Returns the mean pause between two steps, which keeps the load modest. */
    long pauseMillis();

    /** Ends the workload's connections and processes after its last step. */
    default void close() {}
}
