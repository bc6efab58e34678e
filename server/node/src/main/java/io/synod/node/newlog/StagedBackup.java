package io.synod.node.newlog;

import io.synod.answer.ProblemType;
import io.synod.backup.BackupLayout;
import io.synod.cluster.property.PaxosProperties;
import io.synod.file.StoreFiles;
import io.synod.node.learner.call.UploadedFiles;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.learner.storage.LogEngine;
import io.synod.node.part.NodeDescription;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.Continuation;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A backup on its way to a learner, in the folder {@code restoring} of the learner's data directory. One thread uses it
 * at a time.
 */
final class StagedBackup {

    private final NodeDescription node;
    private final Path path;
    private final UploadedFiles files;
    /** What the files were found to hold; null while they are not checked. */
    private @Nullable Continuation checked;

    StagedBackup(NodeDescription node) {
        this.node = node;
        this.path = node.learnerDirectory().resolve("restoring");
        this.files = new UploadedFiles(path, node.properties().get(PaxosProperties.LEARNER_FREE_BYTES_MIN));
    }

    Path path() {
        return path;
    }

    void clear() throws IOException {
        checked = null;
        files.clear();
    }

    /** See {@link UploadedFiles#put}. */
    void put(String name, long bytes, String sha256, InputStream body) throws IOException {
        checked = null;
        files.put(name, bytes, sha256, body);
    }

    /** See {@link UploadedFiles#requireRoom}. */
    void requireRoom(long bytes) throws IOException {
        checked = null;
        files.requireRoom(bytes);
    }

    /**
     * Makes the files this learner's own, whichever learner they were taken from, and reads all of them. They are
     * durable on return.
     *
     * @throws ProblemException if they are of another cluster, or lack what a new log is to take over
     */
    void check(Continuation continuation, StorageId storageId) throws IOException {
        Path store = path.resolve(BackupLayout.STORE);
        String cluster = StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY)).cluster();
        if (!cluster.equals(node.cluster().name())) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG,
                    "the backup is of the cluster '" + cluster + "', and this is '" + node.cluster().name() + "'");
        }
        RocksEngine.handOver(store, node.id(), storageId);
        CopyCheck.Held held = CopyCheck.read(path, LogEngine.ROCKS);
        if (!continuation.ends(held.log()) || held.last() < continuation.instance()) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG, "the backup holds log " + held.log()
                    + " up to instance " + held.last() + ", and the new log is to take over " + continuation);
        }
        StoreFiles.syncTree(path);
        checked = continuation;
    }

    boolean isCheckedFor(Continuation continuation) {
        return continuation.equals(checked);
    }
}
