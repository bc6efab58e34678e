package io.synod.node.policy.catchup;

/** Something that a {@link CatchUp} wants done. A peer is named by its address. */
public sealed interface CatchUpEffect {

    /**
     * Takes as much of the log as a peer gives in one answer, and hands it to the learner in parts
     * ({@link PartVerdict}). If the peer answers, the machine must be told how.
     */
    record TakeLog(String peer, long from) implements CatchUpEffect {}

    /**
     * Asks a peer for the instances of its snapshots. A learner with a disk then asks what the peer holds. If the peer
     * answers, the machine must be told.
     */
    record ListSnapshots(String peer) implements CatchUpEffect {}

    /**
     * Takes a peer's snapshot and hands it to the learner. If the learner uses it, the machine must be told.
     *
     * @param instance the snapshot's instance; 0 lets the peer choose
     */
    record TakeSnapshot(String peer, long instance) implements CatchUpEffect {}

    /** Lets time pass before the next step. An earlier step does no harm. */
    record Wait(long nanos) implements CatchUpEffect {}

    /** Shows in the learner's status why it does not get an instance, for as long as it needs that instance. */
    record Explain(long instance, String text) implements CatchUpEffect {}

    /** Tells the operator of progress. */
    record Inform(String text) implements CatchUpEffect {}

    /** Tells the operator of a problem. */
    record Warn(String text) implements CatchUpEffect {}
}
