package io.synod.node.learner.repair;

import java.io.IOException;

/** Checks and heals a learner's data at once, for a backup or a recovery, which cannot wait for the scrub. */
public interface Inspection {

    /** Finds and heals nothing, as in a learner without a disk. */
    Inspection NONE = new Inspection() {};

    /** Reads all files on the caller's thread, and reports their damage as the scrub does. */
    default void checkAll() throws IOException, InterruptedException {}

    /** Has the scrub look for damage soon. */
    default void checkSoon() {}

    /**
     * Waits a few seconds for what the other learners can give back. The files have no known damage afterwards, except
     * that they lack the holes.
     *
     * @throws IOException if no snapshot lies after the last hole, so that a start on these files would end there
     */
    default void awaitHealing() throws IOException, InterruptedException {}
}
