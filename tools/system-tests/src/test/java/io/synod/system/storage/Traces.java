package io.synod.system.storage;

import io.synod.system.support.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Searches files for a text of ASCII while their processes may run. Each file is searched as it is. In a learner's
 * segments and snapshots a checksum may interrupt the text. The SST files of indexes are also searched record by
 * record, because their blocks are compressed.
 */
final class Traces {

    private static final Duration WRITTEN_MAX = Duration.ofSeconds(20);
    private static final int CHECKSUM_BYTES = 4;

    private Traces() {}

    /** Returns the files below a directory that hold a text. */
    static List<Path> of(String text, Path directory) {
        List<Path> found = new ArrayList<>();
        try {
            RocksDB.loadLibrary();
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (attributes.isRegularFile() && isInFile(text, file)) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    if (failure instanceof NoSuchFileException && !file.equals(directory)) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw failure;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static boolean isInFile(String text, Path file) throws IOException {
        try {
            byte[] bytes = Files.readAllBytes(file);
            String name = file.getFileName().toString();
            return isIn(text, bytes) || name.matches(".*[.](segment|snapshot|forming)") && isInTwoChunks(text, bytes)
                    || name.endsWith(".sst") && isInRecords(text, file);
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static boolean isIn(String text, byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).contains(text);
    }

    private static boolean isInTwoChunks(String text, byte[] bytes) {
        String content = new String(bytes, StandardCharsets.ISO_8859_1);
        for (int cut = 1; cut < text.length(); cut++) {
            String before = text.substring(0, cut);
            String after = text.substring(cut);
            // The longer part is the rarer one.
            boolean seeksBefore = before.length() >= after.length();
            String sought = seeksBefore ? before : after;
            for (int at = content.indexOf(sought); at >= 0; at = content.indexOf(sought, at + 1)) {
                if (seeksBefore ? content.startsWith(after, at + cut + CHECKSUM_BYTES)
                        : content.startsWith(before, at - CHECKSUM_BYTES - cut)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isInRecords(String text, Path file) {
        AtomicBoolean found = new AtomicBoolean();
        Await.until(file + " is written to its end, or deleted", WRITTEN_MAX, () -> {
            try {
                found.set(searchRecords(text, file));
                return true;
            } catch (RocksDBException _) {
                return !Files.exists(file);
            }
        });
        return found.get();
    }

    private static boolean searchRecords(String text, Path file) throws RocksDBException {
        try (Options options = new Options();
                ReadOptions reading = new ReadOptions();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            try (SstFileReaderIterator records = reader.newIterator(reading)) {
                for (records.seekToFirst(); records.isValid(); records.next()) {
                    if (isIn(text, records.key()) || isIn(text, records.value())) {
                        return true;
                    }
                }
                records.status();
                return false;
            }
        }
    }
}
