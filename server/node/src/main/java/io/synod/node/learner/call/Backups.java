package io.synod.node.learner.call;

import io.synod.backup.BackupLayout;
import io.synod.backup.FileSum;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.repair.StoreInspection;
import io.synod.node.learner.storage.CopyCheck;
import io.synod.node.learner.storage.DurableLearnerStore;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.learner.storage.StoreCopy;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import io.synod.response.ProblemType;
import io.synod.runtime.thread.Scheduler;
import io.synod.storage.ResourceExhaustedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Copies a learner's data as files on which a learner of a new cluster can start. Each caller makes up a name for its
 * copy. Callers that name no copy share one copy and get no checksums, and a large copy is not checked for them.
 * Thread-safe.
 */
public final class Backups {

    /**
     * The largest copy that is checked for a caller that names no copy. Such callers wait one minute for the answer,
     * and reading this many bytes takes seconds.
     */
    public static final long UNNAMED_READ_BYTES_MAX = 128L << 20;

    /** A caller waits ten seconds for the first byte of a file, so a larger file is left to the caller's own check. */
    private static final long REREAD_BYTES_MAX = 128L << 20;
    private static final Duration FLUSH_MAX = Duration.ofSeconds(10);
    private static final Duration ERASURE_MAX = Duration.ofSeconds(20);
    private static final Pattern NAME = Pattern.compile("[0-9A-Za-z-]{0,64}");
    private static final Logger logger = Logger.of(Backups.class);

    /** A copy on the disk, the last instance that was durable before it, and the file system's time at its start. */
    private record Taken(Path directory, long stored, FileTime begun) {}

    /** The store gives no copy on which a learner could start. */
    private static final class UnsoundException extends IOException {

        UnsoundException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** The learner that makes the copies. */
    public record Owner(String cluster, int learner) {}

    private final Owner owner;
    private final StoreInspection inspection;
    private final StoreCopies copies;
    /** For each copy, the files whose checksums come from an earlier backup. */
    private final Map<Path, Map<Path, FileSum>> unread = new ConcurrentHashMap<>();
    private final CheckedFiles checked;
    private final DeliveredLog log;
    private final DurableLearnerStore store;
    private final CheckpointStore checkpoints;
    private final Scheduler scheduler;

    public Backups(Owner owner, StoreCopies copies, DeliveredLog log, DurableLearnerStore store,
            CheckpointStore checkpoints, StoreInspection inspection, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.owner = owner;
        this.inspection = inspection;
        this.copies = copies;
        this.checked = new CheckedFiles(copies.directory().resolve(BackupLayout.STORE));
        this.log = log;
        this.store = store;
        this.checkpoints = checkpoints;
    }

    /**
     * Takes a copy, replacing any former copy of the same name. The copy is made of links while the learner goes on,
     * and then the files are read that no earlier backup has checked.
     *
     * @param name up to 64 letters, digits and hyphens; empty for the shared copy
     * @param withHoles whether the caller heeds the holes of a copy. Another caller could replace a whole backup by it
     * @throws ProblemException if the name is wrong, or if this learner has nothing sound to give
     */
    public BackupManifest take(String name, boolean withHoles) throws InterruptedException {
        try (StoreCopy copy = acquire(name)) {
            return offer(copy, !name.isEmpty(), withHoles);
        }
    }

    /**
     * Drops the copy of a name, if there is one.
     *
     * @throws ProblemException if the name is wrong
     */
    public void release(String name) throws InterruptedException {
        try (StoreCopy copy = acquire(name)) {
            drop(copy);
        }
    }

    /**
     * Reads all that is stored, and repairs what it can, so that a restart meets no unknown damage.
     *
     * @throws ProblemException if that fails
     */
    public void check() throws InterruptedException {
        try {
            inspection.checkAll();
            inspection.awaitRepairs();
        } catch (IOException e) {
            throw ProblemException.unavailable("the check failed: " + e.getMessage());
        }
    }

    private StoreCopy acquire(String name) throws InterruptedException {
        if (!NAME.matcher(name).matches()) {
            throw ProblemException.badRequest("copy is a name of up to 64 letters, digits and hyphens");
        }
        return copies.acquire(StoreCopy.Kind.BACKUP, name);
    }

    private BackupManifest offer(StoreCopy copy, boolean named, boolean withHoles) throws InterruptedException {
        if (!log.availability().isMember()) {
            throw ProblemException.conflict(ProblemType.STOPPED,
                    log.availability().stopped() + ": take the copy of a learner that is a member");
        }
        if (!store.flush(FLUSH_MAX)) {
            // When a disk is failing, a copy that ends early is worth more than no copy.
            logger.warn(
                    "A backup may lack the instances after {}, since the store has failed or is slow to commit them",
                    store.stored());
        }
        if (store.stored() < 1) {
            throw ProblemException.conflict(ProblemType.NOT_DELIVERED, "nothing is stored here yet");
        }
        if (log.availability().isSuspect()) {
            throw ProblemException.conflict(ProblemType.DAMAGED,
                    "what this learner stored may be wrong: take the copy of another learner");
        }
        BackupManifest manifest;
        try {
            manifest = copyOrRepair(copy, named);
        } catch (IOException e) {
            drop(copy);
            throw e instanceof UnsoundException ? damaged(String.valueOf(e.getMessage()))
                    : ProblemException.unavailable("the copy failed: " + e.getMessage());
        }
        String holes = manifest.holes();
        if (holes != null && !withHoles) {
            drop(copy);
            throw damaged(InstanceRanges.parse(holes).inWords());
        }
        return manifest;
    }

