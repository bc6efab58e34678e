package io.synod.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Locates the commit marks ({@link CommitTag}) in a store's files, before the engine changes any file. */
public final class CommitMarks {

    /** The sizes of the header that begins a block: in an SST file, in a write-ahead log, and in a reused one. */
    private static final List<Integer> HEADER_BYTES = List.of(0, 7, 11);
    /** Neither part of a mark that is split is longer than this. */
    private static final int PART_BYTES = CommitTag.BYTES - 1;
    /** Larger sorted files are skipped: they hold instances, which may be too many to read twice at a start. */
    private static final long SORTED_BYTES_MAX = 1 << 20;

    /** The marks in one file, in the order in which they stand there. */
    private static final class InFile {
        private final Path file;
        private long[] numbers = new long[64];
        private long[] offsets = new long[64];
        private int count;
        private long length;

        private InFile(Path file) {
            this.file = file;
        }

        private void addAll(CommitTag tag, byte[] bytes, int end, long offset) {
            for (int i = tag.next(bytes, 0, end); i >= 0; i = tag.next(bytes, i + 1, end)) {
                add(tag.numberAt(bytes, i), offset + i);
            }
        }

        private void add(long number, long offset) {
            if (count == numbers.length) {
                numbers = Arrays.copyOf(numbers, 2 * count);
                offsets = Arrays.copyOf(offsets, 2 * count);
            }
            numbers[count] = number;
            offsets[count++] = offset;
        }
    }

    private final List<InFile> files = new ArrayList<>();

    private CommitMarks() {}

    /**
     * Reads the files below a directory that may hold marks: the engine's log of writes, and the small sorted files,
     * which hold the state records.
     */
    public static CommitMarks below(Path directory, CommitTag tag) throws IOException {
        List<Path> paths;
        try (Stream<Path> found =
                Files.find(directory, Integer.MAX_VALUE, CommitMarks::mayHoldMarks, FileVisitOption.FOLLOW_LINKS)) {
            paths = found.sorted().toList();
        }
        CommitMarks marks = new CommitMarks();
        byte[] block = new byte[EngineFiles.BLOCK_BYTES];
        for (Path path : paths) {
            InFile inFile = new InFile(path);
            try (InputStream in = Files.newInputStream(path)) {
                read(in, block, tag, inFile);
            } catch (NoSuchFileException ignored) {
                // Only the engine writes here, and it is not open yet, so no file may vanish.
                throw new IOException(path + " vanished while it was looked at");
            }
            marks.files.add(inFile);
        }
        return marks;
    }

    private static boolean mayHoldMarks(Path path, BasicFileAttributes file) {
        return file.isRegularFile() && (path.toString().endsWith(".log") || file.size() <= SORTED_BYTES_MAX);
    }

    private static void read(InputStream in, byte[] block, CommitTag tag, InFile found) throws IOException {
        // A mark may lie across the border of two blocks, so the bytes on both sides are joined here.
        byte[] border = new byte[2 * PART_BYTES];
        for (int end; (end = in.readNBytes(block, 0, block.length)) > 0; found.length += end) {
            for (int header : found.length == 0 ? List.<Integer>of() : HEADER_BYTES) {
                int after = Math.clamp(end - header, 0, PART_BYTES);
                System.arraycopy(block, header, border, PART_BYTES, after);
                found.addAll(tag, border, PART_BYTES + after, found.length - PART_BYTES);
            }
            found.addAll(tag, block, end, found.length);
            System.arraycopy(block, block.length - PART_BYTES, border, 0, PART_BYTES);
        }
    }

    /** Returns the commits that the write-ahead logs have, in rising order. A reused log also has outdated commits. */
    long[] logged() {
        return files.stream().filter(inFile -> inFile.file.toString().endsWith(".log"))
                .flatMapToLong(inFile -> Arrays.stream(inFile.numbers, 0, inFile.count)).sorted().toArray();
    }

    /** Returns the highest commit number; 0 if there is no mark. */
    public long highest() {
        long highest = 0;
        for (InFile inFile : files) {
            for (int i = 0; i < inFile.count; i++) {
                highest = Math.max(highest, inFile.numbers[i]);
            }
        }
        return highest;
    }

    /**
     * Describes where the damage must lie that made the engine stop reading. A mark stands at the beginning of its
     * commit, so the damage lies between the mark of the last commit that was read and the second mark after it.
     *
     * @param lastRead the last commit that the engine read; a higher commit is marked somewhere
     */
    public String damageAfter(long lastRead) {
        String behind = "";
        for (InFile inFile : files) {
            long before = 0;
            for (int i = 0; i < inFile.count; i++) {
                if (inFile.numbers[i] == lastRead) {
                    before = inFile.offsets[i];
                    behind = inFile.file + ", behind offset " + before + ", or in ";
                } else if (inFile.numbers[i] > lastRead) {
                    long end = i + 1 < inFile.count ? inFile.offsets[i + 1] : inFile.length;
                    return inFile.file + ", between offset " + before + " and offset " + end;
                }
            }
        }
        return behind + "a file that is gone";
    }
}
