package io.synod.backup;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The files of a store on which no learner runs.
 *
 * @param files their paths below the store's folder, with slashes
 * @param bytes the size of all
 * @param fingerprint a hash of their names, sizes and times, by which two processes know that they see the same files
 */
public record StoreListing(List<String> files, long bytes, String fingerprint) {

    /** The entries that a reader of a store needs, in any format. Files of others may be unreadable, or secret. */
    private static final Pattern OWN = Pattern.compile(
            "identity\\.properties|erasures|unreadable|doubted|retention|stream-origins|synced|reached|failed|damaged"
                    + "|log-id|rebuilt-\\d+|log(/(state-[ab]|synced|[^./][^/]*\\.(segment|snapshot)))?"
                    + "|dropped(/.+)?|engine(/(CURRENT|IDENTITY|(MANIFEST|OPTIONS)-\\d+|\\d+\\.\\w+))?");

    /** @throws IOException if the folder has no store, or this process may not read one of its files */
    public static StoreListing of(Path store) throws IOException {
        StringBuilder seen = new StringBuilder(FileSum.of(store.resolve(BackupLayout.IDENTITY_FILE)).sha256());
        List<String> names = new ArrayList<>();
        addFiles(store, "", names);
        names.sort(null);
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

    private static void addFiles(Path folder, String prefix, List<String> names) throws IOException {
        for (Path entry : StoreFiles.list(folder)) {
            String name = prefix + entry.getFileName();
            if (!OWN.matcher(name).matches()) {
                continue;
            }
            if (Files.isDirectory(entry)) {
                addFiles(entry, name + "/", names);
            } else if (Files.isRegularFile(entry)) {
                names.add(name);
            }
        }
    }
}
