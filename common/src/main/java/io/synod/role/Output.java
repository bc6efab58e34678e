package io.synod.role;

/**
 * Something that a role hands to the service around it, such as a delivery, an outcome, or a change of state to be
 * logged. When the node carries out the recorded {@link Effects}, it passes the outputs to its output sink, in order
 * and on the event loop's thread.
 */
public interface Output {}
