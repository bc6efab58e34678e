package io.synod.node.learner.storage;

import io.synod.file.StoreFiles;
import io.synod.learner.output.LearnerStopped;
import io.synod.learner.setup.StoreDamage;
import io.synod.learner.setup.SuspectLog;
import io.synod.logging.Logger;
import io.synod.protocol.InstanceRanges;
import io.synod.storage.HostErrors;
import io.synod.storage.StoreDirectory;
import io.synod.storage.StoreUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a learner's store's notes about itself, in files beside the engine. A note is durable and replaces the previous
 * note of its kind. {@code doubted} holds the reason and the detail, one line each. {@code unreadable} holds the lowest
 * and the highest damaged instance, and a description. That description begins with the exact holes.
 */
final class StoreNotes {

    private static final Logger log = Logger.of(DurableLearnerStore.class);

    static final String UNREADABLE = "unreadable";
    private static final Pattern HOLES = Pattern.compile("\\[([0-9,-]+)] ");

    private final Path path;
    private final Path unreadable;
    private final Path suspect;
    private @Nullable StoreDamage damageNoted;
    private @Nullable SuspectLog suspectNoted;
    private boolean failureTold;

    /**
     * Reads the notes.
     *
     * @param path the learner's data directory
     * @throws StoreUnusableException if the note of a doubt cannot be read or understood
     */
    StoreNotes(Path path, StoreDirectory directory) throws IOException {
        this.path = path;
        unreadable = directory.file(UNREADABLE);
        suspect = directory.file("doubted");
        try {
            suspectNoted = readSuspectLog(suspect);
        } catch (IOException e) {
            throw HostErrors.isOfTheHost(e) ? directory.unusable(e) : directory.damaged(e.toString(), e);
        }
        try {
            damageNoted = readDamage(unreadable);
        } catch (IOException e) {
            if (HostErrors.isOfTheHost(e)) {
                throw e;
            }
            log.error("The note of the store's holes is dropped, and a new scrub finds them again: {}", e.getMessage());
            // What the scrub and backups have checked so far may have those holes.
            for (String name : List.of("scrub", "checked-files", UNREADABLE)) {
                StoreFiles.delete(directory.file(name));
            }
        }
    }

    /** Returns the holes that are noted in the folder of a store. */
    static InstanceRanges holesIn(Path store) throws IOException {
        return StoreDamage.holesOf(readDamage(store.resolve(UNREADABLE)));
    }

    /** Notes the damage in the folder of a store; null for none. */
    static void note(Path store, @Nullable StoreDamage damage) throws IOException {
        Path file = store.resolve(UNREADABLE);
        if (damage == null) {
            StoreFiles.delete(file);
        } else {
            StoreFiles.write(file, List.of(Long.toString(damage.first()), Long.toString(damage.last()),
                    "[" + damage.holes() + "] " + oneLine(damage.what())));
        }
    }

    /** Returns the noted damage; null if none was noted. */
    @Nullable
    StoreDamage damage() {
        return damageNoted;
    }

    /** Returns why the stored log may be wrong; null if no doubt was noted. */
    @Nullable
    SuspectLog suspectLog() {
        return suspectNoted;
    }

    private static @Nullable StoreDamage readDamage(Path file) throws IOException {
        if (Files.notExists(file)) {
            return null;
        }
        try {
            List<String> lines = lines(file, 3);
            Matcher holes = HOLES.matcher(lines.get(2));
            return holes.lookingAt()
                    ? new StoreDamage(InstanceRanges.parse(holes.group(1) + "," + lines.get(0) + "," + lines.get(1)),
                            lines.get(2).substring(holes.end()))
                    : new StoreDamage(Long.parseLong(lines.get(0)), Long.parseLong(lines.get(1)), lines.get(2));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " cannot be understood: " + e.getMessage(), e);
        }
    }

    private static @Nullable SuspectLog readSuspectLog(Path file) throws IOException {
        if (Files.notExists(file)) {
            return null;
        }
        try {
            List<String> lines = lines(file, 2);
            return new SuspectLog(LearnerStopped.Reason.valueOf(lines.get(0)), lines.get(1));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " cannot be understood: " + e.getMessage(), e);
        }
    }

    private static List<String> lines(Path file, int count) throws IOException {
        List<String> lines = StoreFiles.read(file).lines().toList();
        if (lines.size() != count) {
            throw new IOException(file + " has " + lines.size() + " lines, not " + count);
        }
        return lines;
    }

    /** Returns whether damage or a doubt is not noted yet. */
    boolean lack(@Nullable StoreDamage damage, @Nullable SuspectLog why) {
        return !Objects.equals(damage, damageNoted) || why != null && !why.equals(suspectNoted);
    }

    /** Notes damage and doubts for the next start. The next call repeats a failed note, which is logged once. */
    void update(@Nullable StoreDamage damage, @Nullable SuspectLog why) {
        try {
            if (!Objects.equals(damage, damageNoted)) {
                note(StoreFiles.parentOf(unreadable), damage);
            }
            damageNoted = damage;
            if (why != null && !why.equals(suspectNoted)) {
                StoreFiles.write(suspect, List.of(why.reason().name(), oneLine(why.detail())));
                suspectNoted = why;
            }
        } catch (IOException e) {
            if (!failureTold) {
                failureTold = true;
                log.error("The fault of the store in {} could not be recorded there ({}), and the learner tries again:"
                        + " make sure that this learner is not started on that store meanwhile", path,
                        HostErrors.explain(path, e));
            }
        }
    }

    private static String oneLine(String text) {
        return text.lines().map(String::strip).reduce("", (all, line) -> all.isEmpty() ? line : all + " " + line);
    }
}
