package io.synod.node.learner.storage;

import java.io.IOException;

/** Reads the records of a learner's store. */
public interface LogReader extends AutoCloseable {

    /**
     * Returns the record of an instance, or an empty array if there is none. A cut instance may still have a record.
     */
    byte[] read(long instance) throws IOException;

    /** Returns the record of a snapshot, or an empty array if there is none. */
    byte[] readSnapshot(long instance) throws IOException;

    @Override
    void close();
}
