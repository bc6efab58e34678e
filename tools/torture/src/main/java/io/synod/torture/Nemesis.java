package io.synod.torture;

import java.util.function.Consumer;

/**
 * Harms a cluster for a time, and then heals it. The nemesis tells the history about the cluster's logs, and reports as
 * findings the processes that end by themselves and a cluster that does not heal. Any thread may call these methods.
 */
interface Nemesis {

    /**
     * Names the first log to the history, and begins the faults on another thread.
     *
     * @param lines takes a line for everything that is done to the cluster; called by any thread
     */
    void start(Consumer<String> lines);

    /** Returns whether all faults are over and the cluster is healed, or a finding has ended the faults early. */
    boolean isOver();

    /** Returns whether a new log is being begun, so that the history cannot be judged. */
    boolean isRecovering();

    /** Returns the id of the log that the history was told last. */
    String log();

    /** Returns how many logs the cluster has had. */
    int logs();
}
