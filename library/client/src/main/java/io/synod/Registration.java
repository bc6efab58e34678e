package io.synod;

/** A handle for removing a listener. Thread-safe. */
@FunctionalInterface
public interface Registration extends AutoCloseable {

    /**
     * Removes the listener. If the listener is handling an event, this call does not wait for the listener to finish.
     */
    @Override
    void close();
}
