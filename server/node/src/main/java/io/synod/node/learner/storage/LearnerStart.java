package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.node.learner.segment.SegmentedLog;
import io.synod.node.oldstore.OldFiles;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.storage.CommitTag;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import io.synod.storage.StoreOpening;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locks a learner's data directory, and finds, converts or makes the store in it. */
public final class LearnerStart {

    private LearnerStart() {}

    /**
     * Converts a learner's store of an earlier format, and leaves any other directory alone. A replica does that before
     * it converts its acceptor's store: if the earlier version must finish a repair, it needs both stores (rule G8).
     *
     * @throws StoreUnusableException as {@link #open} does
     */
    public static void convert(Path data, String cluster, int id) {
        OldFiles old = new OldFiles(data.resolve(BackupLayout.STORE));
        if (Files.isDirectory(old.engine()) || old.isHalfReplaced()) {
            StoreIdentity owner =
                    new StoreIdentity(cluster, RoleType.LEARNER, id, StorageId.UNKNOWN, new CommitTag(0, 0));
            StoreOpening.open(data, () -> open(data, owner)).close();
        }
    }

    /**
     * @param fresh the identity of a new store
     * @throws StoreUnusableException if the directory is in use, another node's, or cannot be used
     */
    static StoreDirectory open(Path data, StoreIdentity fresh) {
        Path store = data.resolve(BackupLayout.STORE);
        StoreDirectory opened = StoreDirectory.open(data, fresh, SegmentedLog::create, () -> {
            StoreCopies.deletePartial(data);
            OldFiles old = new OldFiles(store);
            if (old.isHalfReplaced()) {
                Conversion.requireNoRepair(old);
            }
            // The state has two copies, and the file that people read has one.
            StoreIdentity identity = SegmentedLog.identityIn(store.resolve(StoreDirectory.LOG));
            if (identity != null && !Conversion.isDue(store)) {
                identity.repair(store.resolve(StoreDirectory.IDENTITY));
            }
        });
        try {
            Conversion.of(store).run(StoreDirectory.freeBytes(data));
            if (Files.notExists(opened.log())) {
                throw opened.damaged(opened.log() + " is missing", null);
            }
            return opened;
        } catch (IOException e) {
            opened.close();
            throw opened.unusable(e);
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }
}
