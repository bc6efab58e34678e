package io.synod.internal.replicate;

import org.jspecify.annotations.Nullable;

/** What copies and operators tell the copies of an object through the log, beside commands. */
public sealed interface Notice {

    /** Makes a version the object's first, unless it has one. */
    record Define(Schema schema) implements Notice {}

    /** Asks whether any copy could not run a version. */
    record Proposal(Schema schema) implements Notice {}

    /** Answers a copy's proposal: the sender could not run that version. */
    record Objection(long proposer) implements Notice {}

    /**
     * Activates a version, unless another was activated since a generation.
     *
     * @param migrates whether the sender's code has a migration
     */
    record Activation(int generation, Schema schema, boolean migrates) implements Notice {}

    /** Moves the object's time on, so that its timers run. */
    record Tick() implements Notice {}

    /** Drops the object's state, and stops its copies. */
    record Deletion() implements Notice {}

    /**
     * Has all copies report their digests at the end of this instance.
     *
     * @param withState whether the digests cover the state, and not only the outcomes
     * @param storesSnapshot whether the sender stores a snapshot of that instance
     */
    record Check(boolean withState, boolean storesSnapshot) implements Notice {}

    /**
     * Reports a copy's digest.
     *
     * @param instance that of the check
     * @param hash null if the copy cannot be compared, since it lacks part of the state
     * @param throwCount how many of its commands have thrown
     */
    record Report(long instance, @Nullable Long hash, long throwCount) implements Notice {}

    /** Asks all copies for a snapshot. The sender takes no part in checks. */
    record SnapshotRequest() implements Notice {}

    /** Says that the sender takes no part in checks any more. */
    record Farewell() implements Notice {}

    /**
     * Returns whether the notice changes nothing that a library without versions has, so that such a library may pass
     * over it.
     */
    default boolean isQuiet() {
        return !(this instanceof Activation || this instanceof Tick || this instanceof Deletion);
    }
}
