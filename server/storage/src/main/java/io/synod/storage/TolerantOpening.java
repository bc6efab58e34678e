package io.synod.storage;

import io.synod.logging.Logger;
import io.synod.storage.RocksEngine.Checks;
import io.synod.storage.RocksEngine.Purpose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Opens an engine although SST files outside its first column family are damaged.
 *
 * <p>With its paranoid checks, RocksDB refuses to open if one of the first files that it tries is damaged, and it takes
 * no more commits once a compaction has met damage. Without them it also skips bad records in its write-ahead log. So
 * the checks are off only when they must be, and only if the write-ahead log reads the same with and without them.
 */
record TolerantOpening(Path directory, StoreIdentity identity, List<byte[]> families) {

    private static final Logger logger = Logger.of(TolerantOpening.class);

    /** Opens the engine, with paranoid checks if possible. */
    RocksEngine open(Purpose purpose) throws IOException {
        Path manifest = EngineFiles.manifest(directory);
        if (EngineFiles.soundBytes(manifest) < Files.size(manifest)) {
            // If a file is missing, the last record was not torn: it had replaced that file, and is damaged.
            return open(purpose, Checks.EVERY_FILE, families);
        }
        try {
            return open(purpose, Checks.PARANOID, families);
        } catch (IOException e) {
            if (!ReadFailures.suggestsDamage(e)) {
                throw e;
            }
            RocksEngine engine = openLenient(purpose);
            if (purpose == Purpose.USE) {
                logger.warn("The store in {} is opened around a damaged file: {}", directory, e.getMessage());
            }
            return engine;
        }
    }

    /** Opens the engine without paranoid checks. */
    RocksEngine openLenient(Purpose purpose) throws IOException {
        StateCopy state;
        try (RocksEngine strict = open(Purpose.READ, Checks.EVERY_FILE, List.of())) {
            state = new StateCopy(strict);
        }
        // An opening for use would delete the damaged log, and the next start would find nothing wrong.
        try (RocksEngine lenient = open(Purpose.READ, Checks.LENIENT, List.of())) {
            state.requireSameIn(lenient);
        }
        return open(purpose, Checks.LENIENT, families);
    }

    private RocksEngine open(Purpose purpose, Checks checks, List<byte[]> names) throws IOException {
        return RocksEngine.open(directory, identity, purpose, checks, names);
    }
}
