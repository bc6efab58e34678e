package io.synod.torture.application;

import io.synod.model.Write;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a torture makes through one connection of a client library. Arguments and results are plain data, so
 * the application may run in another process. Values travel as their ids, and {@link Payload} gives their bytes. A call
 * throws {@link CallFailure} if the library reports an error. Thread-safe.
 */
public interface Application extends LogCalls, StreamCalls, CommandCalls, RequestCalls {

    /** A value that a consumer's handler has, and the epoch that the handler sees; 0 if the cluster has no owners. */
    record Input(String id, long epoch) {}

    /**
     * Runs a consumer until the consumer needs a result, or for a second.
     *
     * @param result the result for the value that the last call has returned; null if that call returned none
     * @return the value that needs a result; null for none
     */
    @Nullable
    Input consume(Write.Consumer consumer, Write.@Nullable Value result) throws IOException, InterruptedException;

    /** Ends the run of the consumer, if there is one, so that a standby takes over. */
    void stopConsuming() throws IOException, InterruptedException;

    Register.State update(String id) throws IOException, InterruptedException;

    /** Queries the register. The call is linearizable. */
    Register.State query() throws IOException, InterruptedException;

    /** Closes the copy of the register, which leaves a snapshot. The next call begins with a new copy. */
    void closeRegister() throws IOException, InterruptedException;

    /**
     * Waits a short time for the lock.
     *
     * @param renewed whether the lease is renewed until its release
     * @return the fencing number; 0 if the lock did not become free
     */
    long acquire(boolean renewed) throws IOException, InterruptedException;

    /** Returns whether this application believes that it holds the lock under a fencing number. */
    boolean isHeld(long fence) throws IOException, InterruptedException;

    void release(long fence) throws IOException, InterruptedException;

    /** Closes the copy of the locks, which leaves a snapshot. The next call begins with a new copy. */
    void closeLocks() throws IOException, InterruptedException;
}
