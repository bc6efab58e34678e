package io.synod.node.learner.call;

import io.synod.backup.FileSum;
import io.synod.logging.ProgressLog;
import io.synod.node.learner.call.CheckedFiles.Checked;
import io.synod.response.BackupFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The files of one copy, and their checksums. A file is <i>new</i> unless an earlier backup has checked a file with the
 * same path, length and time of modification. Only new files are read. For one thread.
 */
final class CopyListing {

    private static final long MEGABYTE = 1_000_000;

    private final Path directory;
    private final ProgressLog progress;
    private final Map<Path, BasicFileAttributes> files = new TreeMap<>();
    private final Map<Path, FileSum> unread = new HashMap<>();
    private final Map<Path, FileSum> sums = new HashMap<>();
    private long newBytes;
    private long readBytes;

    CopyListing(Path directory, Map<String, Checked> earlier, ProgressLog progress) throws IOException {
        this.directory = directory;
        this.progress = progress;
        try (Stream<Path> all = Files.find(directory, Integer.MAX_VALUE, (path, file) -> file.isRegularFile())) {
            for (Path path : all.toList()) {
                BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                files.put(path, file);
                Checked checked = earlier.get(nameOf(directory, path));
                if (checked != null && checked.sum().bytes() == file.size()
                        && checked.modifiedMicros() == micros(file.lastModifiedTime())) {
                    unread.put(path, checked.sum());
                } else {
                    newBytes += file.size();
                }
            }
        }
        sums.putAll(unread);
    }

    /** Returns a file's path in a backup. The caller may run on another system than this node. */
    static String nameOf(Path directory, Path file) {
        return directory.relativize(file).toString().replace(File.separatorChar, '/');
    }

    private static long micros(FileTime time) {
        return time.to(TimeUnit.MICROSECONDS);
    }

    long newBytes() {
        return newBytes;
    }

    /** Computes the checksum of a new file, and returns whether the file is new. */
    boolean sumIfNew(Path file) throws IOException {
        if (!sums.containsKey(file)) {
            FileSum sum = FileSum.of(file);
            sums.put(file, sum);
            readBytes += sum.bytes();
            progress.report("A backup has checked {} of {} MB of new files", readBytes / MEGABYTE, newBytes / MEGABYTE);
        }
        return !unread.containsKey(file);
    }

    /** Computes the checksums that are still missing. */
    void sumRest() throws IOException {
        for (Path file : files.keySet()) {
            var unused = sumIfNew(file);
        }
    }

    /** Lists the files, with the checksums that are known. */
    List<BackupFile> list() {
        return files.entrySet().stream().map(file -> {
            FileSum sum = sums.get(file.getKey());
            return new BackupFile(nameOf(directory, file.getKey()), file.getValue().size(),
                    sum == null ? null : sum.sha256());
        }).toList();
    }

    /** Returns the files that are not new. */
    Map<Path, FileSum> unread() {
        return unread;
    }

    /**
     * Returns what the next backup may rely on. A file system's clock is coarse, so a file from the tick in which the
     * copy began is left out: it could be replaced without getting another time.
     *
     * @param begun when the copy began, by the file system's clock
     */
    Map<String, Checked> checkedBefore(FileTime begun) {
        Map<String, Checked> checked = new TreeMap<>();
        files.forEach((path, file) -> {
            FileSum sum = sums.get(path);
            if (sum != null && micros(file.lastModifiedTime()) < micros(begun)) {
                checked.put(nameOf(directory, path), new Checked(sum, micros(file.lastModifiedTime())));
            }
        });
        return checked;
    }
}
