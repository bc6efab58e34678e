package io.synod.storage;

import static io.synod.storage.BlockFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class BlockFileTests {

    private static final int FILE_BYTES = 4 * BLOCK_BYTES;

    @TempDir
    private Path directory;
    private Path path;

    @BeforeEach
    void makeAFileOfZeros() throws IOException {
        path = Files.write(directory.resolve("blocks"), new byte[FILE_BYTES]);
    }

    private BlockFile open(boolean isDirect) throws IOException {
        assumeTrue(!isDirect || BlockFile.takesDirect(path), "the file system has no direct I/O");
        return BlockFile.open(path, isDirect);
    }

    private ByteBuffer blocks(int count) {
        return BlockFile.newBuffer(path, count * BLOCK_BYTES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBufferIsWrittenAndReadFromItsBeginningToItsLimit(boolean isDirect) throws IOException {
        try (BlockFile file = open(isDirect)) {
            ByteBuffer written = blocks(3).put((byte) 1).put(2 * BLOCK_BYTES - 1, (byte) 2);
            file.write(written.put(2 * BLOCK_BYTES, (byte) 3).limit(2 * BLOCK_BYTES), BLOCK_BYTES);

            byte[] expected = new byte[FILE_BYTES];
            expected[BLOCK_BYTES] = 1;
            expected[3 * BLOCK_BYTES - 1] = 2;
            assertThat(path).hasBinaryContent(expected);
            ByteBuffer read = blocks(3);
            file.read(read.position(7), BLOCK_BYTES);
            assertThat(read.rewind()).isEqualTo(ByteBuffer.wrap(expected, BLOCK_BYTES, 3 * BLOCK_BYTES));
            assertThat(file.size()).isEqualTo(FILE_BYTES);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadBeyondTheEndFails(boolean isDirect) throws IOException {
        try (BlockFile file = open(isDirect)) {
            assertThatThrownBy(() -> file.read(blocks(2), FILE_BYTES - BLOCK_BYTES)).isInstanceOf(EOFException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedFileStaysClosedAndAMissingFileIsNotMade(boolean isDirect) throws IOException {
        BlockFile file = open(isDirect);
        file.close();
        assertThatThrownBy(() -> file.write(blocks(1), 0)).isInstanceOf(ClosedChannelException.class);

        Files.delete(path);
        assertThatThrownBy(() -> BlockFile.open(path, isDirect)).isInstanceOf(NoSuchFileException.class);
        assertThat(BlockFile.takesDirect(path)).isFalse();
        assertThat(path).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedThreadFinishesItsCallsAndStaysInterrupted(boolean isDirect) throws IOException {
        try (BlockFile file = open(isDirect)) {
            ByteBuffer read = blocks(1);
            Thread.currentThread().interrupt();
            try {
                file.write(blocks(1).put(5, (byte) 9), 0);
                file.read(read, 0);
                assertThat(file.size()).isEqualTo(FILE_BYTES);
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            assertThat(read.get(5)).isEqualTo((byte) 9);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void interruptsDuringCallsLoseNoWrite(boolean isDirect) throws Exception {
        try (BlockFile file = open(isDirect)) {
            FutureTask<Boolean> calls = new FutureTask<>(() -> {
                ByteBuffer written = blocks(1);
                ByteBuffer read = blocks(1);
                for (int round = 1, interrupts = 0; interrupts < 20; round++) {
                    file.write(written.putInt(0, round), 0);
                    file.read(read, 0);
                    assertThat(read.getInt(0)).isEqualTo(round);
                    interrupts += Thread.interrupted() ? 1 : 0;
                }
                return true;
            });
            Thread caller = Thread.ofPlatform().daemon().start(calls);
            // The pauses grow, so that even a slow disk ends a call between two interrupts.
            for (long pauseNanos = 100_000; !calls.isDone(); pauseNanos += 100_000) {
                caller.interrupt();
                LockSupport.parkNanos(pauseNanos);
            }
            assertThat(calls.get()).isTrue();
        }
    }

    @Test
    void aBufferIsAlignedAndHasItsSize() {
        ByteBuffer buffer = blocks(2);
        assertThat(buffer.alignmentOffset(0, BLOCK_BYTES)).isZero();
        assertThat(buffer.capacity()).isEqualTo(2 * BLOCK_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 4096", "4096, 4096", "4097, 8192"})
    void bytesAreRoundedUpToWholeBlocks(int bytes, int padded) {
        assertThat(BlockFile.padded(bytes)).isEqualTo(padded);
    }
}
