package io.synod.cli.backup;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.CommandLock;
import io.synod.cli.shared.ExitStatus;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory that {@code synod backup} is given. If a backup is killed or loses power, the former backup or the new
 * backup is there whole. Other files in the directory are left alone.
 *
 * <pre>
 *   backup.lock          locked by the command that writes or reads here
 *   learner/             the backup ({@link Backup})
 *   learner.new/         the next one while it is gathered; its note is written last
 *   learner.old/         the former one while it is replaced
 *   kept-LOG-INSTANCE/   a former one that held what its successor lacks; a directory like this one,
 *                        which nothing deletes
 * </pre>
 */
public class BackupDirectory {

    private final Path path;
    private final Consumer<String> say;
    private final Path learner;
    private final Path gathered;
    private final Path former;

    /** @param say receives the remarks that the operator should see besides the result */
    public BackupDirectory(Path path, Consumer<String> say) {
        this.path = path;
        this.say = say;
        learner = path.resolve(BackupLayout.LEARNER);
        gathered = path.resolve(BackupLayout.LEARNER + ".new");
        former = path.resolve(BackupLayout.LEARNER + ".old");
    }

    /** Takes a lock that keeps other commands from writing a backup while this command reads the directory. */
    public CommandLock lockToRead() throws IOException {
        return CommandLock.toRead(lockFile(), say);
    }

    /** Creates the directory, and takes a lock that keeps all other commands out. */
    CommandLock lockToWrite() throws IOException {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new CommandFailure(ExitStatus.USAGE, path + " is no directory");
        }
        StoreFiles.createDirectories(path);
        return CommandLock.toWrite(lockFile(), say);
    }

    private Path lockFile() {
        return path.resolve("backup.lock");
    }

    /**
     * Returns the backup that is here.
     *
     * @throws CommandFailure if there is none, or its note is damaged
     */
    public Backup read() throws IOException {
        Path current = current();
        if (!Backup.hasNote(current)) {
            throw new CommandFailure(ExitStatus.USAGE, "there is no backup in " + path + ": "
                    + current.resolve(BackupNote.FILE) + " is missing (synod backup makes one)");
        }
        return Backup.read(current);
    }

    /** A backup that ended between its two renames has left no {@code learner}. */
    private Path current() {
        return exists(learner) ? learner
                : Stream.of(former, gathered).filter(Backup::hasNote).findFirst().orElse(learner);
    }

    private static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * Prepares the directory for the next backup, and cleans up after an interrupted backup.
     *
     * @throws CommandFailure if a foreign file has a name that a backup needs
     */
    void prepare() throws IOException {
        for (Path own : List.of(learner, gathered, former)) {
            if (exists(own) && !isOfBackup(own)) {
                throw new CommandFailure(ExitStatus.USAGE,
                        own + " is in the way, and was not created by a backup: move it, or name another directory");
            }
        }
        Path current = current();
        if (!current.equals(learner)) {
            move(current, learner);
        }
    }

    private static boolean isOfBackup(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return Backup.hasNote(directory)
                    || entries.allMatch(entry -> BackupLayout.FOLDERS.contains(entry.getFileName().toString()));
        }
    }

    /**
     * Returns what would be lost if a new backup replaced the present backup.
     *
     * @param next the new backup's note; if the note lists no files, the files must already have been gathered
     * @param cut why the new backup begins where it does
     */
    BackupOverwrite replacementBy(BackupNote next, Cut cut) throws IOException {
        Backup present = Backup.readIfSound(learner);
        boolean repeated =
                present != null && next.files().isEmpty() && present.isRepeatedBy(new Backup(gathered, next));
        return holdsFiles(learner) && !repeated ? BackupOverwrite.of(present, next, cut) : BackupOverwrite.HARMLESS;
    }

    private static boolean holdsFiles(Path directory) throws IOException {
        return StoreFiles.tree(directory).stream()
                .anyMatch(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Returns the note of the present backup; null if there is no sound backup. */
    @Nullable
    BackupNote formerNote() throws IOException {
        Backup present = Backup.readIfSound(current());
        return present == null ? null : present.note();
    }

    /** Returns the directory of the present backup's files. */
    Path learner() {
        return learner;
    }

    /** Returns an empty directory in which the files of the next backup are gathered. */
    Path beginGathering() throws IOException {
        dropGathered();
        return StoreFiles.createUnsyncedDirectory(gathered);
    }

    /** Deletes the files that were gathered for an abandoned backup. */
    void dropGathered() throws IOException {
        delete(gathered);
    }

    /**
     * Replaces the former backup with the gathered files. No file of the former backup is deleted before the new backup
     * is durable.
     *
     * @param keepFormer whether the former backup stays under another name
     * @param durable the gathered files that are links to durable files
     */
    void replace(BackupNote note, boolean keepFormer, Set<Path> durable) throws IOException {
        for (Path file : StoreFiles.tree(gathered).reversed()) {
            if (!durable.contains(file)) {
                sync(file);
            }
        }
        Path noteFile = Files.writeString(gathered.resolve(BackupNote.FILE), note.text());
        sync(noteFile);
        sync(gathered);
        sync(path);
        clearLeftover(note);
        if (exists(learner) && keepFormer) {
            keep(learner);
        } else if (exists(learner)) {
            move(learner, former);
        }
        move(gathered, learner);
        delete(former);
    }

    /** Earlier builds replaced any backup and synced nothing, so their leftover may be the only good copy. */
    private void clearLeftover(BackupNote next) throws IOException {
        // A deletion takes the note first, and begins only when the successor is in place.
        boolean halfDeleted =
                !StoreFiles.exists(former.resolve(BackupNote.FILE)) && Backup.readIfSound(learner) != null;
        if (holdsFiles(former) && !halfDeleted
                && BackupOverwrite.of(Backup.readIfSound(former), next, Cut.PRESUMED_POLICY).loss()
                        .compareTo(BackupOverwrite.Loss.EXPIRED) > 0) {
            keep(former);
        } else {
            delete(former);
        }
    }

    private void keep(Path directory) throws IOException {
        Backup backup = Backup.readIfSound(directory);
        Path kept = StoreFiles.unused(path.resolve("kept-" + (backup == null ? "unknown"
                : backup.note().continues().log() + "-" + backup.note().continues().instance())));
        StoreFiles.createDirectories(kept);
        move(directory, kept.resolve(BackupLayout.LEARNER));
        say.accept("the former backup stays in " + kept + " until you delete it");
    }

    /** Deletes the note first, so that the remaining files do not pass for a backup if the command is killed. */
    private void delete(Path directory) throws IOException {
        if (!Files.isSymbolicLink(directory)) {
            deleteTree(directory.resolve(BackupNote.FILE));
        }
        deleteTree(directory);
    }

    // The order of these three steps decides what a kill leaves. Tests override them to watch or to end them.

    void sync(Path file) throws IOException {
        StoreFiles.sync(file);
    }

    void move(Path from, Path to) throws IOException {
        StoreFiles.move(from, to);
    }

    void deleteTree(Path top) throws IOException {
        StoreFiles.deleteTree(top);
    }
}
