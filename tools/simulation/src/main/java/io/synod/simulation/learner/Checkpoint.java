package io.synod.simulation.learner;

import io.synod.learner.LearnerSnapshot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.retention.CheckpointCatalog;

/**
 * A checkpoint on a learner's disk.
 *
 * @param instance the last instance that the checkpoint includes
 * @param storedNanos the simulated time at which it was stored
 * @param bytes the application's bytes
 * @param state the log's state at the instance
 */
public record Checkpoint(String name, long instance, LogId log, long storedNanos, Bytes bytes, LearnerSnapshot state) {

    CheckpointCatalog.Entry<Checkpoint> toEntry() {
        byte[] start = bytes.slice(0, Math.min(bytes.length(), ObjectLayout.START_BYTES)).toByteArray();
        return new CheckpointCatalog.Entry<>(name, instance, log, ObjectLayout.deletedBefore(name, instance, start),
                this);
    }

    @Override
    public String toString() {
        return "'" + name + "' at instance " + instance + " of log " + log;
    }
}
