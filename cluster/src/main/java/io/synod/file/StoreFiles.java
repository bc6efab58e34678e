package io.synod.file;

import java.io.FileDescriptor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * File operations whose results survive a power cut. No other class of the product syncs a file, apart from RocksDB.
 *
 * <p>A new directory has the mode 0700 from its creation on, since stores and backups hold values unencrypted. A
 * directory that exists is never changed. Without POSIX modes, a new directory inherits the rights of its parent.
 *
 * <p>Java cannot open a directory on Windows, and so cannot sync it. NTFS writes changes of names to its journal in
 * their order, and the sync of a changed file also writes that journal.
 */
public final class StoreFiles {

    public static final boolean IS_WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

    private static final int WRITE_BYTES_MAX = 1 << 16;
    private static final String CLOSED = "rwx------";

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
        write(file, bytesOf(lines));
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
        sync(whole);
        move(whole, file);
    }

    /** Appends to a file that exists. The lines are durable on return, and a crash before may leave a part of them. */
    public static void append(Path file, List<String> lines) throws IOException {
        Files.write(file, bytesOf(lines), StandardOpenOption.APPEND);
        sync(file);
    }

    private static byte[] bytesOf(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads a text. Bytes that are no UTF-8 become replacement characters, so that the caller finds the damage as it
     * finds any other, and can name the file.
     */
    public static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Renames a file or directory. The new name and the end of the old name are durable on return. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        if (IS_WINDOWS && Files.isRegularFile(to)) {
            sync(to);
        }
        syncParent(to);
        if (!parentOf(from).equals(parentOf(to))) {
            syncParent(from);
        }
    }

    /** Makes a directory and the missing ones above it, and returns it. The new directories are durable on return. */
    public static Path createDirectories(Path directory) throws IOException {
        List<Path> missing = new ArrayList<>();
        for (Path at = directory.toAbsolutePath(); at != null && !Files.isDirectory(at); at = at.getParent()) {
            missing.add(at);
        }
        createUnsyncedDirectories(directory);
        for (Path made : missing) {
            syncParent(made);
        }
        return directory;
    }

    /** As {@link #createDirectories}, for directories that are synced later, or that a crash may take. */
    public static Path createUnsyncedDirectories(Path directory) throws IOException {
        Files.createDirectories(directory, forOwner(directory));
        return directory;
    }

    /**
     * Makes one directory, which is not durable yet, and returns it.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static Path createUnsyncedDirectory(Path directory) throws IOException {
        return Files.createDirectory(directory, forOwner(directory));
    }

    private static FileAttribute<?>[] forOwner(Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(CLOSED))}
                : new FileAttribute<?>[0];
    }

    /** Makes the name of a file or directory durable, or its absence. */
    public static void syncParent(Path path) throws IOException {
        syncDirectory(parentOf(path));
    }

    /** Returns the absolute path of the directory that has a file; a root is its own parent. */
    public static Path parentOf(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }

    /** Makes the names in a directory durable, where the system has a way to do so. */
    public static void syncDirectory(Path directory) throws IOException {
        if (IS_WINDOWS) {
            return;
        }
        try {
            sync(directory, StandardOpenOption.READ);
        } catch (IOException e) {
            // A user may export to a directory that is only writable, or to a share that cannot sync directories.
            if (!(e instanceof AccessDeniedException) && !"Invalid argument".equals(e.getMessage())) {
                throw e;
            }
        }
    }

    /** Makes the contents of a directory durable, at any depth. */
    public static void syncTree(Path directory) throws IOException {
        for (Path path : walk(directory).reversed()) {
            sync(path);
        }
    }

    /** Makes the bytes of a file, or the names in a directory, durable. */
    public static void sync(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            syncDirectory(path);
            return;
        }
        // Windows silently skips the sync of a file that is open only for reading.
        sync(path, IS_WINDOWS ? StandardOpenOption.WRITE : StandardOpenOption.READ);
    }

    /**
     * An interrupt would close a {@link FileChannel}, and so fail a commit or the cleaning up after that interrupt. An
     * asynchronous channel ignores interrupts, and syncs on the calling thread all the same.
     */
    private static void sync(Path path, StandardOpenOption access) throws IOException {
        if (isOfTheSystem(path)) {
            try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(path, access)) {
                channel.force(true);
            }
            return;
        }
        // Other file systems need not have asynchronous channels.
        boolean wasInterrupted = Thread.interrupted();
        try (FileChannel channel = FileChannel.open(path, access)) {
            sync(channel);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Makes the bytes of an open file durable, but not its name. */
    public static void sync(FileChannel file) throws IOException {
        file.force(true);
    }

    /** As {@link #sync(FileChannel)}, for a file that an interrupt must not close. */
    public static void sync(FileDescriptor file) throws IOException {
        file.sync();
    }

    /** As {@link #sync(FileChannel)}, without the file's times, for which the sync would wait for the journal. */
    public static void syncData(FileChannel file) throws IOException {
        file.force(false);
    }

    /**
     * Opens an existing file for direct I/O, in which each write is durable on return. Positions, lengths and buffers
     * must be aligned to the file system's blocks.
     *
     * @throws IOException if the file cannot be opened, or if the file system or the runtime has no direct I/O
     */
    public static FileChannel openDirect(Path file) throws IOException {
        try {
            // The option is supported API, but javac warns of each mention of it, and that cannot be suppressed.
            Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
            return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DSYNC,
                    (OpenOption) direct);
        } catch (ReflectiveOperationException | UnsupportedOperationException e) {
            throw new IOException(file + " cannot be opened for direct I/O: " + e, e);
        }
    }

    /**
     * Gives a file that never changes a second name, which is not durable yet. A file system without links, such as
     * exFAT, gets a copy.
     */
    public static void linkOrCopy(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (IOException | UnsupportedOperationException ignored) {
            Files.copy(file, target);
        }
    }

    /** Deletes a file or an empty directory, if it exists. The deletion is durable on return. */
    public static void delete(Path path) throws IOException {
        if (Files.deleteIfExists(path)) {
            syncParent(path);
        }
    }

    /**
     * Deletes a file, or a directory and its contents, if it exists. The deletion is durable on return, and a crash
     * before may leave any part of the contents.
     */
    public static void deleteTree(Path top) throws IOException {
        if (Files.isDirectory(parentOf(top)) && exists(top)) {
            for (Path path : walk(top).reversed()) {
                Files.deleteIfExists(path);
            }
            syncParent(top);
        }
    }

    /**
     * Returns a directory and all in it, each directory before its files; nothing if it is missing. Links are not
     * followed.
     */
    public static List<Path> tree(Path directory) throws IOException {
        return exists(directory) ? walk(directory) : List.of();
    }

    /** Returns the entries of a directory, in the order of their names. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static List<Path> walk(Path directory) throws IOException {
        try (Stream<Path> walk = Files.walk(directory)) {
            return walk.sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Returns whether a file, a directory or a link has this path.
     *
     * @throws IOException if the disk does not say, which {@link Files#exists} would take for a missing file
     */
    public static boolean exists(Path path) throws IOException {
        try {
            var unused = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Returns a path if nothing is there, and otherwise the same with the first free number behind it. */
    public static Path unused(Path wanted) {
        Path candidate = wanted;
        for (int number = 2; Files.exists(candidate, LinkOption.NOFOLLOW_LINKS); number++) {
            candidate = wanted.resolveSibling(wanted.getFileName() + "-" + number);
        }
        return candidate;
    }

    /**
     * Returns the total bytes of a file, or of the files below a directory. The path itself may be a link. What cannot
     * be read counts nothing, such as the folder {@code lost+found} or a file that is deleted meanwhile.
     */
    public static long bytesBelow(Path path) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            if (!attributes.isDirectory()) {
                return attributes.isRegularFile() ? attributes.size() : 0;
            }
            return list(path).stream().filter(entry -> !Files.isSymbolicLink(entry)).mapToLong(StoreFiles::bytesBelow)
                    .sum();
        } catch (IOException unreadable) {
            return 0;
        }
    }
}
