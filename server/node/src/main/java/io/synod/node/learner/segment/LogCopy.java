package io.synod.node.learner.segment;

import io.synod.protocol.InstanceRanges;
import java.io.IOException;
import java.nio.file.Path;

/** The log of a store on which no learner runs, such as a backup. Reading it changes none of its files. */
public interface LogCopy extends LogReader {

    /** Chooses the files that a check reads. */
    @FunctionalInterface
    interface Choice {

        /** Is asked just before the file would be read, so that the caller can share that read of the disk. */
        boolean includes(Path file) throws IOException;
    }

    /**
     * Reads the instances and snapshots in the chosen files, and finds the instances that no file has.
     *
     * @param holes the instances that may be missing or damaged
     * @throws IOException if anything else is missing or damaged
     */
    void requireWhole(InstanceRanges holes, Choice choice) throws IOException;
}
