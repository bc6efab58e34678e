package io.synod.torture.workload.user;

import io.synod.model.Write;
import io.synod.torture.application.Payload;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Remembers the values that were submitted to the streams of persons, and finds them in files. Thread-safe. */
public final class ErasableValues {

    /** The manual says that an erasure leaves these folders of a data directory alone. */
    private static final Pattern NOT_ERASED = Pattern.compile("former-\\d+|set-aside-.*");
    static final int BUFFER_BYTES = 1 << 16;

    private final Map<String, String> idsByMarker = new ConcurrentHashMap<>();
    private final Set<String> streams = ConcurrentHashMap.newKeySet();

    void note(Write write) {
        for (Write.Value value : write.values()) {
            for (String stream : value.streams()) {
                if (Beat.isPerson(stream)) {
                    idsByMarker.put(Payload.markerOf(value.id()), value.id());
                    streams.add(stream);
                }
            }
        }
    }

    public List<String> streams() {
        return streams.stream().sorted().toList();
    }

    /** Returns the id of each value whose marker is in a file below the directories, with one such file. */
    public Map<String, Path> findIn(List<Path> directories) throws IOException {
        Map<String, Path> found = new TreeMap<>();
        for (Path directory : directories) {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    return NOT_ERASED.matcher(folder.getFileName().toString()).matches() ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    try (InputStream in = Files.newInputStream(file)) {
                        search(in, file, found);
                        return FileVisitResult.CONTINUE;
                    } catch (IOException e) {
                        return visitFileFailed(file, e);
                    }
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException why) throws IOException {
                    // A running store deletes files.
                    if (why instanceof NoSuchFileException && !file.equals(directory)) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw why;
                }
            });
        }
        return found;
    }

    private void search(InputStream in, Path file, Map<String, Path> found) throws IOException {
        StringBuilder run = new StringBuilder();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            for (int i = 0; i < count; i++) {
                if (buffer[i] < 'A' || buffer[i] > 'Z') {
                    run.setLength(0);
                } else if (run.append((char) buffer[i]).length() == Payload.MARKER_CHARS) {
                    String id = idsByMarker.get(run.toString());
                    if (id != null) {
                        found.putIfAbsent(id, file);
                    }
                    run.deleteCharAt(0);
                }
            }
        }
    }
}
