package io.synod.benchmarks.events;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** Loads the benchmark's own files into the operating system's page cache, or evicts them through GNU {@code dd}. */
final class PageCache {

    /** Each file costs a process, and PostgreSQL's catalogs are thousands of files below this size. */
    private static final long FILE_BYTES_MIN = 64 << 10;

    @FunctionalInterface
    private interface Action {
        void on(Path file) throws IOException;
    }

    private PageCache() {}

    /** Reads the files below a directory. Some hosts drop idle pages within a minute, although memory is free. */
    static void load(Path directory) throws IOException {
        forEachFile(directory, file -> Files.copy(file, OutputStream.nullOutputStream()));
    }

    /** Evicts the files below a directory. The pages that a process has mapped stay. */
    static void evict(Path directory) throws IOException {
        forEachFile(directory, PageCache::evictFile);
    }

    private static void forEachFile(Path directory, Action action) throws IOException {
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (attributes.isRegularFile() && attributes.size() >= FILE_BYTES_MIN) {
                        action.on(file);
                    }
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException why) throws IOException {
                // A running server deletes files.
                if (Files.notExists(file) && !file.equals(directory)) {
                    return FileVisitResult.CONTINUE;
                }
                throw why;
            }
        });
    }

    private static void evictFile(Path file) throws IOException {
        // The system drops only pages that are written.
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(false);
        }
        Process dd = new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0").start();
        String errors = new String(dd.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        if (dd.onExit().join().exitValue() != 0) {
            throw new IOException("the cold rows need GNU dd to evict " + file + ": " + errors.strip());
        }
    }
}
