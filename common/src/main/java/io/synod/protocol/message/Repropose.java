package io.synod.protocol.message;

/**
 * Learner to proposers: these instances are known to be decided, but the learner cannot find a phase-2 quorum that
 * voted for them at the same ballot. The leader extends its phase 1 down to {@code first} and proposes the instances
 * again at its own ballot. Other proposers ignore the message.
 *
 * @param first the first instance
 * @param last the last instance, at or above {@code first}
 */
public record Repropose(long first, long last) implements ProposerMessage {}
