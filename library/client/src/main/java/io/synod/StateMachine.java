package io.synod;

/**
 * A state machine that brings its own bytes: {@code synod.replicate("name", StateMachine.class, machine)}. Commands come one at a time and in
 * the same order at every copy.
 */
public interface StateMachine extends Snapshots {

    /** Applies a command and returns its result. */
    @Command
    byte[] apply(byte[] command);

    /** Answers a question about the state, which it leaves as it is. */
    @Query
    byte[] query(byte[] question);
}
