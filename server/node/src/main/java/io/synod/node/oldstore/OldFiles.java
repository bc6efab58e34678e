package io.synod.node.oldstore;

import io.synod.file.StoreFiles;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files that only formats 1 and 2 have in the folder of a store.
 *
 * <pre>
 *   engine/          RocksDB's files; it may be a link
 *   synced           the last commit that was synced
 *   reached          a start found that all commits before this one were durable
 *   failed           exists if a commit has failed
 *   damaged          exists if RocksDB cannot be trusted to know its files; holds the cause
 *   log-id           the log of a learner's store
 *   checked-files    those of RocksDB's files that backups have read
 *   sorted.forming   a file that is written to become one of RocksDB's, as is patch.forming
 *   dropped/         the damaged and missing files that a learner's RocksDB no longer lists
 *   rebuilt-N        exists while a learner's store is filled from the folder remnant-N beside it
 * </pre>
 */
public record OldFiles(Path store) {

    private static final Pattern BESIDE_THE_ENGINE = Pattern.compile("synced|reached|failed|log-id|checked-files"
            + "|(sorted|patch)\\.forming|dropped(\\.partial)?|rebuilt-\\d+|(failed|reached|log-id)\\.new");
    private static final Pattern NUMBERED = Pattern.compile("(?:MANIFEST-|OPTIONS-)?(\\d{1,18})(?:\\.sst|\\.log)?");
    private static final Pattern UNNUMBERED = Pattern.compile("CURRENT|IDENTITY|LOCK|LOG(\\.old\\.\\d+)?");

    /** Returns the folder of RocksDB's files. */
    public Path engine() {
        return store.resolve("engine");
    }

    /** Returns whether any of the files may be left. */
    public boolean exist() throws IOException {
        return StoreFiles.exists(engine());
    }

    /** Returns whether the store's identity names format 1 or 2, so that an earlier version opens the store. */
    public boolean isNamedByIdentity() throws IOException {
        Path file = store.resolve(StoreDirectory.IDENTITY);
        return StoreFiles.exists(file) && StoreFiles.read(file).lines().anyMatch(line -> line.matches("format=[12]"));
    }

    /** Returns the number in the name of one of RocksDB's files; 0 if it has none. */
    static long numberOf(Path file) {
        Matcher name = NUMBERED.matcher(String.valueOf(file.getFileName()));
        return name.matches() ? Long.parseLong(name.group(1)) : 0;
    }

    /** @throws IOException if an earlier version has noted that RocksDB's files cannot be trusted */
    void requireNoNoteOfDamage() throws IOException {
        Path note = store.resolve("damaged");
        if (StoreFiles.exists(note)) {
            throw new IOException(StoreFiles.read(note).strip());
        }
    }

    /** Returns the folders from which a learner of an earlier version is yet to take instances. */
    public List<Path> awaitedByRepairs() throws IOException {
        List<Path> awaited = new ArrayList<>(StoreFiles.list(StoreFiles.parentOf(store)).stream()
                .filter(entry -> nameOf(entry).matches("remnant-\\d+(-\\d+)?|store\\.rebuilt")).toList());
        Path dropped = store.resolve("dropped");
        if (StoreFiles.exists(dropped) && !StoreFiles.list(dropped).isEmpty()) {
            awaited.add(dropped);
        }
        return awaited;
    }

    /** Returns whether a learner of an earlier version has ended while it replaced its store, so that it has none. */
    public boolean isHalfReplaced() {
        return Files.notExists(store) && Files.exists(store.resolveSibling("store.rebuilt"));
    }

    /** Lets earlier versions open the store again. Nothing of a later format may be left in it. */
    public void restoreFormat() throws IOException {
        Path file = store.resolve(StoreDirectory.IDENTITY);
        List<String> lines = StoreFiles.read(file).lines().toList();
        if (!isNamedByIdentity()) {
            StoreFiles.write(file, lines.stream().filter(line -> !line.startsWith("checksum="))
                    .map(line -> line.startsWith("format=") ? "format=2" : line).toList());
        }
    }

    /** Deletes the files durably. The engine's folder goes last, so that the call after a crash finds what is left. */
    public void delete() throws IOException {
        if (!exist()) {
            return;
        }
        for (Path file : StoreFiles.list(store)) {
            if (BESIDE_THE_ENGINE.matcher(nameOf(file)).matches()) {
                StoreFiles.deleteTree(file);
            }
        }
        if (Files.isSymbolicLink(engine()) && Files.exists(engine())) {
            // An erasure would miss the values behind the link. Others may use that directory too.
            for (Path file : StoreFiles.list(engine())) {
                if (Files.isRegularFile(file) && (numberOf(file) > 0 || UNNUMBERED.matcher(nameOf(file)).matches())) {
                    Files.delete(file);
                }
            }
            StoreFiles.syncDirectory(engine());
        }
        StoreFiles.deleteTree(engine());
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }
}
