package io.synod.node.learner.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Searches the bytes of a store's files, as someone with its disk could. No store compresses anything. */
public final class FileSearch {

    private FileSearch() {}

    /** Returns bytes that repeat a marker, so that a border between blocks cannot hide it. */
    public static byte[] filled(String marker, int bytes) {
        return marker.repeat(1 + bytes / marker.length()).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the files below a directory that hold a marker. */
    public static List<Path> holding(Path directory, String marker) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            Stream.Builder<Path> found = Stream.builder();
            for (Path entry : entries.toList()) {
                if (Files.isDirectory(entry)) {
                    holding(entry, marker).forEach(found);
                } else if (holds(entry, marker)) {
                    found.add(entry);
                }
            }
            return found.build().toList();
        }
    }

    /** Returns the files in the log of a learner's data directory whose names end like this, in their order. */
    public static List<Path> inLog(Path data, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("store/log"))) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private static boolean holds(Path file, String marker) throws IOException {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(marker);
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
