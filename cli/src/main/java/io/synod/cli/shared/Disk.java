package io.synod.cli.shared;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps on files whose order decides what a kill or a power cut leaves. Tests override the first three to watch or
 * to end them.
 */
public class Disk {

    /** Makes the bytes of a file, or the names in a directory, durable. */
    public void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Renames a file or directory, which is not durable yet on return. */
    protected void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes a file or an empty directory, if it is there. */
    public void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    /** Renames a file or directory; durable on return. */
    public final void move(Path from, Path to) throws IOException {
        rename(from, to);
        syncParent(to);
        if (!from.toAbsolutePath().resolveSibling(to.getFileName()).equals(to.toAbsolutePath())) {
            syncParent(from);
        }
    }

    /** Makes a directory and those above it that are missing; durable on return. */
    public final void createDirectories(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            createDirectories(parent);
            Files.createDirectories(directory);
            sync(parent);
        }
    }

    /** Makes the name of a file or directory durable. */
    public final void syncParent(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null) {
            sync(parent);
        }
    }

    /** Makes a directory and all in it durable. */
    public final void syncTree(Path directory) throws IOException {
        for (Path path : tree(directory).reversed()) {
            sync(path);
        }
    }

    /** Deletes a directory and all in it, if it is there. */
    public final void deleteTree(Path directory) throws IOException {
        for (Path path : tree(directory).reversed()) {
            delete(path);
        }
    }

    /**
     * Returns a directory and all in it, each directory before its files; nothing if it is missing. Links are not
     * followed.
     */
    public static List<Path> tree(Path directory) throws IOException {
        if (!exists(directory)) {
            return List.of();
        }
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
            var _ = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException _) {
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
}