    /** The copy shares its files with the store, so the store has the damage that the copy shows. */
    private BackupManifest copyOrRepair(StoreCopy copy, boolean named) throws IOException, InterruptedException {
        try {
            return copy(copy, named);
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            logger.warn("The store is checked, since the copy for a backup has failed: {}", e.getMessage());
            drop(copy);
            inspection.checkAll();
            return copy(copy, named);
        }
    }

    private BackupManifest copy(StoreCopy copy, boolean named) throws IOException, InterruptedException {
        try {
            inspection.awaitRepairs();
        } catch (IOException e) {
            throw new UnsoundException(e);
        }
        awaitErasures();
        return describe(named, link(copy));
    }

    /** A backup that begins after an erasure must not have the erased values (rule E3). */
    private void awaitErasures() throws InterruptedException {
        long last = log.last();
        if (!log.await(() -> log.erasedThrough() >= last, ERASURE_MAX.toNanos(), scheduler)) {
            throw ProblemException.unavailable("this learner is still carrying out an erasure,"
                    + " and a copy would have the erased values: ask again later");
        }
    }

    private synchronized Taken link(StoreCopy copy) throws IOException {
        copy.begin(log::erasedThrough);
        unread.keySet().removeIf(Files::notExists);
        Path directory = StoreFiles.createUnsyncedDirectories(copy.path());
        FileTime begun = Files.getLastModifiedTime(directory);
        // The checkpoints come first, since one that is stored after the log was copied may lie beyond its end.
        Path linked = StoreFiles.createUnsyncedDirectory(directory.resolve(BackupLayout.CHECKPOINTS));
        checkpoints.linkForBackup(linked, log.first());
        long stored = store.stored();
        store.copyTo(directory.resolve(BackupLayout.STORE));
        return new Taken(directory, stored, begun);
    }

    private BackupManifest describe(boolean named, Taken copy) throws IOException {
        CopyListing files = new CopyListing(copy.directory(), named ? checked.read() : Map.of(),
                new ProgressLog(logger, scheduler::nanoTime));
        if (!named && files.newBytes() > UNNAMED_READ_BYTES_MAX) {
            logger.warn("A backup gets a copy that was not checked, since its caller would not wait for that:"
                    + " upgrade the command line");
            return described(0, copy.stored(), CopyCheck.holesIn(copy.directory()), files.list());
        }
        CopyCheck.Held held;
        try {
            held = CopyCheck.read(copy.directory(), file -> !named || files.sumIfNew(file));
        } catch (ResourceExhaustedException e) {
            throw e;
        } catch (IOException e) {
            throw new UnsoundException(e);
        }
        if (named) {
            files.sumRest();
            checked.write(files.checkedBefore(copy.begun()));
            unread.put(copy.directory(), files.unread());
        }
        return described(held.first(), held.last(), held.holes(), files.list());
    }

    private static ProblemException damaged(String what) {
        logger.error("A backup was refused, since part of what this learner stored cannot be read: {}", what);
        return ProblemException.conflict(ProblemType.DAMAGED,
                "part of what this learner stored cannot be read (" + what + "): take the copy of another learner");
    }

    private BackupManifest described(long first, long last, InstanceRanges holes, List<BackupFile> files) {
        return new BackupManifest(owner.cluster, owner.learner, log.logId().toString(), first, last,
                log.continuedAfter(last).toString(), files, holes.isEmpty() ? null : holes.toString());
    }

    /**
     * Returns a file of a copy, by its path as it was listed; null if the copy has no such file.
     *
     * @throws ProblemException if the file was damaged after an earlier backup had checked it
     */
    public @Nullable Path file(String name, String path) throws InterruptedException {
        if (!NAME.matcher(name).matches()) {
            return null;
        }
        Path directory;
        try (StoreCopy copy = acquire(name)) {
            if (!copy.exists()) {
                return null;
            }
            directory = copy.path();
        }
        try {
            Path file = directory.resolve(path).normalize();
            if (!file.startsWith(directory) || !Files.isRegularFile(file)) {
                return null;
            }
            FileSum listed = unread.getOrDefault(directory, Map.of()).get(file);
            String difference = listed == null || listed.bytes() > REREAD_BYTES_MAX ? "" : listed.difference(file);
            if (!difference.isEmpty()) {
                String damaged = CopyListing.nameOf(directory, file);
                checked.forget(damaged);
                inspection.checkSoon();
                throw damaged(damaged + " " + difference);
            }
            return file;
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private void drop(StoreCopy copy) {
        try {
            unread.remove(copy.path());
            copy.delete();
        } catch (IOException e) {
            logger.warn("The copy for a backup could not be deleted, and takes room for now: {}",
                    e.toString());
        }
    }
}
