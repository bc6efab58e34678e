package io.synod.node.newlog;

import io.synod.file.StoreFiles;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.Bytes;
import io.synod.protocol.RoleType;
import io.synod.storage.HostErrors;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file {@code new-log.properties} in a node's data directory, which keeps a {@link NewLog} so that nobody has to
 * edit the configuration. The note wins over the continuation and over the members that it has superseded, and over no
 * others: a configuration that an operator has changed since is newer than the note.
 */
public final class NewLogNote {

    private static final String FILE = "new-log.properties";
    /** The first line is a comment with the checksum of the other lines. A note of version 0.3.0 has none. */
    private static final String CHECKSUM = "# checksum ";
    private static final String SUPERSEDES_CONTINUES = "supersedes.continues";
    private static final String SUPERSEDES_MEMBERS = "supersedes.members";
    private static final String SEPARATOR = ";";
    /** Marks a note with which the node has not started yet. */
    private static final String UNUSED = "unused";

    private NewLogNote() {}

    /** Returns where a node keeps its note: with its log if it has one, since that outlives its acceptor's store. */
    public static Path file(NodeDescription node) {
        return (node.has(RoleType.LEARNER) ? node.learnerDirectory() : node.acceptorDirectory()).resolve(FILE);
    }

    /**
     * Returns the properties in which a node's note wins over its configuration; none without a note. At the first
     * start after the note was written, the note is extended to supersede what is configured now.
     *
     * @param configured the node as its configuration alone describes it
     * @throws StoreUnusableException if the note cannot be read
     */
    public static Map<String, String> overrides(NodeDescription configured) {
        Map<String, String> overrides = new LinkedHashMap<>();
        try {
            Properties note = read(file(configured));
            if (note.containsKey(UNUSED)) {
                // The configuration on the disk may have changed while the node ran, and is older than the note all the
                // same.
                try {
                    write(configured, logOf(note), false);
                } catch (IOException e) {
                    throw unusable(configured, e);
                }
                note = read(file(configured));
            }
            if (!note.isEmpty()) {
                NewLog log = logOf(note);
                if (superseded(note, SUPERSEDES_CONTINUES).contains(continuation(configured))
                        || log.continuation().equals(configured.continuation())) {
                    overrides.putAll(log.continuationProperties());
                }
                if (superseded(note, SUPERSEDES_MEMBERS).contains(members(configured))) {
                    overrides.putAll(log.memberProperties());
                }
            }
            return overrides;
        } catch (IOException | IllegalArgumentException e) {
            if (HostErrors.isOfTheHost(e)) {
                throw unusable(configured, e);
            }
            throw new StoreUnusableException(file(configured) + " cannot be read (" + e.getMessage()
                    + "): put paxos.cluster.continues and the present members into the configuration, and delete it",
                    e);
        }
    }

    private static StoreUnusableException unusable(NodeDescription node, Exception ofTheHost) {
        return new StoreUnusableException(file(node) + " cannot be used: "
                + HostErrors.explain(StoreFiles.parentOf(file(node)), ofTheHost), ofTheHost);
    }

    private static NewLog logOf(Properties note) {
        String level = note.getProperty("level", "");
        return NewLog.parse(note.getProperty("continues", ""), note.getProperty("members", ""),
                Integer.parseInt(note.getProperty("phase1", "")), Integer.parseInt(note.getProperty("phase2", "")),
                level.isEmpty() ? null : Integer.valueOf(level));
    }

    /**
     * Writes the note, which is durable on return.
     *
     * @param running the node as it has run, with what a former note said
     */
    static void write(NodeDescription running, NewLog log) throws IOException {
        write(running, log, true);
    }

    private static void write(NodeDescription running, NewLog log, boolean isUnused) throws IOException {
        Path file = file(running);
        Properties former = read(file);
        StoreFiles.createDirectories(StoreFiles.parentOf(file));
        List<String> lines = List.of(
                "# Written for synod recover or synod restore. It wins over the configured values that it supersedes.",
                "continues=" + log.continuation(), "members=" + NewLog.text(log.members()), "phase1=" + log.phase1(),
                "phase2=" + log.phase2(), "level=" + Objects.toString(log.level(), ""),
                supersedes(former, SUPERSEDES_CONTINUES, continuation(running)),
                supersedes(former, SUPERSEDES_MEMBERS, members(running)),
                isUnused ? UNUSED + "=true" : "# The node has started with this note.");
        StoreFiles.write(file, Stream.concat(Stream.of(checksum(lines)), lines.stream()).toList());
    }

    private static String checksum(List<String> lines) {
        return CHECKSUM + HexFormat.of().toHexDigits(Bytes.ofUtf8(String.join("\n", lines)).checksum());
    }

    private static Properties read(Path file) throws IOException {
        Properties note = new Properties();
        if (mayExist(file)) {
            String text = StoreFiles.read(file);
            List<String> lines = text.lines().toList();
            if (text.startsWith(CHECKSUM) && !lines.getFirst().equals(checksum(lines.subList(1, lines.size())))) {
                throw new IOException("it differs from its checksum");
            }
            note.load(new StringReader(text));
        }
        return note;
    }

    /**
     * A node that took an unreadable note for a missing one would start in the former log. But a node without a store
     * need not have a directory that it can enter.
     */
    private static boolean mayExist(Path file) {
        Path directory = file.resolveSibling(".");
        return Files.exists(file)
                || Files.isDirectory(directory) && Files.isExecutable(directory) && !Files.notExists(file);
    }

    private static String supersedes(Properties former, String name, String value) {
        Set<String> values = new LinkedHashSet<>(superseded(former, name));
        values.add(value);
        return name + "=" + String.join(SEPARATOR, values);
    }

    private static List<String> superseded(Properties note, String name) {
        String values = note.getProperty(name);
        return values == null ? List.of() : List.of(values.split(SEPARATOR, -1));
    }

    private static String continuation(NodeDescription node) {
        return Objects.toString(node.continuation(), "none");
    }

    private static String members(NodeDescription node) {
        return NewLog.text(node.cluster().addresses()) + " " + node.quorums().phase1() + " " + node.quorums().phase2();
    }
}
