package io.synod.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Replaces and deletes whole folders. */
final class Folders {

    /** Writes the files of a folder. */
    interface Filler {
        void fill(Path emptyFolder) throws IOException;
    }

    private Folders() {}

    /**
     * Fills a new folder, and only then puts it in the place of the old folder. No file is written over, so a process
     * that runs from the old files goes on, and a build that fails or is interrupted leaves the old folder as it was.
     */
    static void replace(Path folder, Filler filler) throws IOException {
        Path fresh = folder.resolveSibling(folder.getFileName() + ".new");
        Path old = folder.resolveSibling(folder.getFileName() + ".old");
        delete(fresh);
        delete(old);
        filler.fill(Files.createDirectories(fresh));
        if (Files.exists(folder)) {
            Files.move(folder, old);
        }
        Files.move(fresh, folder);
        delete(old);
    }

    /** Deletes a folder with all that is in it, if it is there. */
    static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
