package io.synod.node.learner.storage;

import io.synod.backup.BackupLayout;
import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.EngineFiles;
import io.synod.storage.ListedFile;
import io.synod.storage.RocksEngine;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Keeps the damaged SST files that a repair drops from a learner's engine, and waits for the missing ones (rule K13).
 * RocksDB deletes every file that its MANIFEST does not list, also a file that an operator has put back.
 *
 * <pre>
 *   store/dropped/FIRST-LAST-N/   stays until the store has the instances FIRST to LAST
 *     NNNNNN.sst                  a dropped file; empty if the file was missing, or an erasure has come since
 *     engine/                     the MANIFEST and the state records from just before the repair
 * </pre>
 *
 * <p>A file that comes back makes a remnant together with that MANIFEST and those records. They
 * prove that it is the same file, and say to which log it belongs and which erasures it lacks. Thread-safe.
 */
public final class DroppedFiles {

    /** The files that one repair has dropped, and the instances for whose sake they are kept. */
    public record Folder(Path path, InstanceRanges instances) {}

    private static final Logger logger = Logger.of(DurableLearnerStore.class);
    private static final Pattern NAME = Pattern.compile("([1-9]\\d{0,17})-(\\d{1,18})-\\d+");
    private static final String SST = ".sst";
    private static final String ENGINE = "engine";

    private final Path store;
    private final Path engine;
    private final Path root;
    /** A folder has this name while it is made or deleted, so that it exists whole or not at all. */
    private final Path partial;
    private final List<Folder> folders = new CopyOnWriteArrayList<>();

    DroppedFiles(Path engine) {
        this.engine = engine;
        this.store = Objects.requireNonNull(engine.getParent());
        this.root = store.resolve("dropped");
        this.partial = store.resolve("dropped.partial");
    }

