package io.synod.storage;

import java.util.function.LongConsumer;

/**
 * Passes each commit's duration to a listener that is set later, since a store exists before its meters do.
 * Thread-safe.
 */
public final class CommitTimes implements LongConsumer {

    private volatile LongConsumer listener = nanos -> {};

    /** From now on the listener is given the nanoseconds that each commit took, on the thread that commits. */
    public void listen(LongConsumer newListener) {
        listener = newListener;
    }

    @Override
    public void accept(long commitNanos) {
        listener.accept(commitNanos);
    }
}
