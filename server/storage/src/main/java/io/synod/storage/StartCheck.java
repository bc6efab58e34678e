package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDBException;

/**
 * Checks the files of an open store that only its next start would read, and repairs them from memory (rule K10).
 * Commits may go on meanwhile, but no purge.
 */
public final class StartCheck {

    /** The next start would refuse the store. The message names the file and the way out. */
    public static final class DamageException extends IOException {

        public DamageException(StoreIdentity store, String damage) {
            super(damage + StoreDirectory.wayBack(store));
        }
    }

    private static final Logger logger = Logger.of(StartCheck.class);
    /** By default, RocksDB lets a MANIFEST grow by this much before it writes a new one. */
    private static final int GROWTH_PERCENT = 500;

    private StartCheck() {}

    /** Checks the MANIFEST and CURRENT, and returns how many bytes it has read. */
    static long repairManifest(RocksEngine engine) throws IOException, RocksDBException, InterruptedException {
        try {
            return rewriteManifestIfDamaged(engine);
        } catch (IOException e) {
            throw new DamageException(engine.identity(), damageIn(e));
        }
    }

    /**
     * Has the engine write a new MANIFEST from its memory if the present one is damaged.
     *
     * @return how many bytes were read
     * @throws IOException if it stays damaged; the message names the file
     */
    static long rewriteManifestIfDamaged(RocksEngine engine)
            throws IOException, RocksDBException, InterruptedException {
        try {
            return requireSoundManifest(engine);
        } catch (IOException damage) {
            try {
                limit(engine, 1, 0);
                try {
                    engine.purge().beginNextLog();
                } finally {
                    limit(engine, RocksEngine.MANIFEST_BYTES_MAX, GROWTH_PERCENT);
                }
                logger.warn("RocksDB has written its list of files anew: {}", damage.getMessage());
            } catch (ReflectiveOperationException | RocksDBException | IOException e) {
                logger.warn("RocksDB cannot write its list of files anew: {}", e.toString());
            }
            // The first look may also have met the engine as it began a new MANIFEST by itself.
            return requireSoundManifest(engine);
        }
    }

    /** Returns how many bytes the MANIFEST has, or throws if one of them is lost. */
    static long requireSoundManifest(RocksEngine engine) throws IOException, RocksDBException {
        long bytes = engine.db().getLiveFiles(false).manifestFileSize;
        Path manifest = EngineFiles.manifest(engine.directory());
        long sound = EngineFiles.soundBytes(manifest);
        if (sound < bytes) {
            throw new IOException(manifest + " is damaged in the record at offset " + sound);
        }
        return bytes;
    }

    /** RocksDB 11.8 lets these options change, and 9.8 does not. Java's builder knows them in neither. */
    private static void limit(RocksEngine engine, long bytes, int growthPercent)
            throws ReflectiveOperationException, RocksDBException {
        var options = MutableDBOptions.class.getDeclaredConstructor(String[].class, String[].class);
        options.setAccessible(true);
        engine.db().setDBOptions(
                options.newInstance(new String[] {"max_manifest_file_size", "max_manifest_space_amp_pct"},
                        new String[] {String.valueOf(bytes), String.valueOf(growthPercent)}));
    }

    /** Checks the write-ahead logs and the files beside the engine. The MANIFEST and the state must be sound. */
    static void repairLogsAndNotes(RocksEngine engine) throws IOException, RocksDBException, InterruptedException {
        // A deletion that was under way can fail one look.
        String damage = damageOfLogs(engine).isEmpty() ? "" : damageOfLogs(engine);
        if (!damage.isEmpty()) {
            logger.error("The store is flushed from memory, because {}", damage);
            try {
                engine.purge().retireLogs();
            } catch (IOException | RocksDBException e) {
                throw new DamageException(engine.identity(), damage + ", and the flush has failed: " + e.getMessage());
            }
            damage = damageOfLogs(engine);
        }
        if (!damage.isEmpty()) {
            throw new DamageException(engine.identity(), damage);
        }
        Path identity = engine.directory().resolveSibling(StoreDirectory.IDENTITY);
        engine.identity().repair(identity);
        Path reached = identity.resolveSibling("reached");
        String number = Files.notExists(reached) ? "0" : StoreFiles.read(reached).strip();
        if (!number.matches("\\d{1,18}") || Long.parseLong(number) > engine.lastCommit() + 1) {
            rewrite(reached, List.of(Long.toString(engine.lastCommit())));
        }
    }

    /** Replays the write-ahead logs as a start does, though only into the state records. */
    private static String damageOfLogs(RocksEngine engine) throws IOException, RocksDBException {
        long durable = engine.lastCommit();
        engine.db().disableFileDeletions();
        try (RocksEngine started = RocksEngine.openToRead(engine.directory(), engine.identity())) {
            return started.lastCommit() >= durable ? "" : "commit " + (started.lastCommit() + 1)
                    + " cannot be read from the write-ahead logs (*.log) in " + engine.directory();
        } catch (IOException e) {
            return damageIn(e);
        } finally {
            engine.purge().enableFileDeletions();
        }
    }

    private static String damageIn(IOException failure) throws IOException {
        if (ReadFailures.isOfTheHost(failure) || Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        return String.valueOf(failure.getMessage());
    }

    private static void rewrite(Path file, List<String> lines) throws IOException {
        logger.error("{} is damaged, and is written anew from memory", file);
        StoreFiles.write(file, lines);
    }
}
