package io.synod.node.learner.storage;

import io.synod.cluster.RetentionLimits;
import io.synod.file.StoreFiles;
import io.synod.learner.state.LogRetention;
import io.synod.logging.Logger;
import io.synod.node.policy.retention.RetentionNote;
import io.synod.protocol.ChosenLimits;
import io.synod.storage.HostErrors;
import io.synod.storage.StoreOpening;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files in which a learner remembers its retention, in the folder of its store. The file {@code retention} has the
 * limits that the learner runs with, and backups carry it. The file {@code configured} has
 * the configuration that has had its effect, or the word {@code new} while the learner does not know the cluster's
 * limits. Thread-safe.
 */
public final class RetentionFiles {

    private static final Logger logger = Logger.of(RetentionFiles.class);

    private static final String CONFIGURED = "store/configured";
    private static final String NEW = "new";

    private final Path directory;

    /** Null if the store has instances and no note, as those of version 0.3.0 and earlier. */
    private volatile @Nullable RetentionNote stored;
    /** Why the note could not be read at the start; null if it could. */
    private volatile @Nullable Exception damage;

    private RetentionFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * Reads the files, or makes those of a new store. The store must be open, and must not have committed anything yet.
     *
     * @param directory the learner's data directory
     * @param configured the limits that the learner's configuration names
     * @param isEmpty whether the store has no instance
     * @throws StoreUnusableException if the host keeps a file from being read or written
     */
    public static RetentionFiles open(Path directory, RetentionLimits configured, boolean isEmpty) {
        return StoreOpening.open(directory, () -> {
            RetentionFiles files = new RetentionFiles(directory);
            RetentionNote first = null;
            try {
                files.stored = read(directory);
                if (isEmpty) {
                    ChosenLimits before = files.stored == null ? ChosenLimits.NONE : files.stored.kept();
                    first = new RetentionNote(configured.toChosen().or(before), null, false);
                }
            } catch (IOException | IllegalArgumentException e) {
                if (HostErrors.isOfTheHost(e)) {
                    // The configured limits may be lower than those in the note.
                    throw unusable(directory, "read", e);
                }
                files.damage = e;
                first = configured.isComplete() ? new RetentionNote(configured.toChosen(), null, false) : null;
            }
            try {
                if (first != null) {
                    files.store(first);
                }
            } catch (IOException e) {
                throw unusable(directory, "written", e);
            }
            return files;
        });
    }

    private static StoreUnusableException unusable(Path directory, String done, Exception cause) {
        return new StoreUnusableException(
                note(directory) + " cannot be " + done + ": " + HostErrors.explain(directory, cause), cause);
    }

    private static @Nullable RetentionNote read(Path directory) throws IOException {
        RetentionLimits kept = limits(directory);
        if (kept == null) {
            return null;
        }
        Path file = directory.resolve(CONFIGURED);
        if (Files.notExists(file)) {
            return new RetentionNote(kept.toChosen(), null, kept.isComplete(), true);
        }
        try {
            return new RetentionNote(kept.toChosen(), RetentionLimits.ofNote(StoreFiles.read(file)).toChosen(), true);
        } catch (IllegalArgumentException isNewOrDamaged) {
            // A learner that is not settled only ever takes higher limits than those that its note has.
            return new RetentionNote(kept.toChosen(), null, false);
        }
    }

    /** Returns what the files say; null if the store is of a version that recorded no limits. */
    public @Nullable RetentionNote stored() {
        return stored;
    }

    /**
     * Returns what the files say. In place of a damaged note, the learner begins with the policy in its log, and
     * settles as a new member does. That lowers no limit, since each learner raises the policy to its own (rule K4).
     *
     * @throws StoreUnusableException if the note is damaged and the log has no policy, so any limit would be a guess
     */
    @Nullable
    RetentionNote storedOrRebuilt(LogRetention log) {
        Exception why = damage;
        if (stored != null || why == null) {
            return stored;
        }
        if (!log.isInLog()) {
            throw new StoreUnusableException(note(directory) + ", which has the retention that this learner"
                    + " last ran with, cannot be used: " + why.getMessage() + "; start the learner once with all"
                    + " of paxos.learner.retention.age, .bytes and .instances set", why);
        }
        logger.error("{} cannot be used ({}), so this learner takes the cluster's retention from the log",
                note(directory), why.getMessage());
        try {
            store(new RetentionNote(log.policy().limits(), null, false));
        } catch (IOException e) {
            throw unusable(directory, "written", e);
        }
        return stored;
    }

    /** Writes the note again if it was damaged while the learner ran. */
    public synchronized void rewriteIfDamaged() throws IOException {
        RetentionNote known = stored;
        try {
            var unused = checked(directory);
        } catch (IOException e) {
            if (known == null || HostErrors.isOfTheHost(e)) {
                throw e;
            }
            logger.error("The note of retention is written anew: {}", e.getMessage());
            StoreFiles.write(note(directory), RetentionLimits.of(known.kept()).toNote());
        }
    }

    /** Writes the files that differ. They are durable on return. A crash between the two leaves the note unsettled. */
    public synchronized void store(RetentionNote next) throws IOException {
        RetentionNote before = stored;
        if (!next.isSettled() && !next.isCarried() && (before == null || before.isSettled() || before.isCarried())) {
            StoreFiles.write(directory.resolve(CONFIGURED), List.of(NEW));
        }
        if (before == null || !before.kept().equals(next.kept())) {
            StoreFiles.write(note(directory), RetentionLimits.of(next.kept()).toNote());
        }
        ChosenLimits configured = next.configured();
        if (configured != null && (before == null || !configured.equals(before.configured()))) {
            StoreFiles.write(directory.resolve(CONFIGURED), RetentionLimits.of(configured).toNote());
        }
        stored = next;
    }

    /**
     * Carries a learner's retention over into the backup that is about to replace its store, so that a restore lowers
     * no limit. A limit that the backup leaves open keeps everything already.
     *
     * @param directory the learner's data directory
     * @param backup the directory that holds the backup's store
     */
    public static void carryOver(Path directory, Path backup) throws IOException {
        RetentionLimits recorded = checked(backup);
        RetentionLimits own = checked(directory);
        if (recorded != null && own != null) {
            ChosenLimits theirs = recorded.toChosen();
            ChosenLimits ours = own.toChosen();
            ChosenLimits higher = ChosenLimits.of(kind -> theirs.has(kind) || ours.get(kind) == Long.MAX_VALUE
                    ? Math.max(theirs.get(kind), ours.get(kind))
                    : ChosenLimits.OPEN);
            StoreFiles.write(note(backup), RetentionLimits.of(higher).toNote());
        }
    }

    /** Returns the limits in the note of a data directory; null if it has no note. */
    static @Nullable RetentionLimits checked(Path directory) throws IOException {
        try {
            return limits(directory);
        } catch (IllegalArgumentException e) {
            throw new IOException(note(directory) + " is damaged: " + e.getMessage(), e);
        }
    }

    private static @Nullable RetentionLimits limits(Path directory) throws IOException {
        return Files.notExists(note(directory)) ? null : RetentionLimits.ofNote(StoreFiles.read(note(directory)));
    }

    private static Path note(Path directory) {
        return directory.resolve(RetentionLimits.NOTE);
    }
}
