package io.synod.torture.operator;

import io.synod.file.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Damages the files in which a learner keeps instances and snapshots. Each method takes the learner's data directory.
 */
public final class SegmentDamage {

    private static final String SEGMENT = ".segment";

    private SegmentDamage() {}

    /** Returns the segments and snapshots that have any bytes. */
    static List<Path> filesIn(Path learner) throws IOException {
        return StoreFiles.list(learner.resolve("store/log")).stream()
                .filter(file -> file.toString().endsWith(SEGMENT) || file.toString().endsWith(".snapshot"))
                .filter(file -> file.toFile().length() > 0).sorted().toList();
    }

    /** Returns the segments in the order of their instances. */
    public static List<Path> segmentsIn(Path learner) throws IOException {
        return filesIn(learner).stream().filter(file -> file.toString().endsWith(SEGMENT)).toList();
    }

    /** Flips a bit in place, as a disk would, so that open descriptors and links see it too. */
    public static void flip(Path file, long offset) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            int former = open.read();
            open.seek(offset);
            open.write(former ^ 1);
        }
    }

    /**
     * Flips a bit in the first record that has a text of ASCII.
     *
     * @throws IllegalStateException if no segment has the text in one piece
     */
    public static void flipIn(Path learner, String text) throws IOException {
        for (Path segment : segmentsIn(learner)) {
            int offset = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(text);
            if (offset >= 0) {
                flip(segment, offset);
                return;
            }
        }
        throw new IllegalStateException("no segment in " + learner + " has " + text);
    }
}
