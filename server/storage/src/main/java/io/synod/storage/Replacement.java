package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.protocol.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * New SST files that are to take the place of some files of a column family. They lie beside the engine's directory
 * until a {@link ManifestEdit} moves them in. Closing deletes those that were not moved.
 */
final class Replacement implements AutoCloseable {

    /** The files go below all others, so that whatever was committed since they were written prevails. */
    static final int LEVEL = 6;

    private final RocksEngine engine;
    private final int family;
    private final int familyId;
    private final List<String> replaced;
    private final Path forming;
    private final List<ListedFile> written = new ArrayList<>();
    private SortedFiles.@Nullable Patch open;
    private byte[] lowestKey = {};
    private byte[] highestKey = {};
    private long bytes;

    /** @param replaced the names of the old files */
    Replacement(RocksEngine engine, int family, List<String> replaced) throws IOException {
        this.engine = engine;
        this.family = family;
        this.replaced = replaced;
        familyId = engine.family(family).getID();
        forming = Files.createTempDirectory(
                StoreFiles.createUnsyncedDirectories(engine.directory().resolveSibling(SortedFiles.REPLACEMENTS)), "");
    }

    /** Adds a record with a higher key than all before. */
    void put(byte[] key, byte[] value) throws RocksDBException, IOException {
        if (open == null) {
            open = engine.sortedFiles().patch(forming.resolve("open"));
            lowestKey = key;
            bytes = 0;
        }
        open.put(key, value);
        highestKey = key;
        bytes += value.length;
        if (bytes >= RocksEngine.MEMTABLE_BYTES) {
            finish();
        }
    }

    /** Makes the records so far durable. */
    void finish() throws RocksDBException, IOException {
        if (open != null) {
            try (SortedFiles.Patch patch = open) {
                open = null;
                patch.finish();
                Path file = Files.move(forming.resolve("open"), forming.resolve(String.valueOf(written.size())));
                written.add(
                        new ListedFile(file, LEVEL, Files.size(file), Bytes.wrap(lowestKey), Bytes.wrap(highestKey)));
            }
        }
    }

    /**
     * Adds this replacement to an edit, while the engine's files stand still.
     *
     * @return false if one of the old files has been merged or deleted meanwhile
     */
    boolean addTo(ManifestEdit edit, RocksEngine current) {
        List<ListedFile> old =
                ListedFile.of(current, family).stream().filter(file -> replaced.contains(file.name())).toList();
        edit.replace(familyId, old, written);
        return old.size() == replaced.size();
    }

    @Override
    public void close() throws IOException {
        if (open != null) {
            open.close();
        }
        StoreFiles.deleteTree(forming);
    }
}
