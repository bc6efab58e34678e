package io.synod.node.newlog;

import io.synod.backup.BackupLayout;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.StorageKind;
import io.synod.file.StoreFiles;
import io.synod.learner.state.LogState;
import io.synod.logging.Logger;
import io.synod.node.learner.checkpoint.CheckpointNotes;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.learner.storage.ErasureFile;
import io.synod.node.learner.storage.RetentionFiles;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.learner.storage.StoreCopy;
import io.synod.node.part.NodeCore;
import io.synod.node.part.NodeDescription;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Continuation;
import io.synod.response.ProblemType;
import io.synod.response.StagedLevel;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes a node into a new log. The command takes each step at all members before it takes the next at any. Thread-safe.
 *
 * <table>
 * <caption>Steps</caption>
 * <tr><th>step</th><th>does</th></tr>
 * <tr><td>{@link #check}</td><td>refuses a log that the node could not start in</td></tr>
 * <tr><td>{@link #put}, {@link #stage}</td><td>bring a backup beside the learner's store, and read it</td></tr>
 * <tr><td>{@link #halt}</td><td>ends the loop. An acceptor that still answered would be noted with its former store by
 *     those that form the new log (rule S10)</td></tr>
 * <tr><td>{@link #begin}</td><td>once the node is closed, sets its former stores aside and writes the
 *     {@link NewLogNote}</td></tr>
 * </table>
 *
 * Until the last step a restart brings the node back as it was.
 */
public final class NewLogs {

    private static final Logger log = Logger.of(NewLogs.class);
    private static final long HALT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** What the node's learner begins the new log with. */
    public enum LearnerData {
        /** It keeps what it has stored. */
        OWN,
        /** It begins empty, and takes the log from another learner. */
        NONE,
        /** It begins with the backup that was staged. */
        BACKUP
    }

    private final NodeCore core;
    private final NodeDescription node;
    private final @Nullable StoreCopies copies;
    /** What the staged files were found to hold; null while they are not checked. */
    private @Nullable Continuation checked;
    private @Nullable NewLog haltedFor;

    /** @param copies null for a node without a learner */
    public NewLogs(NodeCore core, @Nullable StoreCopies copies) {
        this.core = core;
        this.node = core.description();
        this.copies = copies;
    }

    /**
     * Sees that the node could start in a new log, and drops what an earlier restore has left.
     *
     * @param backupBytes the size of the backup that is to come; 0 for none
     * @throws ProblemException if it could not
     */
    public synchronized void check(NewLog next, long backupBytes) throws IOException {
        requirePossible(next);
        if (node.has(RoleType.LEARNER)) {
            checked = null;
            try (StoreCopy staged = staged()) {
                // No erasure waits for these files, since the new log inherits the erasures (rule E11).
                staged.begin(() -> Long.MAX_VALUE);
                if (backupBytes > 0) {
                    staged.requireRoom(backupBytes);
                }
            }
        }
    }

    private void requirePossible(NewLog next) {
        if (!next.members().containsKey(core.identity().nodeId())) {
            throw ProblemException.badRequest("the members of the new log do not include " + core.identity().nodeId());
        }
        if (node.has(RoleType.LEARNER)
                && node.properties().get(PaxosProperties.LEARNER_STORAGE) == StorageKind.MEMORY) {
            throw ProblemException.conflict(ProblemType.NO_STORE,
                    "this learner keeps its log in memory (" + PaxosProperties.LEARNER_STORAGE + ")");
        }
        try {
            var unused = NodeDescription
                    .of(node.properties().with(next.memberProperties()).with(next.continuationProperties()));
        } catch (ConfigurationException e) {
            throw ProblemException.conflict(ProblemType.MEMBERS_STAY,
                    "this node could not start in the new log: " + e.getMessage());
        }
    }

    /**
     * Takes one file of a backup.
     *
     * @param file the file's path in the backup
     * @param sha256 the file's SHA-256, in hexadecimal digits
     * @throws ProblemException if the file is refused
     */
    public synchronized void put(String file, long bytes, String sha256, InputStream body) throws IOException {
        checked = null;
        try (StoreCopy staged = staged()) {
            staged.put(file, bytes, sha256, body);
        }
    }

    /**
     * Reads the backup that was put, and makes it this learner's, whichever learner it was taken from. It is
     * durable on return.
     *
     * @return the protocol level that the backup's log has reached where the new log takes over
     * @throws ProblemException if it is of another cluster, or does not hold what the new log takes over
     */
    public synchronized int stage(NewLog next) throws IOException {
        Path path = stagedPath();
        Continuation continuation = next.continuation();
        Path store = path.resolve(BackupLayout.STORE);
        String cluster = StoreIdentity.read(store.resolve(StoreDirectory.IDENTITY)).cluster();
        if (!cluster.equals(node.cluster().name())) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG,
                    "the backup is of the cluster '" + cluster + "', and this is '" + node.cluster().name() + "'");
        }
        CopyCheck.handOver(path, node.id(), core.identity().drawStorageId());
        CopyCheck.Held held = CopyCheck.read(path);
        if (!continuation.ends(held.log()) || held.last() < continuation.instance()) {
            throw ProblemException.conflict(ProblemType.OTHER_LOG, "the backup holds log " + held.log()
                    + " up to instance " + held.last() + ", and the new log is to take over " + continuation);
        }
        StoreFiles.syncTree(path);
        checked = continuation;
        LogState state = CopyCheck.stateAfter(stagedPath(), next.continuation().instance());
        RetentionFiles.carryOver(node.learnerDirectory(), stagedPath());
        return state.nextLevel();
    }

    /**
     * Gives the staged backup the erasures that this learner has on record (rule E11).
     *
     * @param reached the result of {@link #stage}
     * @return the protocol level at which the new log begins
     */
    public synchronized StagedLevel carryErasures(NewLog next, int reached) throws IOException {
        carryErasures(next);
        return CopyCheck.levelToBegin(stagedPath(), next.continuation(), reached);
    }

    private void carryErasures(NewLog next) throws IOException {
        ErasureFile.carryOver(node.learnerDirectory(), node.continuation(), stagedPath(), next.continuation());
    }

    private Path stagedPath() throws IOException {
        try (StoreCopy staged = staged()) {
            return staged.path();
        }
    }

    private StoreCopy staged() throws IOException {
        if (copies == null) {
            throw ProblemException.conflict(ProblemType.NO_STORE, "only a learner takes a backup");
        }
        try {
            return copies.acquire(StoreCopy.Kind.STAGED, "");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the node is about to end", e);
        }
    }

    /**
     * Ends the node's loop, and returns when it has ended.
     *
     * @throws ProblemException if the node could not begin the new log, or the loop does not end
     */
    public synchronized void halt(NewLog next, LearnerData data) throws InterruptedException {
        requirePossible(next);
        requireStaged(next, data);
        log.warn("By request, this node halts for a new log that continues {}. If none begins, restart it",
                next.continuation());
        core.loop().stop();
        if (!core.loop().awaitEnd(HALT_NANOS_MAX)) {
            throw ProblemException.unavailable("the loop does not end: restart this service");
        }
        haltedFor = next;
    }

    private void requireStaged(NewLog next, LearnerData data) {
        if (data == LearnerData.BACKUP && node.has(RoleType.LEARNER) && !next.continuation().equals(checked)) {
            throw ProblemException.conflict(ProblemType.NO_STORE, "no backup is staged here for this new log");
        }
    }

    /**
     * Sees that {@link #begin} may follow.
     *
     * @throws ProblemException if the node was not halted for this log
     */
    public synchronized void requireHalted(NewLog next, LearnerData data) {
        if (!next.equals(haltedFor)) {
            throw ProblemException.conflict(ProblemType.MEMBERS_STAY, "this node was not halted for this new log");
        }
        requireStaged(next, data);
    }

    /**
     * Prepares the next start, after the node was closed. Nothing is deleted. The note comes last: a node that is
     * killed before starts in the former log with fewer stores, as after the loss of a disk.
     */
    public synchronized void begin(NewLog next, LearnerData data) throws IOException {
        requireHalted(next, data);
        if (node.has(RoleType.LEARNER) && data == LearnerData.BACKUP) {
            // The learner may have delivered further erasures since the backup was staged.
            carryErasures(next);
        }
        if (node.has(RoleType.ACCEPTOR)) {
            setAside(node.acceptorDirectory(), List.of(BackupLayout.STORE));
        }
        if (node.has(RoleType.LEARNER) && data != LearnerData.OWN) {
            setAside(node.learnerDirectory(), BackupLayout.FOLDERS);
            if (data == LearnerData.BACKUP) {
                move(stagedPath(), node.learnerDirectory(), BackupLayout.FOLDERS);
                CheckpointNotes.markAsCopies(node.learnerDirectory().resolve(BackupLayout.CHECKPOINTS));
            }
            try (StoreCopy staged = staged()) {
                staged.delete();
            }
            checked = null;
        }
        try {
            NewLogNote.write(node, next);
        } catch (IOException e) {
            if (node.role() != NodeType.PROPOSER) {
                throw e;
            }
            // A proposer has no store, and so perhaps no directory. It follows the log that the acceptors name.
            log.warn("This proposer uses its configuration, since it cannot write {}: {}", NewLogNote.file(node),
                    e.toString());
        }
    }

    /** The folder lies inside the directory, which may be a volume of its own. */
    private static void setAside(Path directory, List<String> folders) throws IOException {
        if (folders.stream().map(directory::resolve).noneMatch(Files::exists)) {
            return;
        }
        Path aside = directory.resolve("former-1");
        for (int number = 2; Files.exists(aside); number++) {
            aside = directory.resolve("former-" + number);
        }
        StoreFiles.createDirectories(aside);
        move(directory, aside, folders);
        log.warn("The former store stays in {} until you delete it", aside);
    }

    private static void move(Path from, Path to, List<String> folders) throws IOException {
        for (String folder : folders) {
            // A folder that cannot be examined must not be skipped, since a staged backup is deleted afterwards.
            if (!Files.notExists(from.resolve(folder))) {
                StoreFiles.move(from.resolve(folder), to.resolve(folder));
            }
        }
    }
}
