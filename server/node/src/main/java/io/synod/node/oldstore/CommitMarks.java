package io.synod.node.oldstore;

import io.synod.storage.CommitTag;
import io.synod.storage.EngineFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Locates the commit marks ({@link CommitTag}) in a store's files. */
final class CommitMarks {

    /** The sizes of the header that begins a block: in an SST file, in a write-ahead log, and in a reused one. */
    private static final List<Integer> HEADER_BYTES = List.of(0, 7, 11);
    /** Neither part of a mark that is split is longer than this. */
    private static final int PART_BYTES = CommitTag.BYTES - 1;
    /** Larger SST files are skipped: they hold instances, which may be too many to read twice at a start. */
    private static final long SORTED_BYTES_MAX = 1 << 20;

    private record Mark(long commit, long offset) {}

    /** The marks in one file, in the order in which they stand there. */
    private record InFile(Path file, List<Mark> marks, long length) {}

    private final List<InFile> files = new ArrayList<>();

    private CommitMarks() {}

    /**
     * Reads the files below a directory that may hold marks: the engine's write-ahead log, and the small SST files,
     * which hold the state records.
     */
    static CommitMarks below(Path directory, CommitTag tag) throws IOException {
        List<Path> paths;
        try (Stream<Path> found =
                Files.find(directory, Integer.MAX_VALUE, CommitMarks::mayHoldMarks, FileVisitOption.FOLLOW_LINKS)) {
            paths = found.sorted().toList();
        }
        CommitMarks marks = new CommitMarks();
        byte[] block = new byte[EngineFiles.BLOCK_BYTES];
        for (Path path : paths) {
            try (InputStream in = Files.newInputStream(path)) {
                marks.files.add(read(path, in, block, tag));
            } catch (NoSuchFileException ignored) {
                // Nobody writes here, so no file may vanish.
                throw new IOException(path + " vanished while it was looked at");
            }
        }
        return marks;
    }

    private static boolean mayHoldMarks(Path path, BasicFileAttributes file) {
        return file.isRegularFile() && (path.toString().endsWith(".log") || file.size() <= SORTED_BYTES_MAX);
    }

    private static InFile read(Path path, InputStream in, byte[] block, CommitTag tag) throws IOException {
        List<Mark> found = new ArrayList<>();
        long length = 0;
        // A mark may lie across the border of two blocks, so the bytes on both sides are joined here.
        byte[] border = new byte[2 * PART_BYTES];
        for (int end; (end = in.readNBytes(block, 0, block.length)) > 0; length += end) {
            for (int header : length == 0 ? List.<Integer>of() : HEADER_BYTES) {
                int after = Math.clamp(end - header, 0, PART_BYTES);
                System.arraycopy(block, header, border, PART_BYTES, after);
                addAll(found, tag, border, PART_BYTES + after, length - PART_BYTES);
            }
            addAll(found, tag, block, end, length);
            System.arraycopy(block, block.length - PART_BYTES, border, 0, PART_BYTES);
        }
        return new InFile(path, found, length);
    }

    private static void addAll(List<Mark> found, CommitTag tag, byte[] bytes, int end, long offset) {
        byte first = (byte) (tag.high() >>> (Long.SIZE - Byte.SIZE));
        for (int i = 0; i <= end - CommitTag.BYTES; i++) {
            if (bytes[i] == first && tag.numberAt(bytes, i) >= 0) {
                found.add(new Mark(tag.numberAt(bytes, i), offset + i));
            }
        }
    }

    /** Returns the commits that the write-ahead logs have, in rising order. A reused log also has outdated commits. */
    long[] logged() {
        return files.stream().filter(inFile -> inFile.file.toString().endsWith(".log"))
                .flatMap(inFile -> inFile.marks.stream()).mapToLong(Mark::commit).sorted().toArray();
    }

    /** Returns the highest commit number; 0 if there is no mark. */
    long highest() {
        return files.stream().flatMap(inFile -> inFile.marks.stream()).mapToLong(Mark::commit).max().orElse(0);
    }

    /**
     * Describes where the damage must lie that made the engine stop reading. A mark stands at the beginning of its
     * commit, so the damage lies between the mark of the last commit that was read and the second mark after it.
     *
     * @param lastRead the last commit that the engine read; a higher commit is marked somewhere
     */
    String damageAfter(long lastRead) {
        String behind = "";
        for (InFile inFile : files) {
            long before = 0;
            for (int i = 0; i < inFile.marks.size(); i++) {
                if (inFile.marks.get(i).commit == lastRead) {
                    before = inFile.marks.get(i).offset;
                    behind = inFile.file + ", behind offset " + before + ", or in ";
                } else if (inFile.marks.get(i).commit > lastRead) {
                    long end = i + 1 < inFile.marks.size() ? inFile.marks.get(i + 1).offset : inFile.length;
                    return inFile.file + ", between offset " + before + " and offset " + end;
                }
            }
        }
        return behind + "a file that is gone";
    }
}
