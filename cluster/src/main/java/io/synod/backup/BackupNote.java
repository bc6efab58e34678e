package io.synod.backup;

import io.synod.protocol.InstanceRanges;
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
 * The description of a backup in {@code backup.properties}. The first line of that file is {@code format=2}, and its
 * last line is a checksum of the other lines. A note has neither line, and lists no files, if an earlier build wrote
 * it. The note of a store that a learner has set aside lists no files either.
 *
 * @param cluster the cluster's name
 * @param learner the id of the learner
 * @param continues the part of the log that a restore takes over; the backup certainly has its last instance
 * @param first the first instance; 0 if it is not known
 * @param files each file by its path below the learner's directory; empty if the files are not listed
 * @param topology the cluster's members and quorums; null if they are not known
 * @param holes the instances between the first and the last that the backup lacks
 */
public record BackupNote(String cluster, int learner, Continuation continues, long first, Map<String, FileSum> files,
        @Nullable Topology topology, InstanceRanges holes) {

    /** The name of the note's file. */
    public static final String FILE = "backup.properties";

    private static final String FORMAT = "2";
    private static final String LISTED = "file.";
    private static final String CHECKSUM = "checksum=";

    /** Refuses the path of a file that would lie outside the backup. */
    public BackupNote {
        files = Map.copyOf(files);
        files.keySet().forEach(BackupNote::requireInside);
    }

    /** Makes a note without holes, and without the cluster's topology. */
    public BackupNote(String cluster, int learner, Continuation continues, long first, Map<String, FileSum> files) {
        this(cluster, learner, continues, first, files, null, InstanceRanges.NONE);
    }

    private static void requireInside(String file) {
        Path path = Path.of(file);
        if (file.isEmpty() || path.isAbsolute() || !path.normalize().equals(path) || path.startsWith("..")) {
            throw new IllegalArgumentException("it names the file '" + file + "'");
        }
    }

    /**
     * Returns the part of the log that a restore of the backup takes over.
     *
     * @param continues null if the build that made the backup recorded only the log
     * @throws IllegalArgumentException if an argument is malformed
     */
    public static Continuation continuation(@Nullable String continues, String log, String instance) {
        return Continuation.parse(continues == null ? log + ":" + instance : continues);
    }

    /**
     * Parses a note that {@link #text} or an earlier build wrote.
     *
     * @throws IllegalArgumentException if the note is damaged, or has a later format
     */
    public static BackupNote parse(String text) throws IOException {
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
                Long.parseLong(properties.getProperty("first", "0")), files, Topology.read(properties),
                InstanceRanges.parse(properties.getProperty("holes", "")));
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

    /** Without the checksum, a damaged digit could make a restore take over fewer instances. */
    private static String withChecksum(String lines) {
        return lines + CHECKSUM + FileSum.of(lines.getBytes(StandardCharsets.UTF_8)).sha256() + "\n";
    }

    /** Returns the content of the note's file. */
    public String text() throws IOException {
        Properties properties = new Properties();
        properties.setProperty("first", Long.toString(first));
        return text(properties, "Made by synod backup; synod restore reads it.");
    }

    /** Returns the content of the note's file for a store that a learner sets aside. It names no first instance. */
    public String textOfSetAside() throws IOException {
        return text(new Properties(), "Set aside by the learner; synod restore reads it.");
    }

    private String text(Properties properties, String comment) throws IOException {
        properties.setProperty("cluster", cluster);
        properties.setProperty("learner", Integer.toString(learner));
        properties.setProperty("log", continues.log().toString());
        properties.setProperty("instance", Long.toString(continues.instance()));
        files.forEach((path, sum) -> properties.setProperty(LISTED + path, sum.bytes() + " " + sum.sha256()));
        if (!holes.isEmpty()) {
            properties.setProperty("holes", holes.toString());
        }
        if (topology != null) {
            topology.write(properties);
        }
        StringWriter lines = new StringWriter().append("format=" + FORMAT + "\n");
        properties.store(lines, comment);
        // Operators copy this line, and properties would escape its colons.
        return withChecksum(lines + "continues=" + continues + "\n");
    }

    /** Returns a copy of this note with another first instance. */
    public BackupNote beginningAt(long instance) {
        return new BackupNote(cluster, learner, continues, instance, files, topology, holes);
    }

    /** Returns a copy of this note with another topology of the cluster. */
    public BackupNote withTopology(@Nullable Topology newTopology) {
        return new BackupNote(cluster, learner, continues, first, files, newTopology, holes);
    }

    public BackupNote withHoles(InstanceRanges lacked) {
        return new BackupNote(cluster, learner, continues, first, files, topology, lacked);
    }

    /** Returns the instances that the backup has, or may have if its first instance is not known. */
    public InstanceRanges instances() {
        return InstanceRanges.of(Math.max(1, first), continues.instance()).minus(holes);
    }

    /**
     * Returns whether this backup has the last instance of another backup, in the same log or in a log that continues
     * it.
     */
    public boolean reachesEndOf(BackupNote other) {
        return continues.lastOf(other.continues.log()) >= other.continues.instance();
    }

    /** Returns whether this backup may lack the first instances of another backup. */
    public boolean beginsAfter(BackupNote other) {
        return first > Math.max(1, other.first);
    }

    /** Returns the length of all listed files. */
    public long bytes() {
        return files.values().stream().mapToLong(FileSum::bytes).sum();
    }

    /** Describes the backup's instances in words for the operator. */
    public String extent() {
        return "log " + continues.log() + (first > 1 ? " from instance " + first : "") + " up to instance "
                + continues.instance() + exceptHoles();
    }

    /** Returns the words that name the holes after an extent; empty if there is none. */
    public String exceptHoles() {
        return holes.isEmpty() ? "" : " except for " + holes.inWords();
    }
}
