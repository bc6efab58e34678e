package io.synod.node;

import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.index.StreamIndex;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The kinds of files that a node keeps in a data directory. {@link FileKindsTests} fails if a node writes a file of no
 * kind, and each test of flipped bits fails if its directory lacks a kind of its group.
 */
public enum FileKind {

    HOLDER("lock(\\.jvm)?"),
    /** Nothing reads this file. */
    DISK_PROBE("disk-probe"),
    STORE_IDENTITY("store/identity\\.properties"),
    SEGMENT("store/wal/\\d{10}\\.wal"),
    SEGMENTS_SYNCED("store/wal/synced"),
    /** Nothing reads this file until it gets the name of a segment. */
    FORMING_SEGMENT("store/(wal|log)/segment\\.forming"),
    LOG_SEGMENT("store/log/[-0-9a-f]+\\.segment"),
    SNAPSHOT("store/log/[-0-9a-f]+\\.snapshot"),
    LOG_STATE("store/log/state-[ab]"),
    LOG_SYNCED("store/log/synced"),
    RETENTION("store/retention"),
    CONFIGURED("store/configured"),
    ERASURES("store/erasures"),
    ORIGINS("store/stream-origins"),
    SCRUB("store/scrub"),
    CHECKED_FILES("store/checked-files"),
    CHECKPOINT_NOTES("checkpoint-notes"),
    SYNCED("store/synced"),
    REACHED("store/reached"),
    WAL("store/engine/\\d+\\.log"),
    SST("store/engine/\\d+\\.sst"),
    MANIFEST("store/engine/MANIFEST-\\d+"),
    CURRENT("store/engine/CURRENT"),
    OPTIONS("store/engine/OPTIONS-\\d+"),
    ENGINE_IDENTITY("store/engine/IDENTITY"),
    /** RocksDB's lock and its messages for people. RocksDB reads neither. */
    ENGINE_NOTES("store/engine/(LOCK|LOG(\\.old\\.\\d+)?)"),
    /** The notes by which a store refuses every start. */
    REFUSAL("store/(failed|damaged)"),
    /** The notes of a learner that goes on. */
    DOUBT("store/(unreadable|doubted)"),
    /** The note of a log that has ended. It has no bits. */
    ENDED("store/ended-[0-9a-f]{16}"),
    CHECKPOINT("(damaged-)?checkpoints/.*\\.checkpoint"),
    INDEX_SST("stream-index/\\d+\\.sst"),
    INDEX_MANIFEST("stream-index/MANIFEST-\\d+"),
    INDEX_CURRENT("stream-index/CURRENT"),
    INDEX_OPTIONS("stream-index/OPTIONS-\\d+"),
    INDEX_IDENTITY("stream-index/IDENTITY"),
    /** The index writes nothing to its write-ahead log. */
    INDEX_NOTES("stream-index/(LOCK|LOG(\\.old\\.\\d+)?|\\d+\\.log)"),
    NEW_LOG("new-log\\.properties"),
    BACKUP_NOTE("backup\\.properties");

    public static final Set<FileKind> OF_AN_ACCEPTOR = Set.of(HOLDER, STORE_IDENTITY, SEGMENT, SEGMENTS_SYNCED);
    public static final Set<FileKind> OF_A_LEARNER =
            Set.of(HOLDER, STORE_IDENTITY, LOG_SEGMENT, SNAPSHOT, LOG_STATE, LOG_SYNCED);

    /** The files of every store of an earlier format that has been started twice. */
    public static final Set<FileKind> OF_A_STORE = Set.of(HOLDER, STORE_IDENTITY, SYNCED, REACHED, WAL, SST, MANIFEST,
            CURRENT, OPTIONS, ENGINE_IDENTITY, ENGINE_NOTES);
    public static final Set<FileKind> OF_AN_INDEX = Set.copyOf(EnumSet.range(INDEX_SST, INDEX_NOTES));

    /** These folders of a data directory have the layout of a data directory again. */
    private static final Pattern COPY =
            Pattern.compile("^((former|remnant)-\\d+|backup/[^/]+|set-aside-[^/]+/learner)/");

    private final Pattern path;

    FileKind(String path) {
        this.path = Pattern.compile(path);
    }

    /** Returns the kind of a file below a data directory, and fails the test if the file has none. */
    public static FileKind of(Path directory, Path file) {
        String name = COPY.matcher(directory.relativize(file).toString()
                .replace(KeyIndex.DIRECTORY, StreamIndex.DIRECTORY)).replaceFirst("");
        return Arrays.stream(values()).filter(kind -> kind.path.matcher(name).matches()).findFirst()
                .orElseThrow(() -> new AssertionError(file + " is of no known kind: add a kind, and flip its bits"));
    }
}
