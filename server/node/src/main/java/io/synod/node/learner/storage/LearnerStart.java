package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreUnusableException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locks a learner's data directory, and finds or makes the store in it. */
final class LearnerStart {

    private LearnerStart() {}

    /**
     * @param fresh the identity of a new store
     * @throws StoreUnusableException if the directory is in use, another node's, or cannot be used
     */
    static StoreDirectory open(Path data, StoreIdentity fresh) {
        Path store = data.resolve(BackupLayout.STORE);
        StoreDirectory opened = StoreDirectory.open(data, fresh, SegmentedLog::create, () -> {
            StoreCopies.deletePartial(data);
            // The state has a checksum, and the file that people read has none.
            StoreIdentity identity = SegmentedLog.identityIn(store.resolve(StoreDirectory.LOG));
            if (identity != null) {
                identity.repair(store.resolve(StoreDirectory.IDENTITY));
            }
        });
        if (Files.notExists(opened.log())) {
            opened.close();
            throw opened.damaged(opened.log() + " is missing", null);
        }
        return opened;
    }
}