    /** Finds the folders that earlier runs have left. */
    synchronized void load() throws IOException {
        StoreFiles.deleteTree(partial);
        for (Path path : Files.notExists(root) ? List.<Path>of() : EngineFiles.files(root, "")) {
            Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
            if (name.matches()) {
                folders.add(new Folder(path,
                        InstanceRanges.of(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))));
            }
        }
    }

    /** Returns the folders, without waiting for the disk. */
    List<Folder> folders() {
        return List.copyOf(folders);
    }

    /** Returns whether the store has recorded damage and not repaired it, so that a file may have been put back. */
    boolean isAnyAwaited() throws IOException {
        return !folders.isEmpty() || !Files.notExists(store.resolve(StoreNotes.UNREADABLE)) || !remnants().isEmpty();
    }

    private List<Path> remnants() throws IOException {
        return StoreCopies.remnantsIn(StoreFiles.parentOf(store));
    }

    /** Keeps files of an engine whose files stand still, for the sake of some instances. */
    synchronized void keep(RocksEngine open, List<String> names, InstanceRanges instances) throws IOException {
        if (instances.isEmpty()) {
            return;
        }
        Path former = beginPartial(ENGINE);
        for (Path file : List.of(engine.resolve("CURRENT"), EngineFiles.manifest(engine))) {
            Files.copy(file, former.resolve(file.getFileName()));
        }
        linkAll(ListedFile.of(open, 0).stream().map(ListedFile::path).toList(), former);
        linkAll(names.stream().map(engine::resolve).toList(), partial);
        for (String name : names) {
            if (Files.notExists(partial.resolve(name))) {
                Files.createFile(partial.resolve(name));
            }
        }
        StoreFiles.createDirectories(root);
        Path path = finishPartial(root.resolve(instances.first() + "-" + instances.last() + "-"));
        folders.add(new Folder(path, InstanceRanges.of(instances.first(), instances.last())));
        logger.warn("The store does not use the files {}. What is left of them stays in {} until the store has {}",
                names, path, instances.inWords());
    }

    /**
     * Keeps the unlisted files of a damaged store that is open only for reading. Version 0.6.0 has dropped files
     * without a record, so nothing proves that such a file is of this log, and it is not used.
     */
    synchronized void keepUnknown(RocksEngine open, InstanceRanges instances) throws IOException {
        List<String> names = unlisted(open).stream().map(file -> String.valueOf(file.getFileName()))
                .filter(name -> folders.stream().allMatch(one -> Files.notExists(one.path.resolve(name)))).toList();
        if (!names.isEmpty()) {
            keep(open, names, instances);
        }
    }

    private List<Path> unlisted(RocksEngine open) throws IOException {
        Set<Path> listed = Stream.of(0, RocksLogTable.LOG, RocksLogTable.SNAPSHOTS)
                .flatMap(family -> ListedFile.of(open, family).stream()).map(ListedFile::path)
                .collect(Collectors.toSet());
        return EngineFiles.files(engine, SST).stream().filter(file -> !listed.contains(file)).toList();
    }

    /** Makes remnants of the files that have come back. It must precede whatever makes RocksDB look for stray files. */
    synchronized void rescue(RocksEngine open) throws IOException {
        List<Path> unlisted = folders.isEmpty() ? List.of() : unlisted(open);
        for (Folder folder : folders) {
            List<Path> returned = unlisted.stream().filter(file -> file.toFile().length() > 0
                    && Files.exists(folder.path.resolve(file.getFileName()))).toList();
            // A file that is still being copied cannot be opened yet.
            List<Path> whole = returned.stream().filter(EngineFiles::isOpenable).toList();
            for (Path file : returned) {
                Path kept = folder.path.resolve(file.getFileName());
                if (whole.contains(file) || Files.size(kept) == 0) {
                    linkAll(List.of(file), beginPartial(""));
                    StoreFiles.move(partial.resolve(file.getFileName()), kept);
                }
            }
            if (!whole.isEmpty()) {
                logger.info("The files {} have come back, and the learner repairs its log from them in {}", whole,
                        makeRemnant(folder, open.identity()));
            }
            for (Path file : whole) {
                Files.deleteIfExists(file);
            }
        }
    }

    private Path makeRemnant(Folder folder, StoreIdentity identity) throws IOException {
        Path copy = beginPartial(BackupLayout.STORE + "/" + ENGINE);
        StoreFiles.write(copy.resolveSibling(StoreDirectory.IDENTITY), identity.toLines());
        linkAll(EngineFiles.files(folder.path.resolve(ENGINE), ""), copy);
        // The former MANIFEST also lists files that were not dropped. The engine never gives a name twice.
        linkAll(EngineFiles.files(folder.path, SST), copy);
        linkAll(EngineFiles.files(engine, SST), copy);
        for (Path remnant : remnants()) {
            linkAll(EngineFiles.files(remnant.resolve(BackupLayout.STORE).resolve(ENGINE), SST), copy);
        }
        return finishPartial(StoreCopy.Kind.REMNANT.in(StoreFiles.parentOf(store), ""));
    }

    /** Links those of some files into a directory that exist, are not empty, and are not there yet. */
    private static void linkAll(List<Path> files, Path directory) throws IOException {
        for (Path file : files) {
            Path target = directory.resolve(file.getFileName());
            try {
                if (Files.size(file) > 0 && Files.notExists(target)) {
                    StoreFiles.linkOrCopy(file, target);
                }
            } catch (NoSuchFileException ignored) {
                // The file is one of the missing files, or a compaction has just deleted it.
            }
        }
    }

    private Path beginPartial(String below) throws IOException {
        StoreFiles.deleteTree(partial);
        return StoreFiles.createUnsyncedDirectories(partial.resolve(below));
    }

    /** The time ends the name, which therefore differs from that of a remnant that is named after a commit. */
    private Path finishPartial(Path prefix) throws IOException {
        Path target = LongStream.iterate(System.currentTimeMillis(), number -> number + 1)
                .mapToObj(number -> prefix.resolveSibling(prefix.getFileName() + Long.toString(number)))
                .filter(path -> !Files.exists(path)).findFirst().orElseThrow();
        StoreFiles.syncTree(partial);
        StoreFiles.move(partial, target);
        return target;
    }

    /** Empties the kept files, since an erasure cannot rewrite a damaged file. Sound copies are still awaited. */
    synchronized void purge() throws IOException {
        StoreFiles.deleteTree(partial);
        for (Folder folder : folders) {
            for (Path file : Files.notExists(folder.path) ? List.<Path>of() : EngineFiles.files(folder.path, SST)) {
                if (Files.size(file) > 0) {
                    StoreFiles.write(file, List.of());
                    logger.warn("An erasure has emptied {}, which may have had erased values", file);
                }
            }
        }
    }

    /** Deletes a folder, unless it was moved away. */
    synchronized void delete(Folder folder) throws IOException {
        StoreFiles.deleteTree(partial);
        if (!Files.notExists(folder.path)) {
            StoreFiles.move(folder.path, partial);
            StoreFiles.deleteTree(partial);
        }
        folders.remove(folder);
        if (Files.exists(root) && EngineFiles.files(root, "").isEmpty()) {
            Files.delete(root);
        }
    }
}
