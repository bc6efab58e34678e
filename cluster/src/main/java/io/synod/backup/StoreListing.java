package io.synod.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of a store on which no learner runs.
 *
 * @param files their paths below the store's folder, with slashes
 * @param bytes the size of all
 * @param fingerprint a hash of their names, sizes and times, by which two processes know that they see the same files
 */
public record StoreListing(List<String> files, long bytes, String fingerprint) {

    /** @throws IOException if the folder has no store, or this process may not read one of its files */
    public static StoreListing of(Path store) throws IOException {
        StringBuilder seen = new StringBuilder(FileSum.of(store.resolve(BackupLayout.IDENTITY_FILE)).sha256());
        List<String> names;
        try (Stream<Path> all = Files.walk(store)) {
            names = all.filter(Files::isRegularFile)
                    .map(file -> store.relativize(file).toString().replace(store.getFileSystem().getSeparator(), "/"))
                    .sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        long bytes = 0;
        for (String name : names) {
            Path file = store.resolve(name);
            if (!Files.isReadable(file)) {
                throw new IOException(file + " may not be read");
            }
            bytes += Files.size(file);
            seen.append(List.of(name, Files.size(file), Files.getLastModifiedTime(file).toMillis()));
        }
        return new StoreListing(names, bytes, FileSum.of(seen.toString().getBytes(StandardCharsets.UTF_8)).sha256());
    }
}
