package io.synod.role;

/**
 * Something that a role hands to the service around it, such as a delivery, an outcome, or a change of state to be
 * logged. The node passes outputs to its output sink in order, on the event loop's thread, when it carries out the
 * recorded {@link Effects}.
 */
public interface Output {}
