package io.synod.cli.backup;

import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a backup says of itself in {@code backup.properties}. The first line of that file is {@code format=2}, and its last line is a
 * checksum of the others. The notes of earlier builds, and of what a learner sets aside, have neither, and list no files.
 *
 * @param cluster the cluster's name
 * @param learner the id of the learner
 * @param continues what a log takes over that begins from the backup: the last instance is certainly there
 * @param first the first instance; 0 if it is not known
 * @param files each file by its path below the learner's directory; empty if they are not listed
 * @param shape what the cluster consisted of; null if that is not known
 */
public record BackupNote(String cluster, int learner, Continuation continues, long first, Map<String, FileSum> files,
        @Nullable Shape shape) {

    /** What the note's file is called. */
    static final String FILE = "backup.properties";

    private static final String FORMAT = "2";
    private static final String LISTED = "file.";
    private static final String CHECKSUM = "checksum=";

    /** Refuses the path of a file that would lie outside the backup. */
    public BackupNote {
        files = Map.copyOf(files);
        files.keySet().forEach(BackupNote::requireInside);
    }

    /** Makes a note that does not say what the cluster consisted of. */
    public BackupNote(String cluster, int learner, Continuation continues, long first, Map<String, FileSum> files) {
        this(cluster, learner, continues, first, files, null);
    }

    private static void requireInside(String file) {
        Path path = Path.of(file);
        if (file.isEmpty() || path.isAbsolute() || !path.normalize().equals(path) || path.startsWith("..")) {
            throw new IllegalArgumentException("it names the file '" + file + "'");
        }
    }

    /**
     * Returns what a log takes over that begins from a backup.
     *
     * @param continues null where a build made the backup that knew of the log alone
     * @throws IllegalArgumentException if one is wrong
     */
    static Continuation continuation(@Nullable String continues, String log, String instance) {
        return Continuation.parse(continues == null ? log + ":" + instance : continues);
    }

    /**
     * Reads what {@link #text} or an earlier build wrote.
     *
     * @throws IllegalArgumentException if it is damaged, or of a later format
     */
    static BackupNote parse(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        if (properties.containsKey("format") || text.contains("\n" + CHECKSUM)) {
            requireWhole(text, properties.getProperty("format"));
        }
        Map<String, FileSum> files = new TreeMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (name.startsWith(LISTED)) {
                String sum = properties.getProperty(name);
                int space = sum.indexOf(' ');
                files.put(name.substring(LISTED.length()),
                        new FileSum(Long.parseLong(sum.substring(0, Math.max(0, space))), sum.substring(space + 1)));
            }
        }
        return new BackupNote(properties.getProperty("cluster", ""),
                Integer.parseInt(properties.getProperty("learner", "")),
                continuation(properties.getProperty("continues"), properties.getProperty("log", ""),
                        properties.getProperty("instance", "")),
                Long.parseLong(properties.getProperty("first", "0")), files, Shape.read(properties));
    }

    private static void requireWhole(String text, @Nullable String format) {
        int end = text.lastIndexOf("\n" + CHECKSUM) + 1;
        if (end == 0 || !text.equals(withChecksum(text.substring(0, end)))) {
            throw new IllegalArgumentException("it differs from its checksum");
        }
        if (!FORMAT.equals(format)) {
            throw new IllegalArgumentException(
                    "its format is " + format + ", and this version reads formats up to " + FORMAT);
        }
    }

    private static String withChecksum(String lines) {
        return lines + CHECKSUM + FileSum.of(lines.getBytes(StandardCharsets.UTF_8)).sha256() + "\n";
    }

    /** Returns the content of the note's file. */
    String text() throws IOException {
        Properties properties = new Properties();
        properties.setProperty("cluster", cluster);
        properties.setProperty("learner", Integer.toString(learner));
        properties.setProperty("log", continues.log().toString());
        properties.setProperty("first", Long.toString(first));
        properties.setProperty("instance", Long.toString(continues.instance()));
        files.forEach((path, sum) -> properties.setProperty(LISTED + path, sum.bytes() + " " + sum.sha256()));
        if (shape != null) {
            shape.write(properties);
        }
        StringWriter lines = new StringWriter().append("format=" + FORMAT + "\n");
        properties.store(lines, "Made by synod backup; synod restore reads it.");
        // Operators copy this line, and properties would escape its colons.
        return withChecksum(lines + "continues=" + continues + "\n");
    }

    /** Returns the same note with what was found out about the first instance. */
    public BackupNote beginningAt(long instance) {
        return new BackupNote(cluster, learner, continues, instance, files, shape);
    }

    /** Returns the same note with what the cluster consists of. */
    public BackupNote shaped(@Nullable Shape newShape) {
        return new BackupNote(cluster, learner, continues, first, files, newShape);
    }

    /** Returns the same note for files that nobody has read, whose checksums would vouch for bytes that may be damaged. */
    public BackupNote withoutFiles() {
        return new BackupNote(cluster, learner, continues, first, Map.of(), shape);
    }

    /** Returns whether this backup goes as far as another: in the same log, or in one that took all of the other's over. */
    boolean reachesEndOf(BackupNote other) {
        return continues.lastOf(other.continues.log()) >= other.continues.instance();
    }

    /** Returns whether this backup lacks the first instances of another, or may where the other does not say which is its first. */
    boolean beginsAfter(BackupNote other) {
        return first > Math.max(1, other.first);
    }

    /** Says for people what the backup holds. */
    public String extent() {
        return "log " + continues.log() + (first > 1 ? " from instance " + first : "") + " up to instance "
                + continues.instance();
    }
}
