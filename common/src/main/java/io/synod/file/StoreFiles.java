package io.synod.file;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * File operations whose results survive a power cut. Java cannot open a directory on Windows, and so cannot sync it.
 * NTFS writes changes of names to its journal in their order, and the sync of a changed file also writes that journal.
 */
public final class StoreFiles {

    public static final boolean IS_WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

    private static final int WRITE_BYTES_MAX = 1 << 16;

    /** What a file is to have. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private StoreFiles() {}

    /** Returns whether the operating system has a path, so that native code can open it. A simulated disk is not so. */
    public static boolean isOfTheSystem(Path path) {
        return path.getFileSystem().equals(FileSystems.getDefault());
    }

    /** Writes a file whole or not at all. The file is durable on return. */
    public static void write(Path file, List<String> lines) throws IOException {
        write(file, lines.stream().map(line -> line + "\n").collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the parts of a file, as {@link #write(Path, List)} writes lines. */
    public static void write(Path file, byte[]... parts) throws IOException {
        write(file, out -> {
            for (byte[] part : parts) {
                // The JDK copies each write to direct memory, of which a learner has little to spare.
                for (int at = 0; at < part.length; at += WRITE_BYTES_MAX) {
                    out.write(part, at, Math.min(WRITE_BYTES_MAX, part.length - at));
                }
            }
        });
    }

    /** Writes a file that is too large for the heap, as {@link #write(Path, List)} writes lines. */
    public static void write(Path file, Content content) throws IOException {
        Path whole = file.resolveSibling(file.getFileName() + ".new");
        try (OutputStream out = Files.newOutputStream(whole)) {
            content.writeTo(out);
        }
        sync(whole, StandardOpenOption.WRITE);
        move(whole, file);
    }

    /**
     * Reads a text. Bytes that are no UTF-8 become replacement characters, so that the caller finds the damage as it
     * finds any other, and can name the file.
     */
    public static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Renames a file or directory. The new name is durable on return. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        if (IS_WINDOWS && Files.isRegularFile(to)) {
            sync(to, StandardOpenOption.WRITE);
        }
        syncDirectory(Objects.requireNonNull(to.toAbsolutePath().getParent()));
    }

    /** Makes the names in a directory durable. */
    public static void syncDirectory(Path directory) throws IOException {
        if (!IS_WINDOWS && isOfTheSystem(directory)) {
            sync(directory, StandardOpenOption.READ);
        }
    }

    /** Makes a directory and its contents durable. */
    public static void syncTree(Path directory) throws IOException {
        try (Stream<Path> walk = Files.walk(directory)) {
            for (Path path : walk.toList()) {
                if (Files.isDirectory(path)) {
                    syncDirectory(path);
                } else {
                    // Windows silently skips the sync of a file that is open only for reading.
                    sync(path, IS_WINDOWS ? StandardOpenOption.WRITE : StandardOpenOption.READ);
                }
            }
        }
    }

    private static void sync(Path path, StandardOpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(path, option)) {
            channel.force(true);
        }
    }

    /** Gives a file that never changes a second name. A file system without links, such as exFAT, gets a copy. */
    public static void linkOrCopy(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (IOException | UnsupportedOperationException ignored) {
            Files.copy(file, target);
        }
    }

    /** Deletes a directory and its contents, if the directory exists. */
    public static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            List<Path> paths;
            try (Stream<Path> walk = Files.walk(directory)) {
                paths = walk.sorted(Comparator.reverseOrder()).toList();
            }
            for (Path path : paths) {
                Files.delete(path);
            }
        }
    }

    /** Returns the total bytes of the files below a directory; 0 if the directory cannot be listed. */
    public static long bytesBelow(Path directory) {
        try (Stream<Path> walk = Files.walk(directory)) {
            return walk.mapToLong(StoreFiles::length).sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    private static long length(Path path) {
        try {
            return Files.isRegularFile(path) ? Files.size(path) : 0;
        } catch (IOException e) {
            // The engine has deleted the file meanwhile.
            return 0;
        }
    }
}
