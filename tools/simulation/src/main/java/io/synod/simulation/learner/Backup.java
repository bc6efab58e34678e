package io.synod.simulation.learner;

import io.synod.node.learner.storage.CopyCheck;
import io.synod.protocol.LogId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.simulation.disk.LearnerDisk;

/** The files that the product has given for a backup, on a disk of their own. They may be restored many times. */
public record Backup(LearnerDisk disk) {

    /** The log in which the last instance was delivered. */
    public LogId log() {
        return disk.table().logId();
    }

    /** The earliest instance after which another log can continue from this backup. */
    public long earliest() {
        return disk.table().earliest();
    }

    /** The last instance in the backup. */
    public long last() {
        return disk.table().last();
    }

    /** Returns the protocol level of a log that continues from this backup. */
    public int levelFor(Continuation next) {
        return LearnerDisk.read(() -> CopyCheck.levelToBegin(disk.directory(), next,
                CopyCheck.stateAfter(disk.directory(), next.instance()).nextLevel())).level();
    }

    /** Fills the empty disk of a learner with the backup's contents. */
    public void restoreTo(LearnerDisk target, int learner, StorageId storageId) {
        target.repairFrom(disk, disk.directory());
        target.handOver(learner, storageId);
    }
}
