package io.synod;

/** A listener that was added. Thread-safe. */
@FunctionalInterface
public interface Registration extends AutoCloseable {

    /** Removes the listener. An event that it is being given is not waited for. */
    @Override
    void close();
}
