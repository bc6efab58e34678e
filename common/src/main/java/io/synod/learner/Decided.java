package io.synod.learner;

import io.synod.protocol.Bytes;

/**
 * What was decided in an instance, as the learner inside a client shows it while {@link Learner#showDecided} has it do so: every instance, in
 * order. {@link LogState} makes of it what is delivered.
 *
 * @param instance the instance
 * @param batch what was decided
 */
public record Decided(long instance, Bytes batch) implements LearnerOutput {}
