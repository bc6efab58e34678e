package io.synod.node.learner.storage;

import static io.synod.node.learner.storage.RocksLogTable.LOG;

import io.synod.storage.ListedFile;
import io.synod.storage.MendableEngine;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** A file of an engine that never changes, and that has no instances outside {@code first} to {@code last}. */
public record LogFile(Path path, long first, long last) {

    /** Implements {@link LogEngine#files} for RocksDB, from its own list of files. */
    static List<LogFile> ofRocks(Path directory, StoreIdentity identity) throws IOException {
        try (MendableEngine engine =
                MendableEngine.openToRead(directory, identity, "log".getBytes(StandardCharsets.US_ASCII))) {
            return engine.use("cannot list its files", open -> ListedFile.of(open, LOG)).stream()
                    .map(file -> new LogFile(file.path(), file.first(), file.last()))
                    .sorted(Comparator.comparingLong(LogFile::first)).toList();
        }
    }
}
