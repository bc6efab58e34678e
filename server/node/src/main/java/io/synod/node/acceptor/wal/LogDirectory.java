package io.synod.node.acceptor.wal;

import static io.synod.storage.BlockFile.BLOCK_BYTES;

import io.synod.file.StoreFiles;
import io.synod.storage.BlockFile;
import io.synod.storage.CommitTag;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names, opens and makes the files of a write-ahead log. Files of other names are ignored. Thread-safe.
 *
 * @param isDirect whether the files are opened for direct I/O
 */
record LogDirectory(Path path, CommitTag tag, boolean isDirect) {

    private static final Pattern SEGMENT = Pattern.compile("(\\d{10})\\.wal");
    /** A commit waits for whatever the disk was given before, so zeros are written in steps of this size. */
    private static final int STEP_BYTES = 1 << 20;

    /** Finds out how the file system of a log can be written. */
    static LogDirectory of(Path path, CommitTag tag) throws IOException {
        LogDirectory buffered = new LogDirectory(path, tag, false);
        NavigableSet<Long> segments = buffered.segments();
        return new LogDirectory(path, tag,
                !segments.isEmpty() && BlockFile.takesDirect(buffered.segment(segments.last())));
    }

    Path segment(long number) {
        return path.resolve(String.format(Locale.ROOT, "%010d.wal", number));
    }

    /** Returns the file that is filled with zeros before it gets the name of a segment. */
    private Path forming() {
        return path.resolve("segment.forming");
    }

    private Path mark() {
        return path.resolve("synced");
    }

    /** Returns the numbers of the segments that have a file. */
    NavigableSet<Long> segments() throws IOException {
        NavigableSet<Long> numbers = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Matcher name = SEGMENT.matcher(String.valueOf(file.getFileName()));
                if (name.matches()) {
                    numbers.add(Long.valueOf(name.group(1)));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return numbers;
    }

    BlockFile open(Path file) throws IOException {
        return BlockFile.open(file, isDirect);
    }

    ByteBuffer newWindow() {
        return BlockFile.newBuffer(path, SegmentReader.WINDOW_BYTES);
    }

    /** Opens a segment that the log needs. */
    SegmentReader read(long segment, ByteBuffer window) throws IOException {
        try {
            return new SegmentReader(open(segment(segment)), tag, segment, window);
        } catch (NoSuchFileException e) {
            throw new DamagedLogException(segment(segment) + " is missing", e);
        }
    }

    /** Returns a buffer for {@link #makeSegment}, which is the given one if that is large enough. */
    ByteBuffer zerosFor(int segmentBytes, ByteBuffer zeros) {
        int bytes = Math.min(segmentBytes, STEP_BYTES);
        return zeros.capacity() >= bytes ? zeros : BlockFile.newBuffer(path, bytes);
    }

    /**
     * Makes a durable segment of zeros. Merely allocated blocks would not do: the first write to each changes metadata.
     * A failure leaves no bytes behind.
     */
    void makeSegment(long number, int bytes, ByteBuffer zeros) throws IOException {
        try {
            Files.write(forming(), new byte[0]);
            try (BlockFile file = open(forming())) {
                for (int at = 0; at < bytes; at += zeros.capacity()) {
                    file.write(zeros.clear().limit(Math.min(zeros.capacity(), bytes - at)), at);
                }
            }
            StoreFiles.move(forming(), segment(number));
        } finally {
            Files.deleteIfExists(forming());
        }
    }

    /** Returns the last commit that is known to have been durable; 0 if the mark is missing, torn or damaged. */
    long readMark(ByteBuffer window) throws IOException {
        try (BlockFile file = open(mark())) {
            if (file.size() < BLOCK_BYTES) {
                return 0;
            }
            try {
                file.read(window.clear().limit(BLOCK_BYTES), 0);
            } catch (IOException e) {
                throw new DamagedLogException(mark() + " cannot be read: " + e.getMessage(), e);
            }
        } catch (NoSuchFileException e) {
            return 0;
        }
        byte[] mark = new byte[CommitTag.BYTES];
        window.get(0, mark);
        return Math.max(0, tag.numberOf(mark));
    }

    /**
     * Notes that a commit is durable (rule A4).
     *
     * @param block a buffer of one block
     */
    void writeMark(long commit, ByteBuffer block) throws IOException {
        try (BlockFile file = open(mark())) {
            file.write(block.clear().put(0, tag.mark(commit)), 0);
        } catch (NoSuchFileException e) {
            makeMark(commit);
        }
    }

    void makeMark(long commit) throws IOException {
        StoreFiles.write(mark(), Arrays.copyOf(tag.mark(commit), BLOCK_BYTES));
    }
}
