package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.node.learner.record.LogRecords;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.retention.Retention.Mark;
import io.synod.storage.ResourceExhaustedException;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets a learner start whose state cannot be rebuilt up to the end of its log, because an instance after its newest
 * readable snapshot is damaged. The store goes back to the last instance that can be replayed. Its later instances may
 * be the last sound copies, so the whole store first becomes a <i>remnant</i>: a copy by links, from which the learner
 * takes them again (rule K11).
 */
public final class Remnants {

    private static final Logger log = Logger.of(DurableLearnerStore.class);
    static final String PREFIX = "remnant-";
    /** A remnant has this name while it is made or deleted, so that it exists whole or not at all. */
    private static final String PARTIAL = "remnant.partial";

    private Remnants() {}

    /** Lists the remnants in a learner's data directory. */
    public static List<Path> in(Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(entry -> String.valueOf(entry.getFileName()).matches(PREFIX + "\\d+")).sorted()
                    .toList();
        }
    }

    /** Deletes a remnant that nobody has open. */
    public static void delete(Path remnant) throws IOException {
        Path partial = remnant.resolveSibling(PARTIAL);
        if (!Files.notExists(remnant)) {
            StoreFiles.deleteTree(partial);
            StoreFiles.move(remnant, partial);
        }
        StoreFiles.deleteTree(partial);
    }

    /**
     * Leaves a folder with instances to the operator.
     *
     * @param path the learner's data directory
     */
    public static void setAside(Path path, Path folder, String why) throws IOException {
        Path aside = path.resolve("set-aside-" + folder.getFileName());
        StoreFiles.move(folder, aside);
        log.warn("A former state of the store stays in {}, since {}. No erasure reaches it, so delete it when nobody"
                + " needs it", aside, why);
    }

    /**
     * Returns the contents of a store that is being opened, once all of them can be replayed.
     *
     * @param path the learner's data directory
     */
    static LogTable.Loaded rewound(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded)
            throws IOException {
        StoreFiles.deleteTree(path.resolve(PARTIAL));
        long base = loaded.snapshots().isEmpty() ? 0 : loaded.snapshots().lastKey();
        boolean hasBase = base >= loaded.first() - 1;
        long last = hasBase ? lastReadable(engine, base, loaded.last()) : 0;
        if (last >= loaded.last()) {
            return loaded;
        }
        Path remnant = keep(path, opened, engine, loaded, last);
        log.error(
                "The store in {} is damaged: {}. The learner goes back from instance {} to {}, and takes the rest from"
                        + " the other members and from {}, which it deletes afterwards",
                path,
                hasBase ? "instance " + (last + 1) + " cannot be read" : "no snapshot can be read", loaded.last(), last,
                remnant);
        LogChange truncated = new LogChange.Truncated(last);
        TreeMap<Long, Mark> marks = new TreeMap<>(loaded.marks().headMap(last, true));
        if (hasBase) {
            engine.commit(loaded.commit() + 1, List.of(truncated));
        } else {
            Mark start = loaded.marks().firstEntry().getValue();
            engine.commit(loaded.commit() + 1, List.of(new LogChange.Prepended(1, loaded.first(), start), truncated));
            marks.put(0L, start);
        }
        return new LogTable.Loaded(loaded.commit() + 1, loaded.logId(), hasBase ? loaded.first() : 1, last, marks,
                new TreeMap<>(loaded.snapshots().headMap(last, true)), loaded.erasures());
    }

    private static long lastReadable(LogTable engine, long base, long last) throws ResourceExhaustedException {
        for (long instance = base + 1; instance <= last; instance++) {
            try {
                var unused = LogRecords.read(instance, engine.read(instance));
            } catch (ResourceExhaustedException e) {
                throw e;
            } catch (IOException | IllegalArgumentException e) {
                log.warn("Instance {} cannot be replayed: {}", instance, e.getMessage());
                return instance - 1;
            }
        }
        return last;
    }

    private static Path keep(Path path, StoreDirectory opened, LogTable engine, LogTable.Loaded loaded, long last)
            throws IOException {
        Path remnant = path.resolve(PREFIX + loaded.commit());
        try {
            var unused = engine.mendOtherFiles();
            engine.mend(new Range(last + 1, loaded.last()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start was interrupted");
        }
        // An earlier start may have made the remnant, and ended before its commit.
        if (Files.notExists(remnant)) {
            Path partial = path.resolve(PARTIAL);
            Path store = Files.createDirectories(partial.resolve(BackupLayout.STORE));
            engine.copyTo(store.resolve(opened.engine().getFileName()));
            opened.copyNotesTo(store);
            StoreFiles.syncTree(partial);
            StoreFiles.move(partial, remnant);
        }
        return remnant;
    }
}
