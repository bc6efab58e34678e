package io.synod.runtime;

import io.synod.role.Effects;
import org.jspecify.annotations.Nullable;

/** A call that another thread gives to the loop, and that returns a result to that thread. */
@FunctionalInterface
public interface LoopCall<T extends @Nullable Object> {

    /**
     * Runs the call on the loop's thread. The result goes to another thread, so it must be immutable. An exception
     * fails the node.
     */
    T call(long nowNanos, Effects effects);
}
