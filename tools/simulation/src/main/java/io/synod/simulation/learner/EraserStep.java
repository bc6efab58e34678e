package io.synod.simulation.learner;

/** The steps of an erasure that a learner's service takes. Tests of the checkers leave one of them out. */
public enum EraserStep {
    /** The store notes the erasure, so that it is finished after a crash (rule E6). */
    NOTE,
    /** Readers get no erased value while the log is not rewritten yet (rule E2). */
    MASK,
    /** The values that wait in the store's snapshots are erased (rule E3). */
    SNAPSHOTS,
    /** The values that wait in the states of checkpoints are erased (rule E3). */
    CHECKPOINTS,
    /** The records that were replaced or dropped leave the files (rule E3). */
    PURGE
}
