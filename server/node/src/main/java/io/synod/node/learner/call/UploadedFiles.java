package io.synod.node.learner.call;

import io.synod.answer.ProblemType;
import io.synod.backup.BackupLayout;
import io.synod.backup.FileSum;
import io.synod.cluster.property.PaxosProperties;
import io.synod.file.StoreFiles;
import io.synod.node.problem.ProblemException;
import io.synod.storage.StoreDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** The files of a backup that a command sends into a folder of a learner. One thread uses it at a time. */
public final class UploadedFiles {

    private final Path path;
    private final long freeBytesMin;

    /** @param freeBytesMin how much of the disk must stay free */
    public UploadedFiles(Path path, long freeBytesMin) {
        this.path = path;
        this.freeBytesMin = freeBytesMin;
    }

    public Path path() {
        return path;
    }

    public void clear() throws IOException {
        StoreFiles.deleteTree(path);
    }

    /**
     * Takes one file.
     *
     * @param name the file's path in the backup
     * @throws ProblemException if the name is none of a backup, the disk lacks room, or other bytes come than announced
     */
    public void put(String name, long bytes, String sha256, InputStream body) throws IOException {
        Path file = resolve(name);
        requireRoom(bytes);
        StoreFiles.createDirectories(StoreFiles.parentOf(file));
        if (!write(body, bytes, file).equals(sha256)) {
            Files.delete(file);
            throw ProblemException.badRequest(name + " came with other bytes than its checksum says");
        }
    }

    /** @throws ProblemException if so many bytes would leave the learner too little room */
    public void requireRoom(long bytes) throws IOException {
        if (StoreDirectory.freeBytes(path) - freeBytesMin < bytes) {
            clear();
            throw ProblemException.conflict(ProblemType.NO_ROOM, "the disk of " + path.getParent()
                    + " has no room for " + bytes + " bytes of a backup beside "
                    + PaxosProperties.LEARNER_FREE_BYTES_MIN);
        }
    }

    private Path resolve(String name) {
        try {
            Path file = path.resolve(name).normalize();
            if (BackupLayout.FOLDERS.stream().map(path::resolve)
                    .anyMatch(folder -> file.startsWith(folder) && !file.equals(folder))) {
                return file;
            }
        } catch (InvalidPathException e) {
            // The refusal below also fits a name that this system allows no file to have.
        }
        throw ProblemException.badRequest("file must be a path below " + String.join(" or ", BackupLayout.FOLDERS));
    }

    /** Writes at most so many bytes, and returns their SHA-256. */
    private static String write(InputStream body, long bytes, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            return FileSum.ofCopy(body, bytes, out).sha256();
        }
    }
}
