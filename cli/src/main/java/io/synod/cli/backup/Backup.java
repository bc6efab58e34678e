package io.synod.cli.backup;

import io.synod.backup.BackupLayout;
import io.synod.backup.BackupNote;
import io.synod.backup.FileSum;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.RetentionLimits;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of one backup: a learner's data directory and a note.
 *
 * @param path the directory of the files
 * @param note describes the files that the directory should have
 */
public record Backup(Path path, BackupNote note) {

    /** A file of up to this length is read by every backup, since that costs next to nothing. */
    static final int SMALL_BYTES = 4 << 10;

    /**
     * Reads the note in a directory.
     *
     * @throws CommandFailure if the note is damaged
     */
    static Backup read(Path path) throws IOException {
        try {
            return new Backup(path, note(path));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.FAILED,
                    path.resolve(BackupNote.FILE) + " is damaged: " + e.getMessage(), e);
        }
    }

    /** Reads the note as {@link #read} does, but returns null if the note is missing or damaged. */
    static @Nullable Backup readIfSound(Path path) throws IOException {
        try {
            return hasNote(path) ? new Backup(path, note(path)) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    static boolean hasNote(Path path) {
        return Files.isRegularFile(path.resolve(BackupNote.FILE));
    }

    private static BackupNote note(Path path) throws IOException {
        return BackupNote.parse(new String(Files.readAllBytes(path.resolve(BackupNote.FILE)), StandardCharsets.UTF_8));
    }

    /**
     * Returns the limits that the learner ran with; null if its version recorded none.
     *
     * @throws CommandFailure if the record is damaged
     */
    public @Nullable RetentionLimits retention() throws IOException {
        Path file = path.resolve(RetentionLimits.NOTE);
        try {
            return StoreFiles.exists(file)
                    ? RetentionLimits.ofNote(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                    : null;
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.FAILED, file + " is damaged: " + e.getMessage(), e);
        }
    }

    /** Returns whether the note lists the files with their checksums. */
    boolean hasChecksums() {
        return !note.files().isEmpty();
    }

    /**
     * Reads every file that the note lists, and returns a sentence for each file that differs from the list.
     *
     * @param done is told the length of each file
     */
    List<String> faults(LongConsumer done) {
        List<String> faults = new ArrayList<>();
        new TreeMap<>(note.files()).forEach((file, sum) -> {
            String difference = sum.difference(path.resolve(file));
            if (!difference.isEmpty()) {
                String advice = distrust(file, sum) ? "" : " (delete it before the next backup)";
                faults.add(file + " " + difference + advice);
            }
            done.accept(sum.bytes());
        });
        return faults;
    }

    /**
     * Returns whether a file may be taken to have a checksum without being read. The note is written after all files
     * are checked and durable, so it vouches for each file that is older than itself.
     */
    boolean vouchesFor(String file, FileSum sum) throws IOException {
        if (sum.bytes() <= SMALL_BYTES || !sum.equals(note.files().get(file))) {
            return false;
        }
        try {
            var found = Files.readAttributes(path.resolve(file), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isRegularFile() && found.size() == sum.bytes()
                    && found.lastModifiedTime().compareTo(noted()) < 0;
        } catch (FileSystemException _) {
            return false;
        }
    }

    private FileTime noted() throws IOException {
        return Files.getLastModifiedTime(path.resolve(BackupNote.FILE));
    }

    /** Dates a damaged file so that the next backup reads it, and then repairs it. Returns false if that fails. */
    private boolean distrust(String file, FileSum sum) {
        try {
            if (vouchesFor(file, sum)) {
                Files.setLastModifiedTime(path.resolve(file),
                        Collections.max(List.of(noted(), FileTime.from(Instant.now()))));
            }
            return !vouchesFor(file, sum);
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the checksum of each file by its path. If the note lists no checksums, they are computed. */
    public Map<String, FileSum> files() throws IOException {
        Map<String, FileSum> files = new TreeMap<>(note.files());
        for (String file : hasChecksums() ? List.<String>of() : present()) {
            if (belongs(file)) {
                files.put(file, FileSum.of(path.resolve(file)));
            }
        }
        return files;
    }

    /** Returns the files that somebody else has put here, which a restore leaves out. */
    List<String> foreignFiles() throws IOException {
        return present().stream().filter(file -> !belongs(file)).toList();
    }

    /** Returns the existing files that belong to the backup. */
    public List<String> ownFiles() throws IOException {
        return present().stream().filter(this::belongs).toList();
    }

    private boolean belongs(String file) {
        return hasChecksums() ? note.files().containsKey(file)
                : BackupLayout.FOLDERS.stream().anyMatch(folder -> file.startsWith(folder + "/"));
    }

    /** Returns all existing files except the note. */
    List<String> present() throws IOException {
        Path real = path.toRealPath();
        return StoreFiles.tree(real).stream().filter(file -> !Files.isDirectory(file))
                .map(file -> real.relativize(file).toString()).filter(file -> !file.equals(BackupNote.FILE)).toList();
    }

    /** Returns whether a later backup comes from the same store. A learner that was emptied has another store. */
    boolean isOfSameStoreAs(BackupNote later) {
        FileSum identity = later.files().get(BackupLayout.IDENTITY);
        return identity != null && (hasChecksums() ? identity.equals(note.files().get(BackupLayout.IDENTITY))
                : identity.difference(path.resolve(BackupLayout.IDENTITY)).isEmpty());
    }

    /** Returns whether another backup has the same note, and the same files byte for byte. */
    boolean isRepeatedBy(Backup other) throws IOException {
        List<String> files = present();
        if (!note.withTopology(null).equals(other.note.withTopology(null)) || !files.equals(other.present())) {
            return false;
        }
        for (String file : files) {
            if (Files.mismatch(path.resolve(file), other.path.resolve(file)) >= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Copies the backup's existing files into the data directory of a learner.
     *
     * @param done is told the length of each file
     * @return the checksum of each copied file
     */
    Map<String, FileSum> copyTo(Path target, LongConsumer done) throws IOException {
        Map<String, FileSum> copied = new TreeMap<>();
        for (String file : hasChecksums() ? new TreeSet<>(note.files().keySet()) : ownFiles()) {
            if (Files.isRegularFile(path.resolve(file))) {
                Path to = target.resolve(file);
                StoreFiles.createUnsyncedDirectories(StoreFiles.parentOf(to));
                try (var in = Files.newInputStream(path.resolve(file))) {
                    FileSum sum = FileSum.ofCopy(in, to);
                    copied.put(file, sum);
                    done.accept(sum.bytes());
                }
            }
        }
        return copied;
    }
}
