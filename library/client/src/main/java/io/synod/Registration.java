package io.synod;

/** A handle with which to remove a listener. It is thread-safe. */
@FunctionalInterface
public interface Registration extends AutoCloseable {

    /** Removes the listener. If the listener is handling an event, this call does not wait for it to finish. */
    @Override
    void close();
}
