package io.synod.simulation.learner;

/**
 * The end of a call to a learner.
 *
 * @param <T> what the call asks for
 */
public sealed interface Answer<T> {

    /** The learner has answered. */
    record Ok<T>(T value) implements Answer<T> {}

    /** The learner has refused the call, or was not reached. */
    record Failed<T>(Refusal.Reason reason, String detail) implements Answer<T> {}
}
