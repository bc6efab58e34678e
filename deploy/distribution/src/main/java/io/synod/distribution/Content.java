package io.synod.distribution;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What goes into an archive: files and symbolic links by their names in it, in the order of these. What is made for it is kept in a folder. */
final class Content {

    private final Path folder;
    private final SortedMap<String, Path> files = new TreeMap<>();

    /** @param folder an empty folder */
    Content(Path folder) {
        this.folder = folder;
    }

    /** Returns a copy below {@code prefix}, which is empty or ends with a slash. */
    Content below(String prefix, Path copyFolder) {
        Content copy = new Content(copyFolder);
        files.forEach((name, file) -> copy.files.put(prefix + name, file));
        return copy;
    }

    SortedMap<String, Path> files() {
        return Collections.unmodifiableSortedMap(files);
    }

    /** Returns a file that is there. */
    Path file(String name) {
        return Objects.requireNonNull(files.get(name), name);
    }

    void add(String name, Path file) {
        files.put(name, file);
    }

    /** Adds all files below a folder, with a prefix that is empty or ends with a slash. */
    void addAll(String prefix, Path from) throws IOException {
        try (Stream<Path> found = Files.walk(from)) {
            found.filter(file -> !Files.isDirectory(file) || Files.isSymbolicLink(file))
                    .forEach(file -> add(prefix + from.relativize(file), file));
        }
    }

    void add(String name, String text) throws IOException {
        Files.writeString(newFile(name), text, StandardCharsets.UTF_8);
    }

    void addLink(String name, String target) throws IOException {
        Files.createSymbolicLink(newFile(name), Path.of(target));
    }

    /** Returns where the caller writes a file that is in the content under this name. */
    Path newFile(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        add(name, file);
        return file;
    }
}
