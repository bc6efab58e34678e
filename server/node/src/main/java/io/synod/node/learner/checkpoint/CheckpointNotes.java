package io.synod.node.learner.checkpoint;

import io.synod.checkpoint.Checkpoint;
import io.synod.checkpoint.CheckpointFiles;
import io.synod.logging.Logger;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.storage.CheckedLines;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Notes which checkpoints of applications are copies that Synod has made, and which were deleted (rule O6). The file
 * lies beside the checkpoints' directory, so a restore keeps the deletions. Immutable.
 */
public final class CheckpointNotes {

    private static final String FILE = "checkpoint-notes";
    private static final String COPY = "copy";
    private static final String DELETED = "deleted";

    /** Only the latest deletions of a name are kept. */
    private static final int DELETIONS_MAX = 100;

    private record Copy(String name, long instance, long timeMillis) {
        static Copy of(Checkpoint checkpoint) {
            return new Copy(checkpoint.name(), checkpoint.instance(), checkpoint.timeMillis());
        }
    }

    private final Path file;
    private final Set<Copy> copies;
    private final List<CheckpointDeletion> deletions;

    private CheckpointNotes(Path file, Set<Copy> copies, List<CheckpointDeletion> deletions) {
        this.file = file;
        this.copies = copies;
        this.deletions = List.copyOf(deletions);
    }

    /** @param directory the checkpoints' directory */
    static CheckpointNotes read(Path directory) throws IOException {
        Path file = directory.resolveSibling(FILE);
        CheckedLines lines = CheckedLines.read(file);
        if (lines.isDamaged()) {
            Logger.of(CheckpointNotes.class).warn("{} has damaged lines, so a copy of a checkpoint may no longer follow"
                    + " its original; deleting the checkpoint still reaches it", file);
        }
        Set<Copy> copies = new LinkedHashSet<>();
        List<CheckpointDeletion> deletions = new ArrayList<>();
        for (String line : lines.sound()) {
            String[] words = line.split(" ", -1);
            String name = URLDecoder.decode(words[2], StandardCharsets.UTF_8);
            if (words[0].equals(COPY)) {
                copies.add(new Copy(name, Long.parseLong(words[1]), Long.parseLong(words[3])));
            } else if (words[0].equals(DELETED)) {
                deletions.add(new CheckpointDeletion(name, Long.parseLong(words[1]), Long.parseLong(words[4]),
                        Long.parseLong(words[3])));
            }
        }
        return new CheckpointNotes(file, copies, deletions);
    }

    /** Notes that all checkpoints of applications in a directory are copies, as when each learner has got a backup. */
    public static void markAsCopies(Path directory) throws IOException {
        Set<Copy> copies = new LinkedHashSet<>();
        for (Path file : CheckpointFiles.in(directory)) {
            if (CheckpointFiles.isLostList(file)) {
                continue;
            }
            Checkpoint checkpoint = CheckpointFiles.head(file).entry().contents();
            if (!ObjectLayout.isCheckpointOfObject(checkpoint.name())) {
                copies.add(Copy.of(checkpoint));
            }
        }
        CheckpointNotes before = read(directory);
        var unused = before.changedTo(copies, before.deletions);
    }

    boolean isCopy(Checkpoint checkpoint) {
        return copies.contains(Copy.of(checkpoint));
    }

    boolean isDeleted(String name, long instance, long timeMillis) {
        return deletionsOf(name).anyMatch(deletion -> deletion.reaches(instance, timeMillis));
    }

    /** Returns the time of the last deletion under a name; 0 if there was none. */
    long lastDeletionMillis(String name) {
        return deletionsOf(name).mapToLong(CheckpointDeletion::timeMillis).max().orElse(0);
    }

    private Stream<CheckpointDeletion> deletionsOf(String name) {
        return deletions.stream().filter(deletion -> deletion.name().equals(name));
    }

    List<CheckpointDeletion> deletions() {
        return deletions;
    }

    /**
     * Notes a copy durably.
     *
     * @param stored the checkpoints in the store. The notes of all others are dropped
     */
    CheckpointNotes withCopy(Checkpoint added, Collection<Checkpoint> stored) throws IOException {
        Set<Copy> next = new LinkedHashSet<>(stored.stream().map(Copy::of).filter(copies::contains).toList());
        next.add(Copy.of(added));
        return changedTo(next, deletions);
    }

    /** Notes deletions durably. */
    CheckpointNotes withDeletions(List<CheckpointDeletion> added) throws IOException {
        List<CheckpointDeletion> latestFirst = Stream.concat(deletions.stream(), added.stream()).distinct()
                .sorted(Comparator.comparing(CheckpointDeletion::name)
                        .thenComparing(Comparator.comparingLong(CheckpointDeletion::timeMillis).reversed())
                        .thenComparingLong(CheckpointDeletion::instance))
                .toList();
        List<CheckpointDeletion> kept = new ArrayList<>();
        for (int at = 0; at < latestFirst.size(); at++) {
            if (at < DELETIONS_MAX || !latestFirst.get(at - DELETIONS_MAX).name().equals(latestFirst.get(at).name())) {
                kept.add(latestFirst.get(at));
            }
        }
        return changedTo(copies, kept);
    }

    private CheckpointNotes changedTo(Set<Copy> nextCopies, List<CheckpointDeletion> nextDeletions) throws IOException {
        if (nextCopies.equals(copies) && nextDeletions.equals(deletions)) {
            return this;
        }
        CheckedLines.write(file, Stream.concat(
                nextCopies.stream().map(copy -> line(COPY, copy.instance(), copy.name(), copy.timeMillis())),
                nextDeletions.stream().map(gone -> line(DELETED, gone.instance(), gone.name(), gone.timeMillis()) + " "
                        + gone.firstCopy()))
                .toList());
        return new CheckpointNotes(file, nextCopies, nextDeletions);
    }

    private static String line(String kind, long instance, String name, long timeMillis) {
        return kind + " " + instance + " " + URLEncoder.encode(name, StandardCharsets.UTF_8) + " " + timeMillis;
    }
}
