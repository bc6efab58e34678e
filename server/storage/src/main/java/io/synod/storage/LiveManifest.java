package io.synod.storage;

import io.synod.logging.Logger;
import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDBException;

/** Checks the MANIFEST of an open engine, which reads it again only at its next opening. */
final class LiveManifest {

    private static final Logger logger = Logger.of(LiveManifest.class);

    /** By default, RocksDB lets a MANIFEST grow by this much before it writes a new one. */
    private static final int GROWTH_PERCENT = 500;

    private LiveManifest() {}

    /**
     * Has the engine write a new MANIFEST from its memory if the present one is damaged.
     *
     * @return how many bytes were read
     * @throws IOException if it stays damaged; the message names the file
     */
    static long mend(RocksEngine engine) throws IOException, RocksDBException, InterruptedException {
        try {
            return requireSound(engine);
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
            return requireSound(engine);
        }
    }

    /** Returns how many bytes the MANIFEST has, or throws if one of them is lost. */
    static long requireSound(RocksEngine engine) throws IOException, RocksDBException {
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
}
