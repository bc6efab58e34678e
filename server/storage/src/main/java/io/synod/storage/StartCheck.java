package io.synod.storage;

import io.synod.file.StoreFiles;
import io.synod.logging.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.RocksDBException;

/**
 * Checks the files of an open store that only its next start would read, and repairs them from memory (rule K10).
 * Commits may go on meanwhile, but no purge.
 */
public final class StartCheck {

    /** The next start would refuse the store. The message names the file and the way out. */
    public static final class DamageException extends IOException {

        private static final long serialVersionUID = 1L;

        private DamageException(RocksEngine engine, String damage) {
            super(damage + StoreDirectory.wayBack(engine.identity()));
        }
    }

    private static final Logger logger = Logger.of(StartCheck.class);

    private StartCheck() {}

    /** Checks the MANIFEST and CURRENT, and returns how many bytes it has read. */
    public static long repairManifest(RocksEngine engine) throws IOException, RocksDBException, InterruptedException {
        try {
            return LiveManifest.mend(engine);
        } catch (IOException e) {
            throw new DamageException(engine, damageIn(e));
        }
    }

    /** Checks the SST files of a column family that has no other copy. */
    public static void requireSstFiles(RocksEngine engine, int family) throws IOException, RocksDBException {
        String damage = MendableEngine.damageOf(engine, family);
        if (!damage.isEmpty()) {
            throw new DamageException(engine, damage);
        }
    }

    /** Checks the write-ahead logs and the files beside the engine. The MANIFEST and the state must be sound. */
    public static void repairLogsAndNotes(RocksEngine engine)
            throws IOException, RocksDBException, InterruptedException {
        // A deletion that was under way can fail one look.
        String damage = damageOfLogs(engine).isEmpty() ? "" : damageOfLogs(engine);
        if (!damage.isEmpty()) {
            logger.error("The store is flushed from memory, because {}", damage);
            try {
                engine.purge().retireLogs();
            } catch (IOException | RocksDBException e) {
                throw new DamageException(engine, damage + ", and the flush has failed: " + e.getMessage());
            }
            damage = damageOfLogs(engine);
        }
        if (!damage.isEmpty()) {
            throw new DamageException(engine, damage);
        }
        Path identity = engine.directory().resolveSibling(StoreDirectory.IDENTITY);
        if (Files.notExists(identity)
                || !StoreFiles.read(identity).lines().toList().equals(engine.identity().toLines())) {
            rewrite(identity, engine.identity().toLines());
        }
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
