package io.synod;

/**
 * A state machine that encodes its own commands, results and snapshots as bytes. Replicate it with
 * {@code synod.replicate("name", StateMachine.class, machine)}. Commands arrive one at a time, and in the same order at
 * every copy.
 */
public interface StateMachine extends Snapshots {

    /** Applies a command and returns its result. */
    @Command
    byte[] apply(byte[] command);

    /** Answers a query without changing the state. */
    @Query
    byte[] query(byte[] question);
}
