package io.synod.node.learner.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.protocol.LogId;
import io.synod.storage.CommitTag;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a read of a full segment costs, as Linux counts it for the thread. */
@SuppressWarnings("NullAway.Init") // set by each test
class SegmentReadsTests {

    private static final Path COUNTS = Path.of("/proc/thread-self/io");

    @TempDir
    Path directory;
    private Segment segment;
    private int recordBytes;

    private byte[] record(long instance) {
        byte[] record = new byte[recordBytes];
        new SplittableRandom(instance).nextBytes(record);
        return record;
    }

    private Places write(int records, int bytes) throws IOException {
        recordBytes = bytes;
        SegmentName name = new SegmentName(false, 1, 1, new LogId(7));
        segment = new Segments(directory, new CommitTag(1, 2)).of(name);
        try (SegmentWriter writer =
                SegmentWriter.create(segment.path(), segment.format(), ByteBuffer.allocate(1 << 16))) {
            for (long instance = 1; instance <= records; instance++) {
                writer.add(instance, false, List.of(ByteBuffer.wrap(record(instance))));
            }
            writer.finish();
            return writer.places();
        }
    }

    @AfterEach
    void close() {
        segment.retire();
    }

    private static long count(String name) throws IOException {
        assumeTrue(Files.isReadable(COUNTS), "the system must count the reads of a thread");
        return Files.readAllLines(COUNTS).stream().filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length() + 2))).sum();
    }

    private void readAll(int records) throws IOException {
        for (long instance = 1; instance <= records; instance++) {
            assertThat(segment.read(instance)).isEqualTo(record(instance));
        }
    }

    private void readAPartOfEach(int records) throws IOException {
        for (long turn = 0; turn < records; turn++) {
            long instance = 1 + turn * 131 % records;
            assertThat(segment.readPart(instance, 4_100, 200))
                    .isEqualTo(Arrays.copyOfRange(record(instance), 900, 1_100));
        }
    }

    @Test
    void aPartCostsOneReadOfItsChunks() throws IOException {
        var _ = write(400, 5_000);
        // The first turn loads the classes and the table.
        readAPartOfEach(400);
        long reads = count("syscr");
        long bytes = count("rchar");

        readAPartOfEach(400);

        assertThat(count("rchar") - bytes).isLessThan(500L * 2 * SegmentFormat.STORED_CHUNK_BYTES);
        assertThat(count("syscr") - reads).isLessThan(500);
        assertThat(List.of(segment.readPart(1, 5_001, 1), segment.readPart(1, 1, 2), segment.readPart(401, 1, 1)))
                .allMatch(part -> part.length == 0);
    }

    @Test
    void consecutiveSmallRecordsShareTheirReads() throws IOException {
        var _ = write(2_000, 100);
        readAll(2_000);
        long reads = count("syscr");

        readAll(2_000);

        assertThat(count("syscr") - reads).isLessThan(200);
    }

    @Test
    void damageThatWasReadAheadFailsOnlyItsOwnRecord() throws IOException {
        Place damaged = Objects.requireNonNull(write(20, 100).of(10));
        byte[] bytes = Files.readAllBytes(segment.path());
        bytes[(int) damaged.chunkOf(0)] ^= 1;
        Files.write(segment.path(), bytes);

        readAll(9);
        assertThatIOException().isThrownBy(() -> segment.read(10));
        assertThat(segment.read(11)).isEqualTo(record(11));
    }
}
