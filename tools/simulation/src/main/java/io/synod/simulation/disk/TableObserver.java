package io.synod.simulation.disk;

import io.synod.learner.output.Delivered;

/** Sees what happens in the table of a running learner. It is called in the middle of the product's code. */
public interface TableObserver {

    /** The store is about to commit a cut, which moves its first instance. */
    void cutting(long before, long first);

    /** A record has reached the files. */
    void written(StoredRecord record);

    /** Healing is about to put an instance back. */
    void filled(Delivered instance);

    /** An erasure has replaced a record. */
    void replaced(StoredRecord former, StoredRecord record);

    /** A commit is durable, and with it the log up to an instance. */
    void stored(long through);

    /** The host crashes in the middle of a change. */
    void interrupted();

    /** A commit has failed. */
    void failed();
}
