package io.synod.node.oldstore;

import io.synod.file.StoreFiles;
import io.synod.storage.EngineFiles;
import io.synod.storage.EngineVersion;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the files of a later version of RocksDB from being taken for damage. An application may bring an earlier
 * version than the one that has written its store, and that version reports such a file as corrupt.
 *
 * @param directory the folder of RocksDB's files
 */
record EngineFormats(EngineVersion running, Path directory) {

    /** Synod 0.2 and 0.3.0 came with this version, and wrote its default format. */
    private static final EngineVersion OF_EARLIER_RELEASES = new EngineVersion(11, 8);
    private static final int TABLE_FORMAT_OF_EARLIER_RELEASES = 7;
    /** An SST file ends with its format, in 4 bytes of little endian, and with a magic number of 8 bytes. */
    private static final int FORMAT_FROM_END = 12;
    /** Formats from 6 on have a second magic number, which tells format 7 from format 5 with a flipped bit. */
    private static final int SECOND_MAGIC = 0x3e007a00;
    private static final int SECOND_MAGIC_FROM_END = 52;
    private static final Pattern WRITER = Pattern.compile("rocksdb_version=(\\d{1,4})\\.(\\d{1,4})\\.");

    /**
     * Checks an engine's files before the running version opens them. Some versions would open such a file, and fail
     * only when they read a flagged block.
     *
     * @throws StoreUnusableException if an earlier release of Synod wrote a file that the running version may not read
     */
    void requireKnown() throws IOException {
        if (running.isBefore(OF_EARLIER_RELEASES)) {
            for (Path file : EngineFiles.files(directory, ".sst")) {
                if (isOfEarlierRelease(file)) {
                    throw new StoreUnusableException(file + " is in the format of RocksDB " + OF_EARLIER_RELEASES
                            + ", and this process has RocksDB " + running + OF_EARLIER_RELEASES.asRemedy());
                }
            }
        }
    }

    private static boolean isOfEarlierRelease(Path sorted) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(sorted.toFile(), "r")) {
            if (file.length() < SECOND_MAGIC_FROM_END) {
                return false;
            }
            file.seek(file.length() - SECOND_MAGIC_FROM_END);
            int magic = file.readInt();
            file.seek(file.length() - FORMAT_FROM_END);
            return magic == SECOND_MAGIC && Integer.reverseBytes(file.readInt()) == TABLE_FORMAT_OF_EARLIER_RELEASES;
        }
    }

    /**
     * Judges an engine that the running version has failed to open. Only the version that wrote the files can tell
     * whether they are damaged.
     *
     * @throws StoreUnusableException if a later version opened the engine last
     */
    void requireNoLaterWriter(String failure) throws IOException {
        Path options = EngineFiles.files(directory, "").stream()
                .filter(file -> file.getFileName().toString().matches("OPTIONS-\\d+"))
                .max(Comparator.comparingLong(OldFiles::numberOf)).orElse(null);
        Matcher noted = WRITER.matcher(options == null ? "" : StoreFiles.read(options));
        if (noted.find()) {
            var writer = new EngineVersion(Integer.parseInt(noted.group(1)), Integer.parseInt(noted.group(2)));
            if (running.isBefore(writer)) {
                throw new StoreUnusableException("RocksDB " + writer + " wrote " + directory
                        + ", and this process has RocksDB " + running + ", which cannot open it (" + failure + ")"
                        + writer.asRemedy());
            }
        }
    }
}
