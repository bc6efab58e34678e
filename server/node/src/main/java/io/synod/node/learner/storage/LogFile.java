package io.synod.node.learner.storage;

import io.synod.node.learner.record.LogRecords;
import io.synod.storage.RocksEngine;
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
        try (RocksEngine engine =
                RocksEngine.openToRead(directory, identity, "log".getBytes(StandardCharsets.US_ASCII))) {
            return engine.db().getColumnFamilyMetaData(engine.family(1)).levels().stream()
                    .flatMap(level -> level.files().stream())
                    .map(file -> new LogFile(directory.resolve(file.fileName().replace("/", "")),
                            LogRecords.number(file.smallestKey()), LogRecords.number(file.largestKey())))
                    .sorted(Comparator.comparingLong(LogFile::first)).toList();
        }
    }
}
