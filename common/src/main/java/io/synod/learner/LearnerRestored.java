package io.synod.learner;

/**
 * The learner has taken over a peer's snapshot, and continues after it. Of the instances up to the snapshot it has only
 * the resulting state, not the values. The service's stored log ends before the snapshot, so the snapshot replaces that
 * log.
 *
 * @param snapshot what it took over
 */
public record LearnerRestored(LearnerSnapshot snapshot) implements LearnerOutput {}
