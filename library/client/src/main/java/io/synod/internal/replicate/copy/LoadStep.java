package io.synod.internal.replicate.copy;

import io.synod.protocol.LogId;

/**
 * What the reader of a copy does next. The steps follow each other: the {@link CopyMachine} returns the next step when
 * it gets the result of the last one. {@link CopyMachine#onFailed} takes an exception that any step throws.
 */
public sealed interface LoadStep {

    /**
     * After a pause, asks learners for the instance of their newest snapshot, for {@link CopyMachine#onLooked}.
     *
     * @param ofAnyFormat whether the snapshots of a library without versions count too
     */
    record Look(long pauseNanos, boolean ofAnyFormat) implements LoadStep {}

    /**
     * After a pause, fetches the newest snapshot, for {@link CopyMachine#onFound} or {@link CopyMachine#onNotFound}.
     *
     * @param needsHistory whether the fetch has no result while it is not known what the copy may leave out (rule O5)
     */
    record Fetch(long pauseNanos, boolean needsHistory) implements LoadStep {}

    /**
     * Opens the log at an instance, in place of an earlier feed, and calls {@link CopyMachine#onOpened}. That call
     * waits up to {@code presentNanos} for {@link CopyMachine#onPresent}. Without a quorum the end of the log stays
     * unknown for long, and the copy is loaded for local queries meanwhile.
     *
     * @param log unknown if the copy reads whichever log the learners have
     */
    record Open(LogId log, long instance, long presentNanos) implements LoadStep {}

    /** Gives the copy the values that come next, if any come soon, and calls {@link CopyMachine#onRead}. */
    record Read() implements LoadStep {}

    /** Ends the reader, because the copy has stopped for good. */
    record End() implements LoadStep {}
}
