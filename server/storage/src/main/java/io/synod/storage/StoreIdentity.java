package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Identifies the owner of a store. A store's identity never changes.
 *
 * @param cluster the cluster's name
 * @param role the role that keeps its state in the store
 * @param id the id of the node of that role
 * @param storageId names this incarnation of the store
 * @param tag stands before the number of each commit in the engine's files
 */
public record StoreIdentity(String cluster, RoleType role, int id, StorageId storageId, CommitTag tag) {

    /**
     * The formats of whole stores, including their records. Format 2 adds the watermark and the memberships to an
     * acceptor's records, and names to checkpoints. In format 3, an acceptor has a write-ahead log in
     * place of RocksDB, and a learner has segments.
     */
    private static final int FORMAT = 3;

    private static final int HEX = 16;
    private static final String CHECKSUM = "checksum=";

    /**
     * Returns the identity for a new store.
     *
     * @param random draws the tag that marks the store's commits
     */
    public static StoreIdentity draw(String cluster, RoleType role, int id, StorageId storageId,
            RandomGenerator random) {
        return new StoreIdentity(cluster, role, id, storageId, new CommitTag(random.nextLong(), random.nextLong()));
    }

    /** Returns the identity as lines that people and {@link #read} can read. */
    public List<String> toLines() {
        List<String> entries = List.of(
                "format=" + FORMAT, "cluster=" + escaped(cluster), name(role) + "=" + id,
                "storage.generation=" + storageId.generation(),
                "storage.random=" + Long.toHexString(storageId.random()),
                "tag.high=" + Long.toHexString(tag.high()), "tag.low=" + Long.toHexString(tag.low()));
        String heading = "# The store of " + name(role) + " " + id
                + ". It is bound to what stands here; to change it is to damage the store.";
        return Stream.of(List.of(heading), entries, List.of(checksumLine(entries))).flatMap(List::stream).toList();
    }

    private static String checksumLine(List<String> entries) {
        CRC32C crc = new CRC32C();
        crc.update(String.join("\n", entries).getBytes(StandardCharsets.UTF_8));
        return CHECKSUM + Long.toHexString(crc.getValue());
    }

    /**
     * Returns whether a file has a checksum that its entries do not match. That tells a damaged file from the file of
     * another node or of a later format. Formats 1 and 2 have no checksum.
     */
    static boolean failsChecksum(Path file) throws IOException {
        List<String> lines = StoreFiles.read(file).lines().filter(line -> !line.startsWith("#")).toList();
        return !lines.isEmpty() && lines.getLast().contains(CHECKSUM)
                && !lines.getLast().equals(checksumLine(lines.subList(0, lines.size() - 1)));
    }

    /** Writes the file of this identity anew if it is missing or has changed. */
    public void repair(Path file) throws IOException {
        if (Files.notExists(file) || !StoreFiles.read(file).lines().toList().equals(toLines())) {
            Logger.of(StoreIdentity.class).error("{} is damaged, and is written anew", file);
            StoreFiles.write(file, toLines());
        }
    }

    /** Returns the store's owner, in words. */
    public String owner() {
        return name(role) + " " + id + " of cluster '" + cluster + "'";
    }

    /** Returns the name of a role as people write it. */
    static String name(RoleType role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /** Escapes a text for a properties file. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.chars().forEach(c -> escaped.append(c > ' ' && c < 0x7F && c != '\\'
                ? Character.toString(c)
                : String.format("\\u%04x", c)));
        return escaped.toString();
    }

    /**
     * Reads a file with the lines of {@link #toLines}, in this format or an earlier format.
     *
     * @throws IOException if the file cannot be read, or an entry is missing or wrong
     */
    public static StoreIdentity read(Path file) throws IOException {
        String text = StoreFiles.read(file);
        try {
            return parse(text);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Parses a text as {@link #read} parses a file. */
    public static StoreIdentity parse(String text) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
            int format = Integer.parseInt(required(properties, "format"));
            RoleType role = role(properties);
            if (format < 1 || format > FORMAT) {
                throw new IOException("its format is " + format + ", and this version of Synod reads up to "
                        + FORMAT + ": start the version that wrote it, or a later one");
            }
            StorageId storageId = new StorageId(Long.parseLong(required(properties, "storage.generation")),
                    number(properties, "storage.random"));
            return new StoreIdentity(required(properties, "cluster"), role,
                    Integer.parseInt(required(properties, name(role))), storageId,
                    new CommitTag(number(properties, "tag.high"), number(properties, "tag.low")));
        } catch (IllegalArgumentException e) {
            throw new IOException("it cannot be understood (" + e.getMessage() + ")", e);
        }
    }

    /** Returns the format that a file names less the present format; 0 if the file names none. */
    int formatsAheadIn(Path file) throws IOException {
        return StoreFiles.read(file).lines().filter(line -> line.matches("format=\\d{1,9}"))
                .mapToInt(line -> Integer.parseInt(line.substring("format=".length())) - FORMAT).findFirst()
                .orElse(0);
    }

    private static RoleType role(Properties properties) throws IOException {
        return Stream.of(RoleType.values()).filter(role -> properties.containsKey(name(role))).findFirst()
                .orElseThrow(() -> new IOException("it does not say whose store it is"));
    }

    private static long number(Properties properties, String key) throws IOException {
        return Long.parseUnsignedLong(required(properties, key), HEX);
    }

    private static String required(Properties properties, String key) throws IOException {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IOException(key + " is missing in it");
        }
        return value;
    }
}
