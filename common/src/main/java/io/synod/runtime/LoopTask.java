package io.synod.runtime;

import io.synod.role.Effects;

/** A task that another thread gives to the loop. The task runs with access to the node. */
@FunctionalInterface
public interface LoopTask {

    /**
     * Called on the loop's thread. An exception fails the node, because the exception may come from a role.
     *
     * @param nowNanos the time of the round
     * @param effects records the task's effects, which are carried out at the end of the round
     */
    void run(long nowNanos, Effects effects);
}
