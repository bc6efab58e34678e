package io.synod.node.learner.call;

import io.synod.backup.FileSum;
import io.synod.logging.Logger;
import io.synod.storage.CheckedLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Remembers, also across restarts, the files that the last backup found sound. The record only spares work: a file
 * whose line is missing or damaged is read again. Thread-safe.
 */
final class CheckedFiles {

    /** The name of the record in the store's directory. It is no part of a backup. */
    static final String FILE = "checked-files";

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) ([0-9a-f]{64}) (\\d{1,18}) (.+)");
    private static final Logger logger = Logger.of(CheckedFiles.class);

    /** A file's checksum, and its time of modification when it was read. */
    record Checked(FileSum sum, long modifiedMicros) {}

    private final Path file;

    CheckedFiles(Path store) {
        file = store.resolve(FILE);
    }

    /** Returns the files by their paths in a backup. */
    synchronized Map<String, Checked> read() {
        Map<String, Checked> files = new TreeMap<>();
        try {
            for (String line : CheckedLines.read(file).sound()) {
                Matcher words = LINE.matcher(line);
                if (words.matches()) {
                    files.put(words.group(4), new Checked(new FileSum(Long.parseLong(words.group(1)), words.group(2)),
                            Long.parseLong(words.group(3))));
                }
            }
        } catch (IOException e) {
            logger.warn("A backup checks all files again, since {} cannot be read: {}", file, e.toString());
        }
        return files;
    }

    /** Replaces the record. A failure is only logged, because a learner whose disk is failing needs its backup. */
    synchronized void write(Map<String, Checked> files) {
        try {
            CheckedLines.write(file, files.entrySet().stream().map(one -> line(one.getKey(), one.getValue())).toList());
        } catch (IOException e) {
            logger.warn("The next backup checks some files again, since {} cannot be written: {}", file, e.toString());
        }
    }

    private static String line(String path, Checked checked) {
        return checked.sum().bytes() + " " + checked.sum().sha256() + " " + checked.modifiedMicros() + " " + path;
    }

    /** Makes the next backup check a file again. */
    synchronized void forget(String path) {
        Map<String, Checked> files = read();
        files.remove(path);
        write(files);
    }
}
