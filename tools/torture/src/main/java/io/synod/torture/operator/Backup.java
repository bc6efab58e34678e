package io.synod.torture.operator;

import io.synod.file.StoreFiles;
import io.synod.protocol.membership.Continuation;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * A backup that {@code synod backup} has made, as its manifest describes it.
 *
 * @param learner the id of the learner that was copied
 * @param continues what a restored log takes over
 */
record Backup(Path directory, int learner, Continuation continues) {

    static Backup read(Path directory) {
        Properties manifest = new Properties();
        try (Reader file = Files.newBufferedReader(files(directory).resolve("backup.properties"))) {
            manifest.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Backup(directory, Integer.parseInt(manifest.getProperty("learner")),
                Continuation.parse(manifest.getProperty("continues")));
    }

    private static Path files(Path directory) {
        return directory.resolve("learner");
    }

    /** @throws Breach if a log that was restored from this backup does not begin where the backup ends */
    void requireContinuedBy(Continuation restored) {
        if (!restored.log().equals(continues.log()) || restored.instance() != continues.instance()) {
            throw new Breach("the log that was restored from " + this + " continues " + restored);
        }
    }

    /** Copies the learner's files into a data directory that is empty or missing. */
    void copyTo(Path data) {
        Path from = files(directory);
        try {
            for (Path file : StoreFiles.tree(from)) {
                Path copy = data.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return directory.getFileName() + " (" + continues.log() + " up to instance " + continues.instance() + ")";
    }
}
