package io.synod.learner.storage;

import io.synod.learner.LearnerStopped;
import io.synod.learner.StoreDamage;
import io.synod.learner.SuspectLog;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a learner's store's notes about itself, in files beside the engine. A note is durable and replaces the previous
 * note of its kind. {@code unreadable} holds the lowest and the highest damaged instance and a description, and
 * {@code doubted} holds the reason and the detail, one line each.
 */
final class StoreNotes {

    private final Path unreadable;
    private final Path suspect;

    StoreNotes(StoreDirectory directory) {
        unreadable = directory.file("unreadable");
        suspect = directory.file("doubted");
    }

    /**
     * Returns the noted damage; null if none was noted.
     *
     * @throws IOException if the note cannot be read or understood
     */
    @Nullable
    StoreDamage damage() throws IOException {
        if (!Files.exists(unreadable)) {
            return null;
        }
        try {
            List<String> lines = lines(unreadable, 3);
            return new StoreDamage(Long.parseLong(lines.get(0)), Long.parseLong(lines.get(1)), lines.get(2));
        } catch (IllegalArgumentException e) {
            throw new IOException(unreadable + " cannot be understood: " + e.getMessage(), e);
        }
    }

    /**
     * Returns why the stored log may be wrong; null if no doubt was noted.
     *
     * @throws IOException if the note cannot be read or understood
     */
    @Nullable
    SuspectLog suspectLog() throws IOException {
        if (!Files.exists(suspect)) {
            return null;
        }
        try {
            List<String> lines = lines(suspect, 2);
            return new SuspectLog(LearnerStopped.Reason.valueOf(lines.get(0)), lines.get(1));
        } catch (IllegalArgumentException e) {
            throw new IOException(suspect + " cannot be understood: " + e.getMessage(), e);
        }
    }

    private static List<String> lines(Path file, int count) throws IOException {
        List<String> lines = StoreFiles.read(file).lines().toList();
        if (lines.size() != count) {
            throw new IOException(file + " has " + lines.size() + " lines, not " + count);
        }
        return lines;
    }

    void note(StoreDamage damage) throws IOException {
        StoreFiles.write(unreadable,
                List.of(Long.toString(damage.first()), Long.toString(damage.last()), oneLine(damage.what())));
    }

    void note(SuspectLog why) throws IOException {
        StoreFiles.write(suspect, List.of(why.reason().name(), oneLine(why.detail())));
    }

    private static String oneLine(String text) {
        return text.lines().map(String::strip).reduce("", (all, line) -> all.isEmpty() ? line : all + " " + line);
    }
}
